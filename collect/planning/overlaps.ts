import { UserError } from '../../src/common/errors.js';
import { FAULTS, type FaultKind } from '../../src/vocabulary/faults.js';
import type { PlannedFault } from '../model/planned-run.js';

/** These faults need a running process, and so do all faults with `endsProcess`. */
const FAULTS_NEEDING_PROCESS: readonly FaultKind[] = ['pause', 'transfer', 'upgrade'];

/** These faults delay packets. Two of them must not overlap on one node, because the kernel might refuse the second. */
const PACKET_DELAY_FAULTS: readonly FaultKind[] = [
  'network-delay',
  'network-delay-link',
  'network-jitter',
  'network-rate',
];

/** These faults act on the process of a node. A restart of the node would end them too early. */
const FAULTS_ENDED_BY_RESTART: readonly FaultKind[] = [
  'pause',
  'cpu-limit',
  'cpu-contention-pinned',
  'memory-limit',
  'disk-throttle',
  'disk-slow',
];

/** These faults can move leadership to another node, and so can all faults with `unavailable`. */
const FAULTS_MOVING_LEADER: readonly FaultKind[] = ['transfer', 'remove', 'upgrade'];

/** The time from the first injection of a fault to its last lift, in seconds from the start of the workload. */
interface FaultSpan {
  kind: FaultKind;
  /**
   * Spans with equal keys hit the same node. If a target, such as `leader`, refers to the same nodes throughout the run, the key is that
   * target, or the node that it names. A fault with the target `same` copies the key of the previous fault. Any other fault has its own index as a unique key.
   */
  nodeKey: number | string;
  fromS: number;
  toS: number;
}

/** Refuses faults that overlap on one node and cannot work there together. Each inner list is a fault with its repetitions. */
export function refuseOverlaps(faults: readonly (readonly PlannedFault[])[], scenario: string): void {
  const isFixedNode = (target: PlannedFault['target']) =>
    target === 'all' || ((target === 'leader' || target === 'follower') && hasStableLeader(faults));
  const spans: FaultSpan[] = [];
  for (const [i, repetitions] of faults.entries()) {
    const { kind, target, node, injectAtS: fromS } = repetitions[0]!;
    const nodeKey = target === 'same' ? spans[i - 1]!.nodeKey : (node ?? (isFixedNode(target) ? target : i));
    const span = { kind, nodeKey, fromS, toS: repetitions.at(-1)!.liftAtS ?? Number.POSITIVE_INFINITY };
    const conflictIndex = spans.findIndex((one) => conflicts(one, span) || conflicts(span, one));
    if (conflictIndex >= 0) {
      throw new UserError(
        `${scenario}: faults[${i}] (${describeSpan(span)}) overlaps faults[${conflictIndex}] (${describeSpan(spans[conflictIndex]!)}) on the same node: change the times, so that one fault ends before the other begins`,
      );
    }
    spans.push(span);
  }
}

function hasStableLeader(faults: readonly (readonly PlannedFault[])[]): boolean {
  return faults.every(([fault]) => {
    const { kind, target } = fault!;
    if (kind === 'transfer' || kind === 'partition-constrained') return false;
    return target === 'follower' || !(FAULTS[kind].unavailable || FAULTS_MOVING_LEADER.includes(kind));
  });
}

/** Whether `span` cannot work during `other`. Some rules only apply in one direction, so callers must try both. */
function conflicts(other: FaultSpan, span: FaultSpan): boolean {
  if (span.fromS >= other.toS || other.fromS >= span.toS) return false;
  const isSameNode = other.nodeKey === span.nodeKey || other.nodeKey === 'all';
  const restartsTooEarly =
    FAULTS_ENDED_BY_RESTART.includes(other.kind) && FAULTS[span.kind].endsProcess && span.toS < other.toS;
  if (restartsTooEarly) return isSameNode || span.nodeKey === 'all';
  if (!isSameNode) return false;
  if (other.kind === span.kind) return true;
  if (PACKET_DELAY_FAULTS.includes(other.kind) && PACKET_DELAY_FAULTS.includes(span.kind)) return true;
  const needsProcess = FAULTS[span.kind].endsProcess || FAULTS_NEEDING_PROCESS.includes(span.kind);
  return FAULTS[other.kind].endsProcess === true && needsProcess && span.fromS >= other.fromS;
}

function describeSpan({ kind, fromS, toS }: FaultSpan): string {
  return `${kind} from ${fromS} s to ${toS === Number.POSITIVE_INFINITY ? 'the end' : `${toS} s`}`;
}
