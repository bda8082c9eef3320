import { maxOf, minOf } from '../../../common/extremes.js';
import { number } from '../../../format/phrases.js';

/** Returns `3` or `3 to 10`. */
export function describeRange(values: readonly number[]): string {
  return [...new Set([minOf(values), maxOf(values)].map(number))].join(' to ');
}
