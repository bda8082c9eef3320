import type { Queryable } from '../results/core/query.js';
import { hasRatios } from '../results/performance/harm.js';
import { hasOnlyTotals } from '../results/performance/only-totals.js';
import { measuredSummaries } from '../results/performance/summaries.js';
import { NO_FAULT } from '../vocabulary/faults.js';

/** Whether a dataset is a study of speed, and not of outages: most of its faults are bars, or it has only a load curve, or only totals. */
export async function isAboutSpeed(data: Queryable): Promise<boolean> {
  const all = await measuredSummaries(data);
  if (await hasOnlyTotals(data)) return true;
  const faults = all.filter(({ fault }) => fault !== NO_FAULT);
  if (faults.length === 0) return new Set(all.map(({ workers, rate }) => `${workers} ${rate}`)).size > 1;
  return faults.filter(hasRatios).length > faults.length / 2;
}
