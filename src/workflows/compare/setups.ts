import { hostOf, recordedMachines } from '../../format/setup/machines.js';
import { describeSystems } from '../../format/setup/systems.js';
import { listNumbers, listValues, type Run } from '../../format/setup/values.js';
import { hostAlias } from '../../vocabulary/machines.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import type { Side } from './sides.js';

export interface Setup {
  name: string;
  system: string;
  hardware: string;
  /** Such as `20 trials`, for the configurations that have a ratio. */
  trials: string;
  /** Empty if no run recorded its machine. */
  machines: ReadonlySet<string>;
  /** Whether `reproduce` measured it. */
  isStudy: boolean;
}

/** @param allRuns the table `runs` of the side's dataset */
export function setupOf({ name, runs: measured }: Side, allRuns: readonly Run[]): Setup {
  const ids = new Set(measured.map(({ run_id }) => run_id));
  const runs = allRuns.filter(({ run_id }) => ids.has(run_id));
  const configurations = measured.map(({ configuration }) => configuration);
  const withRatio = configurations.filter(({ baseline, rows }) => baseline && rows.length > 0);
  const counts = listNumbers(
    (withRatio.length > 0 ? withRatio : configurations).map(({ rows }) => rows.length),
  );
  const withMachine = runs.filter((run) => run.host_cpu_model || run.machines);
  return {
    name,
    system: describeSystems(runs)['Database'] ?? '',
    hardware: listValues(runs, hostOf),
    trials: `${counts} ${counts === '1' ? 'trial' : 'trials'}`,
    machines: new Set(withMachine.map(machineKey)),
    isStudy: configurations.some(({ workload }) => workload === SLICED_WORKLOAD),
  };
}

function machineKey(run: Run): string {
  const machines = run.machines ? recordedMachines(run) : [run];
  return machines
    .map(({ host, host_cpu_model, host_cpus }) => [host && hostAlias(host), host_cpu_model, host_cpus].join())
    .sort()
    .join('\n');
}

/** False if the machine of a side is not known. */
export function machinesDiffer({ machines: a }: Setup, { machines: b }: Setup): boolean {
  return a.size > 0 && b.size > 0 && [...a].every((machine) => !b.has(machine));
}
