import { addTo } from '../../common/group.js';
import { endOf, type Key, type ListOperation, type StoredValue } from '../history.js';
import { type Conflict, type Reporter, reporterFor } from '../verdict.js';
import { type Append, AppendIndex } from './append-index.js';
import { judgeRead, type ListRead } from './judge-read.js';
import { inferWriters, type PrefixRead } from './writers.js';

/** The order of the operations on one list, as its reads show it. In a history, each attempt of a request is an operation of its own. */
export interface ListOrder {
  readonly key: Key;
  /** The operation that appended each element, in the list's order; see {@link inferWriters}. */
  readonly writers: readonly ListOperation[];
  readonly reads: readonly PrefixRead[];
  /**
   * Maps each append that no read saw to the operations that show this (see `proveUnread`). In the list, the elements of these appends
   * must come after the elements of `writers`.
   */
  readonly unreadAppends: ReadonlyMap<ListOperation, readonly ListOperation[]>;
}

/** Derives the order of each list from its reads, and finds the contradictions that involve only one list. */
export function inferOrders(operations: readonly ListOperation[]) {
  const appends = new AppendIndex(operations);
  const conflicts: Conflict[] = [];
  const reads = readsByKey(operations, conflicts);
  const keys = new Set([...appends.keys(), ...reads.keys()]);
  const drafts = [...keys].map((key) =>
    inferOrder(key, reads.get(key) ?? [], appends, reporterFor(key, conflicts)),
  );
  const seenWriters = new Set(drafts.flatMap(({ writers }) => writers));
  const lists = drafts.map(({ proveUnread, ...draft }): ListOrder => {
    const unreadAppends = new Map<ListOperation, readonly ListOperation[]>();
    for (const value of appends.values(draft.key)) {
      for (const { operation } of appends.candidatesOf(draft.key, value)) {
        // only a successful operation has a finite end. Any other operation is known to have taken effect if a read saw one of its appends
        const surelyTookEffect = endOf(operation) < Number.POSITIVE_INFINITY || seenWriters.has(operation);
        const proof = surelyTookEffect ? proveUnread(operation, value) : undefined;
        if (proof) unreadAppends.set(operation, proof);
      }
    }
    return { ...draft, unreadAppends };
  });
  return { lists, conflicts };
}

function inferOrder(key: Key, reads: readonly ListRead[], appends: AppendIndex, report: Reporter) {
  const longest = longestValidRead(key, reads, appends);
  const order = longest?.list ?? [];
  const prefixReads: PrefixRead[] = [];
  for (const read of reads) {
    const prefixLength = judgeRead(read, longest!, key, appends, report);
    const { operation, ownCount } = read;
    if (prefixLength !== undefined) prefixReads.push({ operation, prefixLength, ownCount });
  }
  const candidatesOf = (value: StoredValue) => appends.candidatesOf(key, value);
  const { writers, proveUnread } = inferWriters(order, candidatesOf, prefixReads);
  const reversedTxn = findReversedTxn(order.map(candidatesOf));
  if (reversedTxn && longest) {
    const explanation =
      'a list has the appends of a transaction in another order than the transaction made them';
    report('reordered append', explanation, [reversedTxn, longest.operation]);
  }
  const validReads = prefixReads.filter(({ operation, prefixLength }) => {
    const [last, next] = [order[prefixLength - 1], order[prefixLength]];
    if (last === undefined || next === undefined || !isOneTxn(candidatesOf(last), candidatesOf(next)))
      return true;
    const explanation = `a read saw ${JSON.stringify(last)} and not ${JSON.stringify(next)}, which the same transaction appended`;
    report('intermediate read', explanation, [writers[prefixLength - 1]!, operation, longest!.operation]);
    return false;
  });
  return { key, writers, reads: validReads, proveUnread };
}

/** Returns the read with the longest list, after the invalid elements of each list are removed. */
function longestValidRead(key: Key, reads: readonly ListRead[], appends: AppendIndex): ListRead | undefined {
  let longest: ListRead | undefined;
  for (const read of [...reads].sort((a, b) => b.list.length - a.list.length)) {
    if (longest && read.list.length <= longest.list.length) break;
    const list = appends.validElements(key, read.list);
    if (!longest || list.length > longest.list.length) longest = { ...read, list };
  }
  return longest;
}

/** Whether two elements come from the same transaction, in this order. Each argument lists the appends that may have written an element. */
function isOneTxn(before: readonly Append[], after: readonly Append[]): boolean {
  return before.every(({ operation, step }, i) => operation === after[i]?.operation && step < after[i].step);
}

/** Finds a transaction whose appends are in the wrong order in the list. Skips elements with more than one possible writer. */
function findReversedTxn(candidatesByIndex: readonly (readonly Append[])[]): ListOperation | undefined {
  const lastSteps = new Map<ListOperation, number>();
  for (const candidates of candidatesByIndex) {
    if (candidates.length !== 1) continue;
    const { operation, step } = candidates[0]!;
    if ((lastSteps.get(operation) ?? -1) > step) return operation;
    lastSteps.set(operation, step);
  }
  return undefined;
}

function readsByKey(operations: readonly ListOperation[], conflicts: Conflict[]): Map<Key, ListRead[]> {
  const byKey = new Map<Key, ListRead[]>();
  for (const operation of operations) {
    if (operation.outcome !== 'ok') continue;
    const ownAppends = new Map<Key, StoredValue[]>();
    const firstReads = new Map<Key, ListRead>();
    for (const [f, key, value] of operation.result ?? []) {
      if (f === 'append') addTo(ownAppends, key, value);
      if (f === 'append' || value === null) continue;
      const ownValues = ownAppends.get(key) ?? [];
      const read = { operation, list: value, ownCount: ownValues.length };
      const first = firstReads.get(key);
      if (contradictsItself(read, ownValues, first)) {
        const explanation = 'a transaction read a list that contradicts what it had read or appended before';
        conflicts.push({ name: 'internal inconsistency', key, explanation, operations: [operation] });
        continue;
      }
      firstReads.set(key, first ?? read);
      addTo(byKey, key, read);
    }
  }
  return byKey;
}

function contradictsItself(
  { list, ownCount }: ListRead,
  ownValues: readonly StoredValue[],
  first: ListRead | undefined,
): boolean {
  const prefixLength = list.length - ownCount;
  if (ownValues.some((value, i) => list[prefixLength + i] !== value)) return true;
  if (!first) return false;
  const firstPrefix = first.list.slice(0, first.list.length - first.ownCount);
  return firstPrefix.length !== prefixLength || firstPrefix.some((value, i) => list[i] !== value);
}
