import type { SliceOrder, SliceReport } from '../model/load.js';
import type { Slice } from './interleave.js';

/** The cost of dqlite's writes has a cycle of about 1,020, and a p99 needs about as many requests. */
const MIN_REQUESTS = 1050;
export const MIN_RUN_S = 6;
const MAX_EXTENDED_MS = 15_000;
/** The workers begin in step, so their first requests do not count. */
const DISCARDED_START_MS = 400;
const MIN_EXTENSION_MS = 1000;

/**
 * Loads a cluster for `seconds`. A slow run continues at once, until it has enough requests or has lasted for 15 s.
 * @param countedFraction in a mix, the fraction of the rarer operation type
 */
export async function runUnbroken<R extends SliceReport>(
  run: (ms: number) => Promise<R>,
  kind: SliceOrder['kind'],
  seconds: number,
  countedFraction = 1,
): Promise<Slice<R>[]> {
  const parts: Slice<R>[] = [];
  let [totalMs, succeeded] = [0, 0];
  for (let ms = 1000 * Math.max(MIN_RUN_S, seconds); ms > 0;) {
    const report = await run(ms + DISCARDED_START_MS);
    parts.push({
      kind,
      round: parts.length + 1,
      ms: ms + DISCARDED_START_MS,
      warmUpMs: DISCARDED_START_MS,
      report,
    });
    const perMs = (countedFraction * report.ok) / (ms + DISCARDED_START_MS);
    totalMs += ms;
    succeeded += perMs * ms;
    const neededMs = Math.max(MIN_EXTENSION_MS, Math.ceil((1.1 * (MIN_REQUESTS - succeeded)) / perMs));
    ms = succeeded >= MIN_REQUESTS ? 0 : Math.min(neededMs, MAX_EXTENDED_MS - totalMs);
  }
  return parts;
}
