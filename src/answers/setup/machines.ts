import { counted } from '../../common/counted.js';
import type { Conditions } from '../../results/runs/conditions.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { commaList } from '../words.js';
import { listValues, type Run } from './values.js';

export function describeMachines(
  runs: readonly Run[],
  conditions: ReadonlyMap<string, Conditions>,
): Record<string, string> {
  const delayRuns = runs.filter(({ fault }) => /network-(delay|jitter)/.test(fault));
  const memoryRuns = runs.filter(({ fault }) => fault.includes('memory-limit'));
  return {
    Host: listValues(runs, hostOf),
    Kernel: listValues(runs, (run) => run.kernel),
    'CPUs used': listValues(runs, (run) => cpusOf(run, conditions.get(run.run_id))),
    ...(delayRuns.length > 0 && {
      'Delay injector': listValues(delayRuns, (run) =>
        conditions.get(run.run_id)?.delay_injectors?.replace('a queue', 'a user-space packet queue'),
      ),
    }),
    Swap: listValues(runs, swapOf),
    ...(memoryRuns.length > 0 && {
      'Swap device': listValues(memoryRuns, (run) => conditions.get(run.run_id)?.swap_devices),
    }),
  };
}

/** The host columns of such a run describe the machine that controlled it. */
const hasRemoteNodes = ({ runtime }: Run) => runtime === 'hosts' || runtime === 'attached';

const gibibytes = (bytes: number) => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

export function hostOf(run: Run): string {
  const { host_cpus: cpus, host_cpu_model: model, host_memory_bytes: memory } = run;
  const host = commaList(cpus && counted(cpus, 'CPU'), model, memory && `${gibibytes(memory)} memory`);
  return host && hasRemoteNodes(run)
    ? `${host} (the controller; the nodes' machines are not recorded)`
    : host;
}

function cpusOf(run: Run, conditions: Conditions | undefined): string | null {
  if (conditions?.cpus) return `pinned to CPU set ${conditions.cpus}`;
  return run.workload === SLICED_WORKLOAD && conditions?.has_start ? 'all' : null;
}

function swapOf(run: Run): string | null {
  if (run.host_swap_bytes === null || hasRemoteNodes(run)) return null;
  return run.host_swap_bytes > 0 ? gibibytes(run.host_swap_bytes) : 'none';
}
