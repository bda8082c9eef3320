import { createHistogram } from 'node:perf_hooks';
import { sleep, toNs, yieldToEvents } from './time.js';

/** A dispatcher that is late lets answers in after this many operations. */
const MAX_BURST = 256;
/** A sleep is this short at most, so that a stop is noticed. */
const MAX_SLEEP_MS = 50;

/** Times are in ms of `performance.now`. */
export interface Period {
  readonly start: number;
  readonly end: number;
  readonly stop: AbortSignal;
}

export async function sleepUntil(time: number, stop: AbortSignal): Promise<void> {
  while (!stop.aborted && performance.now() < time)
    await sleep(Math.min(time - performance.now(), MAX_SLEEP_MS));
}

/** Begins each operation when it is due, without waiting for earlier ones. Returns how late it began them; undefined if none was due. */
export async function runOpenLoop(
  { start, end, stop }: Period,
  nextOffset: () => number,
  begin: (due: number) => void,
) {
  const lags = createHistogram();
  for (let due = start + nextOffset(), burst = 0; due < end; due = start + nextOffset()) {
    if (performance.now() < due) {
      await sleepUntil(due, stop);
      burst = 0;
    } else if (++burst % MAX_BURST === 0) await yieldToEvents();
    if (stop.aborted) break;
    lags.record(Math.max(1, toNs(performance.now() - due))); // a histogram cannot hold 0
    begin(due);
  }
  return lags.count > 0
    ? { median: lags.percentile(50), p99: lags.percentile(99), max: lags.max }
    : undefined;
}

/** Each worker begins an operation when its last one has ended. Returns at the end of the period, without waiting for answers. */
export async function runClosedLoop(
  { end, stop }: Period,
  workers: number,
  begin: (due: number, onEnd: () => void) => void,
): Promise<undefined> {
  const work = () => {
    const now = performance.now();
    if (now < end && !stop.aborted) begin(now, () => setImmediate(work));
  };
  for (let i = 0; i < workers; i++) work();
  await sleepUntil(end, stop);
}
