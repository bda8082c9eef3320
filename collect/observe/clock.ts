import { setTimeout as sleep } from 'node:timers/promises';

/** The clock of a run, which tests replace. */
export interface Clock {
  /** Unix time in ms. It jumps when the system's clock is set. */
  nowMs(): number;
  /** Monotonic time in ms, which never jumps. */
  elapsedMs(): number;
  /** Waits; rejects as soon as the signal is aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export const systemClock: Clock = {
  nowMs: () => Date.now(),
  elapsedMs: () => performance.now(),
  sleep: (ms, signal) => sleep(ms, undefined, { signal }),
};

/** Returns Unix time in ns, rounded up to the next ms, so that a request with a later timestamp certainly started after this call. */
export function nowNs(): bigint {
  return BigInt(Date.now() + 1) * 1_000_000n;
}

interface PollOptions {
  everyMs: number;
  forMs: number;
  signal?: AbortSignal;
  clock?: Clock;
}

/** Calls `check` until it returns a truthy value, and returns that value; undefined after `forMs`. Rejects if `signal` aborts a pause. */
export async function pollUntil<T>(
  check: () => Promise<T> | T,
  { everyMs, forMs, signal, clock = systemClock }: PollOptions,
): Promise<T | undefined> {
  const deadline = clock.elapsedMs() + forMs;
  for (;;) {
    const result = await check();
    if (result) return result;
    if (clock.elapsedMs() > deadline) return undefined;
    await clock.sleep(everyMs, signal);
  }
}
