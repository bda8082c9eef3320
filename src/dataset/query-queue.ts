import type { Duck } from './duck.js';

const INTERRUPT_INTERVAL_MS = 20;

/** Runs queries one after another, because a new query drops the unread rows of an earlier one. */
export class QueryQueue {
  /** Resolves when the last query in the queue has ended. It never rejects. */
  private lastQueryEnded: Promise<unknown> = Promise.resolve();
  private interruptCount = 0;
  private isClosed = false;

  constructor(private readonly duck: Duck) {}

  /** `signal` cancels only this query, whether it is running or waiting. */
  async enqueue<T>(runQuery: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    if (this.isClosed) throw new Error('the dataset was closed before this query: open it again');
    const earlierInterrupts = this.interruptCount;
    const cancel = () => this.interruptUntil(ended);
    const result = this.lastQueryEnded.then(() => {
      const wasInterruptedWhileWaiting = this.interruptCount > earlierInterrupts || signal?.aborted;
      if (wasInterruptedWhileWaiting) throw new Error('the query was interrupted');
      signal?.addEventListener('abort', cancel);
      return runQuery().finally(() => signal?.removeEventListener('abort', cancel));
    });
    const ended: Promise<unknown> = result.catch(() => {});
    this.lastQueryEnded = ended;
    return result;
  }

  /** Makes all running and waiting queries fail. */
  interrupt(): void {
    this.interruptCount += 1;
    this.interruptUntil(this.lastQueryEnded);
  }

  /** Closes DuckDB after the last query, because it hangs if it is closed during one. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.lastQueryEnded.then(() => this.duck.close());
  }

  /** DuckDB ignores an interrupt between two statements, so it is repeated until the query has ended. */
  private interruptUntil(ended: Promise<unknown>): void {
    const { connection } = this.duck;
    const timer = setInterval(() => connection.interrupt(), INTERRUPT_INTERVAL_MS);
    ended.then(() => clearInterval(timer));
    connection.interrupt();
  }
}
