import type { Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { contentOf, type FrameOrSeries, fromContent, type Label, valuesOf } from './cells.js';
import { areSameIds, groupIds, matchGroups } from './group-keys.js';

export const isTable = (value: unknown): value is FrameOrSeries =>
  typeof value === 'object' && value !== null && '$isSeries' in value;

export const isSeries = (value: unknown): value is Series => isTable(value) && value.ndim === 1;

/** Dates are labels after `setIndex`, and two Dates of the same time are not `===`. */
export const labelKey = (label: unknown) => (label instanceof Date ? label.toJSON() : label);

/**
 * Returns, for each row of `table`, the position of the row of `other` that has its label or, between two results of groups, its keys.
 * Returns undefined if the rows match by position.
 * @throws UserError if `other` lacks a label, or has one twice. `method` names the call in that error.
 */
export function matchRows(table: FrameOrSeries, other: FrameOrSeries, method: string): number[] | undefined {
  const [own, given] = [contentOf(table).keys, contentOf(other).keys];
  if (!own || !given || own.origin === given.origin) return matchByLabels(table, other, method);
  const ids = groupIds(own, given);
  if (own.isReset || given.isReset) {
    const rows = matchByLabels(table, other, method);
    if (!ids || !areSameIds(ids[0], rows?.map((row) => ids[1][row]!) ?? ids[1]))
      throw otherGroupsAfterReset(method);
    return rows;
  }
  return matchGroups(own, given, method);
}

export function otherGroupsAfterReset(method: string): UserError {
  return new UserError(
    `${method}: after resetIndex, rows are matched by position, and here they belong to different groups
To match by the keys, leave out resetIndex. If position is meant, pass .values`,
  );
}

function matchByLabels(table: FrameOrSeries, other: FrameOrSeries, method: string): number[] | undefined {
  const [own, others] = [contentOf(table), contentOf(other)];
  if (own.index === others.index && own.rowCount === others.rowCount) return undefined;
  return matchLabels(table['$index'], other['$index'], method);
}

/** Like {@link matchRows}, for any labels, such as the names of columns. */
export function matchLabels(wanted: readonly Label[], given: readonly Label[], method: string) {
  const isSame = (label: Label, i: number) => label === given[i] || labelKey(label) === labelKey(given[i]);
  if (wanted.length === given.length && wanted.every(isSame)) return undefined;
  const positions = new Map<unknown, number>();
  for (let i = 0; i < given.length; i++) positions.set(labelKey(given[i]), i);
  if (positions.size < given.length) throw labelsDiffer(method, 'has a label twice');
  return wanted.map((label) => {
    const position = positions.get(labelKey(label));
    if (position === undefined) throw labelsDiffer(method, `lacks the label ${labelKey(label)}`);
    return position;
  });
}

export function labelsDiffer(method: string, difference: string): UserError {
  return new UserError(
    `${method}: values are matched by their labels, and the argument ${difference}\nTake both from the same frame, or pass .values to match by position`,
  );
}

/** Returns a value for each row of `table`: from a Series by label, and from an array by position. The result must not be changed. */
export function valuesForRows(
  table: FrameOrSeries,
  other: Series | readonly unknown[],
  method: string,
): readonly unknown[] {
  if (isSeries(other)) {
    const values = valuesOf(other);
    return matchRows(table, other, method)?.map((position) => values[position]) ?? values;
  }
  if (Array.isArray(other) && other.length === table.shape[0]) return other;
  const received = Array.isArray(other) ? other.length : 'neither an array nor a Series';
  throw new UserError(`${method}: expected ${table.shape[0]} values, received ${received}`);
}

/** Gives the result of a function of danfojs the labels of its input back, because masks and columns are matched by them. */
export function withLabelsOf<T>(input: unknown, result: T): T {
  if (!isTable(input) || !isTable(result)) return result;
  const { index, keys } = contentOf(input);
  const content = { ...contentOf(result), index, keys };
  return fromContent(result.constructor as typeof Series, content) as T;
}
