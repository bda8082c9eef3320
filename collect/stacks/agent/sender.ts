import { ABANDONED } from '../../../src/vocabulary/abandoned.js';
import type { Connection } from '../../model/stack.js';
import type { Operation } from './generate.js';
import type { Attempt, Recorder, Reply } from './recorder.js';
import { errorText, keyText, parseValue, textOfRead } from './values.js';

const TIMED_OUT = { error: ABANDONED };

interface Request extends Attempt {
  readonly onEnd: (reply: Reply) => void;
}

interface SenderOptions {
  /** Counts from the time when an operation is due; 0 means no time-out. */
  readonly timeoutMs: number;
  /** Default: no request is late. */
  readonly lateAfterMs?: number;
  readonly firstClient?: number;
  /** Is told of a write that is acknowledged after its sender has stopped waiting. */
  readonly onLateWrite?: (operation: Operation) => void;
}

/**
 * Sends each operation once, and records its answer. A read is given up at its deadline. A write is not: however late its promise resolves,
 * the application is told that it has succeeded.
 */
export class Sender {
  /** The requests for which somebody waits, oldest first. */
  private readonly waiting = new Set<Request>();
  /** The writes for which nobody waits any more. They have no row yet. */
  private readonly lateWrites = new Set<Request>();
  private readonly freeClients: number[] = [];
  private clientCount = 0;
  /** When a request last failed, or was late. */
  private troubleAt = performance.now();

  constructor(
    private readonly recorder: Recorder,
    private readonly options: SenderOptions,
  ) {}

  /** A call cannot be cancelled, so it counts until the user's client lets go of it, even after its deadline. */
  get inFlight(): number {
    return this.clientCount - this.freeClients.length;
  }

  get isIdle(): boolean {
    return this.waiting.size + this.lateWrites.size === 0;
  }

  /** For how long all requests have succeeded in time. */
  get servedMs(): number {
    const now = performance.now();
    const [oldest] = this.waiting;
    return oldest && this.isLate(oldest, now) ? 0 : now - this.troubleAt;
  }

  /** The lowest client number that no request has had. */
  get unusedClient(): number {
    return (this.options.firstClient ?? 0) + this.clientCount;
  }

  /** Never rejects. Calls `onEnd` once: at the answer, or when the waiting for it ends. */
  async send(
    connection: Connection,
    operation: Operation,
    due: number,
    onEnd: Request['onEnd'],
  ): Promise<void> {
    const client = this.freeClients.pop() ?? (this.options.firstClient ?? 0) + this.clientCount++;
    const request = { id: this.recorder.offer(), operation, client, due, sent: performance.now(), onEnd };
    this.waiting.add(request);
    let reply: Reply;
    try {
      const key = keyText(operation.key);
      const answer = await (operation.write
        ? connection.write(key, operation.write.text)
        : connection.read(key));
      reply = { done: performance.now(), found: operation.write ? null : parseValue(textOfRead(answer)) };
    } catch (error) {
      reply = { done: performance.now(), error: errorText(error) };
    }
    this.freeClients.push(client);
    if (this.waiting.has(request) && (reply.error !== undefined || this.isLate(request, reply.done)))
      this.troubleAt = reply.done!;
    if (this.isOverdue(request, reply.done!)) this.stopWaiting(request, TIMED_OUT);
    if (this.waiting.delete(request)) {
      this.recorder.record(request, reply);
      onEnd(reply);
    } else if (this.lateWrites.delete(request)) {
      this.recorder.record(request, reply);
      if (reply.error === undefined) this.options.onLateWrite?.(operation);
    }
  }

  /** Stops waiting for the requests whose deadline has passed. A timer for each request would cost more than the request. */
  endOverdue(): void {
    const now = performance.now();
    for (const request of this.waiting) {
      if (!this.isOverdue(request, now)) return;
      this.stopWaiting(request, TIMED_OUT);
    }
  }

  /** Stops waiting for all requests. Writes are still recorded if they are answered. */
  endWaiting(): void {
    for (const request of this.waiting)
      this.stopWaiting(request, { error: 'not answered by the end of the load' });
  }

  /** Gives each request its row. */
  close(): void {
    this.endWaiting();
    for (const request of this.lateWrites)
      this.recorder.record(request, { error: 'not answered by the end of the run' });
    this.lateWrites.clear();
  }

  private isLate({ due }: Request, now: number): boolean {
    return now - due > (this.options.lateAfterMs ?? Infinity);
  }

  private isOverdue({ due }: Request, now: number): boolean {
    const { timeoutMs } = this.options;
    return timeoutMs > 0 && now > due + timeoutMs;
  }

  private stopWaiting(request: Request, reply: Reply): void {
    if (!this.waiting.delete(request)) return;
    this.troubleAt = performance.now();
    if (request.operation.write) this.lateWrites.add(request);
    else this.recorder.record(request, reply);
    request.onEnd(reply);
  }
}
