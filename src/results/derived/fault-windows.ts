import { groupBy } from '../../common/group.js';
import { cached } from '../core/query.js';
import { EACH_FAULT } from '../outage/each-fault.js';
import type { RunImpact } from './impacts.js';

/** The time from one of several stated faults until the next. It has the columns of `impact` that tell of the disruption. */
export type FaultWindow = Partial<RunImpact> & { run_id: string; fault_no: number; inject_at_s: number };

/** Returns the windows of the imported runs that have several faults, if their requests are stored. */
export const faultWindows = cached(async (data): Promise<ReadonlyMap<string, FaultWindow[]>> => {
  // naming the digest makes it read the requests
  if ((await data.query(`${EACH_FAULT.inputs} LIMIT 1`)).length === 0) return new Map();
  const windows = await data.query<FaultWindow>(`FROM ${EACH_FAULT.name} ORDER BY run_id, fault_no`);
  return groupBy(windows, ({ run_id }) => run_id);
});
