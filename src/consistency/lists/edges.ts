import { endOf, type ListOperation } from '../history.js';
import type { ListOrder } from './infer-orders.js';

/** A dependency: the node `from` must come before the node `to`. A node is an operation, or a helper node that only connects others. */
export interface Edge {
  readonly from: number;
  readonly to: number;
  /**
   * Why `from` comes before `to`. `ww`: `from` appended before `to` did. `wr`: `to` read what `from` appended. `rw`: `from` read the list
   * without the append of `to`. `rt`: `from` ended before `to` began. `via`: `from` is a helper node, which passes an `rw` edge on.
   */
  readonly kind: 'ww' | 'wr' | 'rw' | 'rt' | 'via';
  /** The index of the list that shows this order; -1 for `rt`. */
  readonly listIndex: number;
  /**
   * The position of the element that `to` appended. For `wr`, the position of the element that `from` appended. All unread appends
   * share one position: the length of the longest list that was read.
   */
  readonly elementIndex: number;
  /** Whether the edge leads to an append that nobody read. */
  readonly isUnread: boolean;
}

export interface DependencyGraph {
  /** An operation's index is its node number. All higher numbers belong to helper nodes. */
  readonly operations: readonly ListOperation[];
  readonly nodeCount: number;
  /** Has no `rt` edges, because there would be too many. `findCycles` adds those that it needs. */
  readonly edges: readonly Edge[];
}

export function buildGraph(history: readonly ListOperation[], lists: readonly ListOrder[]): DependencyGraph {
  const appenders = new Set(lists.flatMap(({ writers }) => writers));
  const others = history.filter((one) => endOf(one) < Number.POSITIVE_INFINITY && !appenders.has(one));
  const operations = [...appenders, ...others];
  const nodeNumbers = new Map(operations.map((operation, i) => [operation, i]));
  const nodeOf = (operation: ListOperation) => nodeNumbers.get(operation)!;
  const edges: Edge[] = [];
  let nodeCount = operations.length;
  for (const [listIndex, { writers, reads, unreadAppends }] of lists.entries()) {
    const writerNodes = writers.map(nodeOf);
    const unreadNodes = [...unreadAppends.keys()].map(nodeOf);
    const { length } = writerNodes;
    const unreadCount = unreadNodes.length;
    const add = (from: number, to: number, kind: Edge['kind'], elementIndex: number) => {
      if (from !== to)
        edges.push({ from, to, kind, listIndex, elementIndex, isUnread: elementIndex === length });
    };
    for (let i = 1; i < length; i++) add(writerNodes[i - 1]!, writerNodes[i]!, 'ww', i);
    for (const node of unreadNodes) if (length > 0) add(writerNodes[length - 1]!, node, 'ww', length);
    // A read that returned the longest known list must come before every unread append of another transaction. An edge for each such pair
    // would be too many, so two chains of helper nodes link the reads to the appends. The unread appends are numbered in an arbitrary order.
    // Node `forward + i` leads to the appends numbered i or higher. Node `backward + i` leads to the appends numbered i or lower.
    const [forward, backward] = [nodeCount, nodeCount + unreadCount];
    nodeCount += 2 * unreadCount;
    unreadNodes.forEach((node, i) => {
      for (const chain of [forward, backward]) add(chain + i, node, 'via', length);
      if (i > 0) add(forward + i - 1, forward + i, 'via', length);
      if (i > 0) add(backward + i, backward + i - 1, 'via', length);
    });
    const chainIndexes = new Map(unreadNodes.map((node, i) => [node, i]));
    for (const { operation, prefixLength } of reads) {
      const node = nodeOf(operation);
      if (prefixLength > 0) add(writerNodes[prefixLength - 1]!, node, 'wr', prefixLength - 1);
      if (prefixLength < length) add(node, writerNodes[prefixLength]!, 'rw', prefixLength);
      else {
        const ownIndex = chainIndexes.get(node) ?? -1;
        if (ownIndex + 1 < unreadCount) add(node, forward + ownIndex + 1, 'rw', length);
        if (ownIndex > 0) add(node, backward + ownIndex - 1, 'rw', length);
      }
    }
  }
  return { operations, nodeCount, edges };
}
