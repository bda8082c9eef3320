import { groupBy } from '../../common/group.js';
import { endOf, type ListOperation, type StoredValue } from '../history.js';
import type { Append } from './append-index.js';

/** A read that returned a prefix of the longest list that was read from its key. */
export interface PrefixRead {
  readonly operation: ListOperation;
  /** How many elements the read returned, not counting those that its own transaction had appended. */
  readonly prefixLength: number;
  /** How many elements its own transaction had appended before the read. They follow the prefix. */
  readonly ownCount: number;
}

/**
 * Infers which operation appended each element of a list. Usually only one tried to append the value. After a retry, each attempt is an
 * operation of its own, and the times of the reads must decide between them. If they cannot, the returned writer is a copy of the earliest
 * unassigned attempt, with the outcome `unknown`. The checker then relies on when that attempt began, but not on when it ended.
 */
export function inferWriters(
  elements: readonly StoredValue[],
  candidatesOf: (value: StoredValue) => readonly Append[],
  reads: readonly PrefixRead[],
) {
  // for each value that several attempts may have appended, the indexes at which the list has it
  const ambiguousIndexes = groupBy<StoredValue, number>(
    [...elements.keys()].filter((index) => candidatesOf(elements[index]!).length > 1),
    (index) => elements[index]!,
  );
  const knownWriters = elements.map((value) =>
    ambiguousIndexes.has(value) ? undefined : candidatesOf(value)[0]!.operation,
  );
  // a transaction that reads its own appends shows that it wrote those elements
  for (const { operation, prefixLength, ownCount } of reads)
    for (let index = prefixLength; index < prefixLength + ownCount; index++) knownWriters[index] = operation;
  const timelineReads = ambiguousIndexes.size === 0 ? [] : reads; // without ambiguity, the timeline is never used
  const timeline = elementTimeline(elements.length, timelineReads);
  const { firstReads, existedBefore, isMissingAfter, hasReadAfter } = timeline;
  const writers = [...knownWriters] as ListOperation[];
  for (const [value, indexes] of ambiguousIndexes) {
    const attempts = candidatesOf(value).map(({ operation }) => operation);
    const isAssigned = (operation: ListOperation) => indexes.some((i) => knownWriters[i] === operation);
    // Pass 1: a successful attempt must be in the list if a read began afterwards. Assign it to an element if only one fits its times.
    for (const operation of attempts.filter(hasReadAfter)) {
      if (isAssigned(operation)) continue;
      const freeIndexes = indexes.filter((index) => !knownWriters[index] && !existedBefore(operation, index));
      // An element does not fit if a read after the attempt did not return it. If no free element fits, the history has an anomaly. The
      // attempt then gets the first free element anyway, so that the search for cycles reports the anomaly.
      const [first = freeIndexes[0], ...others] = freeIndexes.filter((i) => !isMissingAfter(operation, i));
      if (first !== undefined && others.length === 0) knownWriters[first] = operation;
    }
    // Pass 2: assign each element that only one of the remaining attempts can have appended.
    const unassigned = () => attempts.filter((operation) => !isAssigned(operation));
    for (const index of indexes) {
      const [first, ...others] = unassigned().filter((operation) => !existedBefore(operation, index));
      if (others.length === 0) knownWriters[index] ??= first;
    }
    // Pass 3: give the remaining elements to the remaining attempts, in the order in which the attempts began. This is a guess, so only
    // each attempt's start time is kept. The start time is safe to use: the nth copy of a value cannot exist before n attempts have begun.
    const remaining = unassigned().sort((a, b) => a.invoked_ns - b.invoked_ns);
    const unanswered = { outcome: 'unknown', completed_ns: null, result: null } as const;
    for (const index of indexes)
      writers[index] = knownWriters[index] ?? { ...remaining.shift()!, ...unanswered };
  }
  const listValues = new Set(elements);
  /**
   * Returns undefined if a read may have seen this append. Otherwise, returns the operations that a report needs to show that no read saw
   * it. None are needed if no read returned the value. If other attempts appended the same value, they and their first reads are needed.
   */
  const proveUnread = (operation: ListOperation, value: StoredValue) => {
    const indexes = ambiguousIndexes.get(value) ?? [];
    if (indexes.length === 0) return listValues.has(value) ? undefined : [];
    const mayHaveWritten = (index: number) =>
      knownWriters[index] ? knownWriters[index] === operation : !existedBefore(operation, index);
    if (indexes.some(mayHaveWritten)) return undefined;
    return indexes.flatMap((index) => [writers[index]!, ...(firstReads[index] ? [firstReads[index]] : [])]);
  };
  return { writers, proveUnread };
}

/** Tells when each element appeared in the list, according to the reads. Elements are given by their index. */
function elementTimeline(length: number, reads: readonly PrefixRead[]) {
  const prefixLengths = new Map(reads.map(({ operation, prefixLength }) => [operation, prefixLength]));
  const firstReads = new Array<ListOperation | undefined>(length).fill(undefined);
  const missingUntilNs = new Float64Array(length + 1).fill(Number.NEGATIVE_INFINITY);
  const firstToEnd = (a: ListOperation | undefined, b: ListOperation | undefined) =>
    !b || (a && endOf(a) <= endOf(b)) ? a : b;
  for (const { operation, prefixLength } of reads) {
    if (prefixLength > 0) firstReads[prefixLength - 1] = firstToEnd(firstReads[prefixLength - 1], operation);
    missingUntilNs[prefixLength] = Math.max(missingUntilNs[prefixLength]!, operation.invoked_ns);
  }
  for (let i = length - 1; i > 0; i--) firstReads[i - 1] = firstToEnd(firstReads[i - 1], firstReads[i]);
  for (let i = 1; i <= length; i++) missingUntilNs[i] = Math.max(missingUntilNs[i]!, missingUntilNs[i - 1]!);
  return {
    /** For each element, the read that ended first among those that returned it. */
    firstReads,
    /** Whether the element was read before the operation began, or by the operation itself. If so, the operation did not append it. */
    existedBefore: (operation: ListOperation, index: number) =>
      (prefixLengths.get(operation) ?? 0) > index ||
      (firstReads[index] && endOf(firstReads[index]) < operation.invoked_ns),
    /** Whether a read that began after the operation had ended still lacked the element. */
    isMissingAfter: (operation: ListOperation, index: number) => missingUntilNs[index]! > endOf(operation),
    hasReadAfter: (operation: ListOperation) => missingUntilNs[length]! > endOf(operation),
  };
}
