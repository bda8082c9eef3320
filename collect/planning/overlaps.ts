import { UserError } from '../../src/common/errors.js';
import { FAULTS, type FaultKind } from '../../src/vocabulary/faults.js';
import { MECHANICS } from '../faults/index.js';
import type { PlannedFault } from '../model/planned-run.js';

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
    return target === 'follower' || !(FAULTS[kind].unavailable || MECHANICS[kind].movesLeader);
  });
}

/** Whether `span` cannot work during `other`. Some rules only apply in one direction, so callers must try both. */
function conflicts(other: FaultSpan, span: FaultSpan): boolean {
  if (span.fromS >= other.toS || other.fromS >= span.toS) return false;
  const isSameNode = other.nodeKey === span.nodeKey || other.nodeKey === 'all';
  const restartsTooEarly =
    MECHANICS[other.kind].endsAtRestart && FAULTS[span.kind].endsProcess && span.toS < other.toS;
  if (restartsTooEarly) return isSameNode || span.nodeKey === 'all';
  if (!isSameNode) return false;
  if (other.kind === span.kind) return true;
  if (MECHANICS[other.kind].queuesPackets && MECHANICS[span.kind].queuesPackets) return true;
  const needsProcess = FAULTS[span.kind].endsProcess || MECHANICS[span.kind].needsProcess === true;
  return FAULTS[other.kind].endsProcess === true && needsProcess && span.fromS >= other.fromS;
}

function describeSpan({ kind, fromS, toS }: FaultSpan): string {
  return `${kind} from ${fromS} s to ${toS === Number.POSITIVE_INFINITY ? 'the end' : `${toS} s`}`;
}
