import { groupBy } from '../../common/group.js';
import { cached } from '../core/query.js';

/** Times are in seconds from the start of the load. */
export interface OutageInterval {
  run_id: string;
  from_s: number;
  to_s: number;
  fault_s: number;
}

/** Returns the intervals by run. Before format 6, they were lost when a run's requests were left out. */
export const outageIntervals = cached(async (data): Promise<ReadonlyMap<string, OutageInterval[]>> => {
  const intervals = await data.query<OutageInterval>(
    'SELECT run_id, from_s, to_s, fault_s FROM outage_intervals ORDER BY run_id, from_s',
  );
  return groupBy(intervals, ({ run_id }) => run_id);
});
