import type { Unmeasured } from '../results/performance/excluded-trials.js';
import { databaseLabel } from '../vocabulary/databases.js';
import { formatSystemFailures } from './failed-runs.js';
import { faultOnRole } from './phrases.js';

/** A sentence that names the faults under which the system failed, and no run counts. Empty if there are none. */
export function formatUnmeasured(all: readonly Unmeasured[]): string {
  const failures = all.flatMap(({ run, excluded }) => {
    const failed = formatSystemFailures({ rows: [], excluded });
    return failed ? `${faultOnRole(run)} (${databaseLabel(run)}, ${failed})` : [];
  });
  return failures.length > 0 ? `No usable run: ${failures.join('; ')}.` : '';
}
