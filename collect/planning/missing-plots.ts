import { isComparable, type PlannedRun } from '../model/planned-run.js';
import { faultColumns } from './fault-columns.js';
import { isLeaderLoss } from './plan-faults.js';

/** Lists the main figures for which a campaign will have no data, each with the scenario to add. */
export function missingPlots(runs: readonly PlannedRun[]): string[] {
  const measuredRuns = runs.filter(({ calibrates }) => !calibrates);
  const withoutFault = measuredRuns.filter(({ faults }) => faults.length === 0);
  const loads = new Set(withoutFault.map(({ client, workers }) => `${client?.rate ?? ''} ${workers}`));
  const missing =
    loads.size < 2
      ? ['the figure “baseline” needs two loads without a fault: add the scenario “capacity”']
      : [];
  for (const role of ['leader', 'follower'] as const) {
    const runsOnRole = measuredRuns.filter(({ faults }) => faultColumns(faults).target_role === role);
    // a leader loss needs no baseline, because the figures show its outage
    const isPlottable = (one: PlannedRun) =>
      one.faults.some(isLeaderLoss) || withoutFault.some((other) => isComparable(one, other));
    const plots = `${role}-throughput, ${role}-latency`;
    const node = role === 'leader' ? 'the leader' : 'a follower';
    if (runsOnRole.length === 0) missing.push(`${plots}: add a scenario with a fault on ${node}`);
    else if (!runsOnRole.some(isPlottable))
      missing.push(
        `${plots}: add a scenario that has no fault, but the load and settings of the runs with a fault`,
      );
  }
  return missing;
}
