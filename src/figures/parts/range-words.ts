import { number } from '../../answers/words.js';

/** Returns `3` or `3 to 10`. */
export function rangeWords(values: readonly number[]): string {
  return [...new Set([Math.min(...values), Math.max(...values)].map(number))].join(' to ');
}
