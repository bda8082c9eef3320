import { MIN_MISSING } from '../core/late-seconds.js';
import type { Load } from './load.js';
import { tallyOf } from './rules.js';
import type { Span } from './spans.js';

/** A shorter pause may be the load generator's own. `check` calls it inconclusive. */
const MIN_SILENCE_S = 1;

/**
 * Finds a silence after the fault that exceeds the latency threshold, but leaves requests in every second of the clock. It shows in no
 * count per second. A load that also pauses for half as long before the fault, as one that sends bursts does, has none.
 */
export function shortSilence(load: Load): Span[] {
  const gap = load.isOwn ? load.gapAfterFault?.() : undefined;
  if (!gap || gap.toS >= load.durationS) return [];
  const { fromS, toS, longestBeforeS } = gap;
  const lengthS = toS - fromS;
  const missingRequests = (lengthS * tallyOf(load.cells).offered) / load.durationS;
  const isLong = lengthS > Math.max(MIN_SILENCE_S, load.lateAfterS, 2 * longestBeforeS);
  if (!isLong || missingRequests < MIN_MISSING) return [];
  const seconds = { firstSecond: Math.floor(fromS), lastSecond: Math.floor(toS) };
  return [{ ...seconds, cells: [], bad: [], waits: [], isOver: true, fromS, toS, hit: () => 1 }];
}
