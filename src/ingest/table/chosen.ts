// Tells the values that someone chose from those that were measured.

import { groupBy } from '../../common/group.js';
import { isNumber } from './cells.js';

export const DATE_OR_HASH = /^\d{4}[-/]?\d\d[-/]?\d\d|^\d\d?:\d\d:\d\d|^(?=.*[a-f])(?=.*\d)[\da-f-]{16,}$/;

export function repeatsEachValue(values: readonly string[]): boolean {
  return [...groupBy(values, (value) => value).values()].every(({ length }) => length > 1);
}

export const hasWords = (values: readonly string[]): boolean =>
  values.some((value) => /\p{L}/u.test(value) && !isNumber(value) && !DATE_OR_HASH.test(value));

/** A column is a parameter if it has words, or if it stands before the results and each of its values is repeated. */
export function isChosen(values: readonly string[], isLeading: boolean): boolean {
  const filled = values.filter(Boolean);
  if (!isLeading) return hasWords(filled) && new Set(filled).size < filled.length;
  return hasWords(filled) || filled.length === 1 || repeatsEachValue(filled);
}
