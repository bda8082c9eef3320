import { groupBy } from '../../common/group.js';
import { cached } from '../core/query.js';
import { OUTAGE_INTERVALS } from '../outage/outage.js';

/** Times are in seconds from the start of the load. */
export interface OutageInterval {
  run_id: string;
  from_s: number;
  to_s: number;
  fault_s: number;
}

/** Returns the intervals of the runs whose requests are stored. */
export const outageIntervals = cached(async (data): Promise<ReadonlyMap<string, OutageInterval[]>> => {
  const intervals = await data.query<OutageInterval>(`FROM ${OUTAGE_INTERVALS.name} ORDER BY run_id, from_s`);
  return groupBy(intervals, ({ run_id }) => run_id);
});
