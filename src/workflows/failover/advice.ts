import { NOT_RECOVERED } from '../../format/outage.js';
import type { Queryable } from '../../results/core/query.js';
import { isUnrecovered } from '../../results/derived/impacts.js';
import { hasRunsSideBySide } from '../../results/derived/side-by-side.js';
import type { SystemRun } from '../../results/derived/system-runs.js';
import { isStack } from '../../vocabulary/databases.js';

/** Returns what to try next about each result that may come from the test's settings, and not from the system. */
export async function adviceOn(data: Queryable, all: readonly SystemRun[]): Promise<string[]> {
  const runs = all.filter(({ status, repeated }) => status !== 'failed' && !repeated);
  const notBack = runs.filter((run) => run.healthy_before !== false && isUnrecovered(run));
  return [
    notBack.some(({ failover_s }) => failover_s !== null) &&
      `“${NOT_RECOVERED}” although another node led: look at the client’s timeouts and keep-alive, because it may have stayed with the lost node.`,
    notBack.some(isStack) &&
      `To wait longer for a system that is ${NOT_RECOVERED}, raise recoversWithinS in its stack.`,
    runs.some((run) => isStack(run) && run.consistency === 'invalid') &&
      "If the system’s documentation allows stale reads or lost writes, say so in its stack: promises: 'none', or mayLoseWrites: true. By default, neither is allowed.",
    runs.every(({ trial }) => trial === 1) &&
      'One run is one sample, and the next can differ much. Before you quote a time, measure with --trials 5.',
    (await hasRunsSideBySide(data)) &&
      'Runs were made side by side, which can lengthen the times of a system that needs much CPU time. --jobs 1 makes them one by one.',
  ].flatMap((line) => line || []);
}
