import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import type { Conditions } from '../../results/runs/conditions.js';
import type { HostColumns, RecordedMachine } from '../../vocabulary/machines.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { joinWithCommas } from '../phrases.js';
import { listValues, NOT_RECORDED, type Run } from './values.js';

export function describeMachines(
  runs: readonly Run[],
  conditions: ReadonlyMap<string, Conditions>,
): Record<string, string> {
  const delayRuns = runs.filter(({ fault }) => /network-(delay|jitter)/.test(fault));
  const memoryRuns = runs.filter(({ fault }) => fault.includes('memory-limit'));
  return {
    Host: listValues(runs, hostOf),
    Kernel: listValues(runs, (run) => factByMachine(run, ({ kernel }) => kernel)),
    'CPUs used': listValues(runs, (run) => cpusOf(run, conditions.get(run.run_id))),
    ...(delayRuns.length > 0 && {
      'Delay injector': listValues(delayRuns, (run) =>
        conditions.get(run.run_id)?.delay_injectors?.replace('a queue', 'a user-space packet queue'),
      ),
    }),
    Swap: listValues(runs, (run) => (describesController(run) ? null : factByMachine(run, swapOf))),
    ...(memoryRuns.length > 0 && {
      'Swap device': listValues(memoryRuns, (run) => conditions.get(run.run_id)?.swap_devices),
    }),
  };
}

/** Empty if the run has only its host columns. */
export const recordedMachines = (run: Run): RecordedMachine[] => JSON.parse(run.machines ?? '[]');

/** The host columns of such a run describe the machine that controlled it. */
const describesController = ({ runtime, machines }: Run) =>
  !machines && (runtime === 'hosts' || runtime === 'attached');

const gibibytes = (bytes: number) => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

/** Describes the hardware of each machine of a run, without host names. */
export function hostOf(run: Run): string {
  const machines = recordedMachines(run);
  if (machines.length > 0) {
    const groups = [...groupBy(machines, hardwareOf)];
    return groups.map(([description, equal]) => describeEqualMachines(equal, description)).join(', and ');
  }
  const hardware = hardwareOf(run);
  return hardware && describesController(run)
    ? `${hardware} (the controller; the nodes' machines are not recorded)`
    : hardware;
}

function describeEqualMachines(machines: readonly RecordedMachine[], hardware: string): string {
  const subject = machines.every(({ is_docker_vm }) => is_docker_vm)
    ? "Docker's virtual machine"
    : `${counted(machines.length, 'machine')} (${nodesOn(machines)})`;
  return `${subject}${machines.length > 1 ? ', each' : ''} with ${hardware || `hardware ${NOT_RECORDED}`}`;
}

function hardwareOf({
  host_cpus: cpus,
  host_cpu_model: model,
  host_memory_bytes: memory,
}: HostColumns): string {
  return joinWithCommas(cpus && counted(cpus, 'CPU'), model, memory && `${gibibytes(memory)} memory`);
}

const nodesOn = (machines: readonly RecordedMachine[]): string =>
  machines.flatMap(({ nodes }) => nodes).join(', ') || 'unused';

/** Returns the value on which the machines of a run agree, or else each value with its nodes. */
function factByMachine(
  run: Run,
  describe: (machine: HostColumns & Pick<RecordedMachine, 'cpuset'>) => string | null,
): string | null {
  const machines = recordedMachines(run);
  const groups = [...groupBy(machines, describe)];
  if (groups.length <= 1) return describe(machines[0] ?? run);
  return groups.map(([value, equal]) => `${value ?? NOT_RECORDED} (${nodesOn(equal)})`).join(', ');
}

function cpusOf(run: Run, conditions: Conditions | undefined): string | null {
  const machines = recordedMachines(run);
  if (machines.some(({ cpuset }) => cpuset)) {
    const place = machines.length > 1 ? 'on each machine, ' : '';
    return place + factByMachine(run, ({ cpuset }) => (cpuset ? `pinned to CPU set ${cpuset}` : 'all'));
  }
  if (conditions?.cpus) return `pinned to CPU set ${conditions.cpus}`;
  return run.workload === SLICED_WORKLOAD && conditions?.has_start ? 'all' : null;
}

function swapOf({ host_swap_bytes: bytes }: HostColumns): string | null {
  if (bytes === null) return null;
  return bytes > 0 ? gibibytes(bytes) : 'none';
}
