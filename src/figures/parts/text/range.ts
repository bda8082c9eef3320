import { number } from '../../../format/phrases.js';

/** Returns `3` or `3 to 10`. */
export function describeRange(values: readonly number[]): string {
  return [...new Set([Math.min(...values), Math.max(...values)].map(number))].join(' to ');
}
