import type { Connection } from '../stack.js';
import type { Operation } from './generate.js';
import type { Attempt, Recorder, Reply } from './recorder.js';
import { errorText, keyText, parseValue, textOfRead } from './values.js';

const TIMED_OUT = { error: 'not answered by its deadline' };

interface Request extends Attempt {
  readonly onEnd: (reply: Reply) => void;
}

/** Sends each operation once, and records its answer, or that none came in time. */
export class Sender {
  /** The requests that have no row yet, oldest first. */
  private readonly waiting = new Set<Request>();
  private readonly freeClients: number[] = [];
  private clientCount = 0;

  /** @param timeoutMs counts from the time when an operation is due; 0 means no time-out */
  constructor(
    private readonly recorder: Recorder,
    private readonly timeoutMs: number,
    private readonly firstClient = 0,
  ) {}

  /** A call cannot be cancelled, so it counts until the user's client lets go of it, even after its deadline. */
  get inFlight(): number {
    return this.clientCount - this.freeClients.length;
  }

  get isIdle(): boolean {
    return this.waiting.size === 0;
  }

  /** The lowest client number that no request has had. */
  get unusedClient(): number {
    return this.firstClient + this.clientCount;
  }

  /** Never rejects. Calls `onEnd` once, when the row is recorded. */
  async send(
    connection: Connection,
    operation: Operation,
    due: number,
    onEnd: Request['onEnd'],
  ): Promise<void> {
    const client = this.freeClients.pop() ?? this.firstClient + this.clientCount++;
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
    this.end(request, this.isOverdue(request, reply.done!) ? TIMED_OUT : reply);
  }

  /** Ends the requests whose deadline has passed. A timer for each request would cost more than the request. */
  endOverdue(): void {
    const now = performance.now();
    for (const request of this.waiting) {
      if (!this.isOverdue(request, now)) return;
      this.end(request, TIMED_OUT);
    }
  }

  endAll(): void {
    for (const request of this.waiting) this.end(request, { error: 'not answered by the end of the load' });
  }

  private isOverdue({ due }: Request, now: number): boolean {
    return this.timeoutMs > 0 && now > due + this.timeoutMs;
  }

  private end(request: Request, reply: Reply): void {
    if (!this.waiting.delete(request)) return;
    this.recorder.record(request, reply);
    request.onEnd(reply);
  }
}
