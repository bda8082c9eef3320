import { cached } from '../core/query.js';

/** The runs in which another node became the leader after the fault. */
export const failoverRuns = cached(async (data): Promise<string[]> => {
  const rows = await data.query<{ run_id: string }>(
    'SELECT run_id FROM impact WHERE failover_s IS NOT NULL ORDER BY run_id',
  );
  return rows.map(({ run_id }) => run_id);
});
