import { cached } from '../core/query.js';
import { hasTotals, ONLY_TOTALS } from '../core/run-filters.js';

/** Whether all runs of a dataset came as totals, so that it tells nothing of single requests or of outages. */
export const hasOnlyTotals = cached(async (data): Promise<boolean> => {
  const others = await data.query(
    `SELECT run_id FROM runs WHERE status <> 'failed' AND NOT ${ONLY_TOTALS} LIMIT 1`,
  );
  return others.length === 0 && (await hasTotals(data));
});
