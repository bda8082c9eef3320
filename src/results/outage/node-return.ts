import { type Digest, digestColumns } from '../core/digest.js';
import { gapsOf } from '../core/gaps.js';
import { beforeFault } from './before.js';
import { loadOf } from './load.js';
import { outageOf } from './outage.js';
import { withoutRoutineStalls } from './routine.js';

/** What the return of its node cost a run, against the same baseline as its fault. `fault_gap_s` is the longest gap before the return. */
export const NODE_RETURN: Digest<{ workers: number | null; return_at_s: number }> = {
  name: 'digest_return',
  columns: digestColumns({ return_disruption_s: 'DOUBLE', return_ending: 'VARCHAR', fault_gap_s: 'DOUBLE' }),
  inputs: 'SELECT run_id, workers::INTEGER AS workers, return_at_s FROM runs WHERE return_at_s IS NOT NULL',
  rowsOf(run, [input]) {
    if (!input) return [];
    const returnNs = input.return_at_s * 1e9;
    const load = withoutRoutineStalls(loadOf(run, input.workers));
    const before = { ...beforeFault(load), fromSecond: Math.floor(input.return_at_s) };
    const longestGapS = () => gapsOf({ ...run, faultNs: returnNs }).longestNs / 1e9;
    const { disruption_s, ending } = outageOf({ ...load, faultS: input.return_at_s, longestGapS }, before);
    const fault_gap_s = gapsOf({ ...run, endNs: returnNs }).longestNs / 1e9;
    return [{ return_disruption_s: disruption_s, return_ending: ending, fault_gap_s }];
  },
};
