import { membership } from '../databases/membership.js';
import { MIN_THROTTLED_SHARE } from '../faults/cpu-limit.js';
import { MECHANICS } from '../faults/index.js';
import { hogMeasurements } from '../faults/parts/cpu-hogs.js';
import type { Measurement } from '../faults/parts/fault.js';
import { type Cluster, usageOf } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { StudyFault } from './settings.js';

/** A fault as a study uses it. One that lasts is on already, and does nothing for a slice. */
export interface SlicedFault {
  /** Makes the fault hold while `slice` runs. */
  during<T>(slice: () => Promise<T>): Promise<T>;
  /** The evidence of all its slices. */
  measure(): Promise<readonly Measurement[]>;
  /** The CPU time that the fault itself has used. */
  cpuNs?(): Promise<number>;
  end?(): Promise<unknown>;
}

export interface FaultPlace {
  readonly cluster: Cluster;
  readonly target: Node;
  readonly severity: number;
  readonly release: string;
}

export function prepareFault({ kind }: StudyFault, place: FaultPlace): Promise<SlicedFault> {
  if (kind === 'cpu-contention') return switchedHogs(place);
  return kind === 'cpu-limit' ? switchedCpuLimit(place) : lastingFault(kind, place);
}

async function switchedHogs({ cluster, severity }: FaultPlace): Promise<SlicedFault> {
  const hogs = await cluster.startCpuHogs(severity);
  const beforeNs = await hogs.cpuNs();
  const usedNs = async () => (await hogs.cpuNs()).map((ns, i) => ns - (beforeNs[i] ?? 0));
  return {
    async during(slice) {
      await hogs.run();
      return slice().finally(() => hogs.pause());
    },
    measure: async () => hogMeasurements((await usedNs()).map((ns) => ns / 1e9)),
    cpuNs: async () => (await usedNs()).reduce((sum, ns) => sum + ns, 0),
    end: () => hogs.end(),
  };
}

async function switchedCpuLimit({ cluster, target, severity }: FaultPlace): Promise<SlicedFault> {
  const throttledNs = async () => Number((await usageOf(cluster, target))?.cpu_throttled_ns ?? 0n);
  const beforeNs = await throttledNs();
  let limitedMs = 0;
  return {
    async during(slice) {
      await cluster.limitCpu(target, severity);
      const start = performance.now();
      return slice().finally(() => {
        limitedMs += performance.now() - start;
        return cluster.limitCpu(target, null);
      });
    },
    async measure() {
      const during = ((await throttledNs()) - beforeNs) / 1e6 / limitedMs;
      return [
        {
          metric: 'throttled_share',
          node: target.name,
          before: null,
          during,
          threshold: MIN_THROTTLED_SHARE,
        },
      ];
    },
  };
}

async function lastingFault(
  kind: 'memory-limit' | 'crash',
  { cluster, target, severity, release }: FaultPlace,
): Promise<SlicedFault> {
  const injection = await MECHANICS[kind].prepare({
    cluster,
    membership,
    signs: NO_SIGNS,
    release,
    severity,
  });
  await injection.inject(target, null);
  return { during: (slice) => slice(), measure: () => injection.measure(target) };
}

/** Only faults that restart nodes ask for signs. */
const NO_SIGNS = { name: '', areServersBack: async () => true, whyNotBack: async () => undefined };
