import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { cached } from '../core/query.js';

export interface SliceRate
  extends Pick<Row<'slices'>, 'run_id' | 'round' | 'kind' | 'seconds' | 'ok' | 'failed' | 'leader_cores'> {
  per_s: number | null;
}

/** The slices of each run, in the order in which they were measured. */
export const sliceRatesByRun = cached(async (data) => {
  const slices = await data.query<SliceRate>(
    `SELECT run_id, round, kind, round(seconds, 3) AS seconds, ok, failed, leader_cores,
       round(ok / nullif(slices.seconds, 0), 1) AS per_s
     FROM slices ORDER BY run_id, start_ns`,
  );
  return groupBy(slices, ({ run_id }) => run_id);
});
