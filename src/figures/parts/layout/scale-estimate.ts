import { round } from '../../../format/phrases.js';
import type { Estimate } from '../../../results/core/interval.js';

export function scaleEstimate({ value, low, high }: Omit<Estimate, 'trials'>, factor = 1) {
  const scale = (one: number | null) => round(one === null ? null : one * factor);
  return { value: round(value * factor), low: scale(low), high: scale(high) };
}

/** A value without an error bar. */
export const exactly = (value: number) => ({ value, low: null, high: null });
