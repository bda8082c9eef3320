import type { Clock } from '../../../collect/observe/clock.js';

const START_MS = 1_700_000_000_000;
/** The limit on a test's work, in real time. It allows for slow file access; sleeping on the fake clock takes no real time. */
const TIMEOUT_MS = 60_000;

/** A clock for tests. Time passes only in {@link advanceUntilDone}: whenever all work sleeps, the clock jumps to the next wake-up. */
export class FakeClock implements Clock {
  private elapsed = 0;
  private wallOffsetMs = 0;
  private readonly sleepers = new Set<{ readonly at: number; readonly wake: () => void }>();

  nowMs(): number {
    return START_MS + this.elapsed + this.wallOffsetMs;
  }

  elapsedMs(): number {
    return this.elapsed;
  }

  shiftWallClock(byMs: number): void {
    this.wallOffsetMs += byMs;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const onAbort = () => {
        this.sleepers.delete(sleeper);
        reject(signal!.reason);
      };
      const sleeper = {
        at: this.elapsed + Math.max(0, ms),
        wake: () => {
          signal?.removeEventListener('abort', onAbort);
          resolve();
        },
      };
      signal?.addEventListener('abort', onAbort, { once: true });
      this.sleepers.add(sleeper);
    });
  }

  async advanceUntilDone<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const markDone = () => {
      isDone = true;
    };
    work.then(markDone, markDone);
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      // four turns of the event loop let the work reach its next sleep, unless it waits for a file or a socket
      for (let i = 0; i < 4; i++) await new Promise((resolve) => setImmediate(resolve));
      if (isDone) return work;
      if (performance.now() > deadline) throw new Error('the work does not end');
      const [first] = [...this.sleepers].sort((a, b) => a.at - b.at);
      if (!first) continue;
      this.sleepers.delete(first);
      this.elapsed = Math.max(this.elapsed, first.at);
      first.wake();
    }
  }
}
