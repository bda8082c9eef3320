import type { Key, ListOperation, StoredValue } from '../history.js';
import type { Reporter } from '../verdict.js';
import type { AppendIndex } from './append-index.js';

export interface ListRead {
  readonly operation: ListOperation;
  readonly list: readonly StoredValue[];
  /** How many elements at the end of the list come from `operation` itself. */
  readonly ownCount: number;
}

const EXPLANATIONS = {
  'aborted read': 'was read, but its append had failed',
  'unwritten value': 'was read, but nobody appended it',
  'duplicate append': 'stands in a list more than once',
};

/**
 * Checks that a read returned a prefix of the longest list that was read from its key, and reports any anomalies. Returns how many elements
 * the read saw, not counting its transaction's own appends, or undefined if the two lists contradict each other.
 */
export function judgeRead(
  { operation, list, ownCount }: ListRead,
  longest: ListRead,
  key: Key,
  appends: AppendIndex,
  report: Reporter,
): number | undefined {
  if (firstDifference(list, longest.list) === list.length) return list.length - ownCount;
  const validElements = appends.validElements(key, list, (value, anomaly) => {
    const sources = appends.appendsOf(key, value).map((source) => source.operation);
    report(anomaly, `${JSON.stringify(value)} ${EXPLANATIONS[anomaly]}`, [...sources.slice(0, 2), operation]);
  });
  const mismatch = firstDifference(validElements, longest.list);
  if (mismatch === validElements.length) return validElements.length - ownCount;

  const readers = [operation, longest.operation];
  const inLongest = new Set(longest.list);
  const lostValues = validElements.slice(mismatch).filter((value) => !inLongest.has(value));
  const sources = lostValues.flatMap((value) => appends.candidatesOf(key, value));
  const unanswered = sources.find((source) => source.operation.outcome === 'unknown');
  const source = unanswered ?? sources[0];
  if (source) {
    const explanation = `${JSON.stringify(source.value)} was read, but another read lacks it and has a different element there`;
    report(unanswered ? 'dirty read' : 'vanished append', explanation, [source.operation, ...readers]);
  } else report('reordered append', 'two reads saw elements in orders that exclude each other', readers);
  return undefined;
}

function firstDifference(list: readonly StoredValue[], other: readonly StoredValue[]): number {
  let i = 0;
  while (i < list.length && list[i] === other[i]) i++;
  return i;
}
