import { type Digest, digestColumns } from '../core/digest.js';
import { OUTAGE, OUTAGE_COLUMNS } from './outage.js';
import { HEALTHY } from './rules.js';
import { windowOf } from './window.js';

interface Fault {
  inject_at_s: number;
  lift_at_s: number | null;
}

/** The disruption after each of the stated faults of an imported run that has several. Each is told as if it were a run of its own. */
export const EACH_FAULT: Digest<{ workers: number | null; faults: string }> = {
  name: 'digest_each_fault',
  columns: [...digestColumns({ fault_no: 'INTEGER', inject_at_s: 'DOUBLE' }), ...OUTAGE_COLUMNS],
  inputs: `SELECT run_id, workers::INTEGER AS workers, faults FROM runs WHERE source = 'imported' AND faults IS NOT NULL`,
  rowsOf(run, inputs) {
    const faults: Fault[] = inputs[0] ? JSON.parse(inputs[0].faults) : [];
    return faults.flatMap(({ inject_at_s, lift_at_s }, i) => {
      const [last, next] = [faults[i - 1], faults[i + 1]];
      const fromS = last ? Math.floor(Math.max(last.inject_at_s, inject_at_s - HEALTHY.seconds - 1)) : 0;
      // a request that was due just before a fault can be hit by it, so that second belongs to the next window
      const toS = next ? Math.max(inject_at_s, Math.floor(next.inject_at_s) - 1) : run.endNs / 1e9;
      const faultNs = Math.round(inject_at_s * 1e9);
      const liftNs = lift_at_s === null ? null : Math.round(lift_at_s * 1e9);
      const window = windowOf({ ...run, faultNs, liftNs }, fromS * 1e9, toS * 1e9);
      return { fault_no: i + 1, inject_at_s, ...OUTAGE.rowsOf(window, inputs)[0] };
    });
  },
};
