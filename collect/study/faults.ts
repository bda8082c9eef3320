import { groupBy } from '../../src/common/group.js';
import { EVIDENCE_METRICS } from '../../src/vocabulary/evidence.js';
import { membership } from '../databases/membership.js';
import { MECHANICS } from '../faults/index.js';
import type { FaultContext, Measurement } from '../faults/parts/fault.js';
import { LimitRemoved } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { STUDY_FAULTS, type StudyFault } from './fault-table.js';

/** A fault as a study uses it. A lasting one holds from `begin` to `end`, and a switched one only within `during`. */
export interface HeldFault {
  begin(): Promise<void>;
  during<T>(work: () => Promise<T>): Promise<T>;
  /** The evidence of all the time in which it held. */
  measure(): Promise<readonly Measurement[]>;
  /** The CPU time that the fault itself has used. */
  cpuNs(): Promise<number>;
  /** How it was injected, such as `by netem`. */
  describe(): string | undefined;
  /** Set once a lift has found that another program had removed the limit. */
  whyRemoved(): string | undefined;
  /** A second call does nothing. */
  end(): Promise<void>;
}

export interface FaultTarget
  extends Pick<FaultContext, 'cluster' | 'severity' | 'release' | 'cpuPeriodMs' | 'hogCores'> {
  readonly target: Node;
  readonly leader?: Node | undefined;
}

export async function prepareFault(
  { kind }: StudyFault,
  { target, leader, ...context }: FaultTarget,
): Promise<HeldFault> {
  const injection = await MECHANICS[kind].prepare({ ...context, membership, signs: NO_SIGNS });
  await injection.onWorkloadStart?.();
  const { isSwitched } = STUDY_FAULTS[kind];
  const readings: Measurement[] = [];
  let isHeld = false;
  let hasEnded = false;
  let removal: LimitRemoved | undefined;
  const lift = async () => {
    try {
      await injection.lift(target);
    } catch (error) {
      if (!(error instanceof LimitRemoved)) throw error;
      removal = error;
    }
  };
  return {
    async begin() {
      if (isSwitched) return;
      await injection.inject(target, leader ?? null);
      isHeld = true;
    },
    async during(work) {
      if (!isSwitched) return work();
      await injection.inject(target, leader ?? null);
      try {
        await injection.measure(target); // a CPU limit counts from its first reading
        const result = await work();
        // only the slices in which hogs got much time have `cpu_left`, so its mean would be biased
        readings.push(...(await injection.measure(target)).filter(({ metric }) => metric !== 'cpu_left'));
        return result;
      } finally {
        await lift();
      }
    },
    measure: async () => (isHeld ? injection.measure(target) : combined(readings)),
    cpuNs: async () => (await injection.cpuNs?.()) ?? 0,
    describe: () => injection.describeInjection?.(),
    whyRemoved: () => removal?.message,
    async end() {
      if (hasEnded) return;
      hasEnded = true;
      try {
        // the next cluster may inherit a node's network, even from a node that has died
        const mustLift =
          isHeld &&
          (MECHANICS[kind].needs.includes('network') || (await context.cluster.state(target)).running);
        if (mustLift) await lift();
      } finally {
        await injection.cleanUp?.();
      }
    },
  };
}

/** Times add up over the slices, and rates are averaged. */
function combined(readings: readonly Measurement[]): Measurement[] {
  return [...groupBy(readings, ({ metric, node }) => `${metric} ${node}`).values()].flatMap((same) => {
    const total = same.reduce((sum, { during }) => sum + during, 0);
    return same.slice(0, 1).map((first) => ({
      ...first,
      before: null,
      during: EVIDENCE_METRICS[first.metric].unit === 's' ? total : total / same.length,
    }));
  });
}

/** Only faults that restart nodes ask for signs. */
const NO_SIGNS = { name: '', areServersBack: async () => true, whyNotBack: async () => undefined };
