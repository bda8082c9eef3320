export const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** Lets timers and answers in. An awaited promise alone would not. */
export const yieldToEvents = () => new Promise<void>((resolve) => setImmediate(resolve));

/** Stands for the result of a call that has not returned in time. */
export const LATE = Symbol('late');

/** Waits for a promise for at most `ms`. The work behind the promise goes on, because it cannot be cancelled. */
export async function within<T>(ms: number, promise: Promise<T>): Promise<T | typeof LATE> {
  let timer: NodeJS.Timeout | undefined;
  const deadline = new Promise<typeof LATE>((resolve) => {
    timer = setTimeout(resolve, ms, LATE);
  });
  return Promise.race([promise, deadline]).finally(() => clearTimeout(timer));
}

/** Converts a time of `performance.now` to the unit of the load's files. */
export const toNs = (ms: number) => Math.round(ms * 1e6);

/** Reads Unix time and `performance.now` at one moment. Unix time has only whole ms, so this waits for moments at which it changes. */
export function readAnchor() {
  const readings = Array.from({ length: 5 }, () => {
    let before = performance.now();
    const first = Date.now();
    for (;;) {
      const now = performance.now();
      const unixMs = Date.now();
      if (unixMs !== first)
        return {
          reading_ns: toNs(now),
          unix_ns: unixMs * 1e6,
          uncertainty_ns: toNs(performance.now() - before),
        };
      before = now;
    }
  });
  return readings.sort((a, b) => a.uncertainty_ns - b.uncertainty_ns)[0]!;
}
