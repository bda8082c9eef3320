import type { ListOperation } from '../history.js';
import { type Anomaly, type Conflict, shortestOfEachName, toAnomaly } from '../verdict.js';
import { type Cycle, findCycles, type Hop } from './cycles.js';
import { buildGraph } from './edges.js';
import { inferOrders, type ListOrder } from './infer-orders.js';

/**
 * Checks lists as Elle does (Kingsbury and Alvaro 2020). Reads and real time show which operations must come before others. A cycle (A
 * before B before A) is a contradiction. The kinds of its edges determine the name of the anomaly.
 */
export function checkLists(operations: readonly ListOperation[]): Anomaly[] {
  const { lists, conflicts } = inferOrders(operations);
  const graph = buildGraph(operations, lists);
  const cycles = findCycles(graph).map(cycleExplainer(graph.operations, lists));
  return [...shortestOfEachName(conflicts), ...shortestOfEachName(cycles)].map(toAnomaly);
}

/** Returns a function that turns a cycle into a conflict: an explanation in words, and the operations that prove it. */
function cycleExplainer(operations: readonly ListOperation[], lists: readonly ListOrder[]) {
  const describeHop = ({ from, to, kind, listIndex, isUnread }: Hop): string => {
    const [a, b] = [operations[from]!.id, operations[to]!.id];
    if (kind === 'rt') return `${a} had ended before ${b} began`;
    const { key } = lists[listIndex]!;
    if (kind === 'ww') return `${a} appended to ${key} before ${b}`;
    if (kind === 'wr') return `${b} saw what ${a} appended to ${key}`;
    return `${a} did not see what ${b} appended to ${key}${isUnread ? ', and nobody did' : ''}`;
  };

  /** Returns the operations outside of the cycle that are needed to prove a hop, such as a read that shows the order of two appends. */
  const proofOf = (hop: Hop, cycleMembers: ReadonlySet<ListOperation>): readonly ListOperation[] => {
    const { to, kind, listIndex, elementIndex, isUnread } = hop;
    if (kind === 'rt' || kind === 'wr') return [];
    const { reads, unreadAppends } = lists[listIndex]!;
    const unreadProof = isUnread ? unreadAppends.get(operations[to]!)! : [];
    if (kind === 'rw' && isUnread) return unreadProof;
    // A read proves the order of two appends if it returned both elements. If nobody read the later element, the longest read proves it.
    const minLength = isUnread ? elementIndex : elementIndex + 1;
    const longReads = reads.filter(({ prefixLength }) => prefixLength >= minLength);
    if (longReads.length === 0 || longReads.some(({ operation }) => cycleMembers.has(operation)))
      return unreadProof;
    return [...unreadProof, longReads.reduce((a, b) => (b.prefixLength < a.prefixLength ? b : a)).operation];
  };

  return ({ name, hops, allowedBy }: Cycle): Conflict => {
    const listIndexes = new Set(hops.map(({ listIndex }) => listIndex).filter((index) => index >= 0));
    const cycleMembers = new Set(hops.map(({ from }) => operations[from]!));
    const proof = hops.flatMap((hop) => proofOf(hop, cycleMembers));
    return {
      name,
      allowedBy,
      key: listIndexes.size === 1 ? lists[[...listIndexes][0]!]!.key : null,
      explanation: hops.map(describeHop).join('; '),
      operations: [...new Set([...cycleMembers, ...proof])],
    };
  };
}
