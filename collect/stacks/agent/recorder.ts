import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import type { Operation } from './generate.js';
import { toNs } from './time.js';
import { type Found, oneLine } from './values.js';

const HEADER =
  'operation,attempt,client,op,key,argument,result,intended_ns,sent_ns,done_ns,outcome,reason,error,node,final\n';
const MAX_TEXT_LENGTH = 300;

/** An operation that was sent. Times are in ms of `performance.now`. */
export interface Attempt {
  readonly id: number;
  readonly operation: Operation;
  readonly client: number;
  readonly due: number;
  readonly sent: number;
}

/** `done` is missing if the load gave up waiting. */
export type Reply = { done: number; found: Found; error?: undefined } | { done?: number; error: string };

/** Writes attempts.csv. Recording an attempt never waits for the file. */
export class Recorder {
  readonly totals = { offered: 0, ok: 0, fail: 0, unknown: 0, dropped: 0 };
  private readonly file: WriteStream;
  private readonly closed: Promise<void>;
  private text = HEADER;

  constructor(
    path: string,
    private readonly redact: (text: string) => string,
  ) {
    this.file = createWriteStream(path);
    this.closed = finished(this.file);
    this.closed.catch(() => {}); // `close` reports the error
  }

  /** Counts an operation that is due, and returns its number. */
  offer(): number {
    return this.totals.offered++;
  }

  drop(operation: Operation, due: number): void {
    this.text += `${this.offer()},0,,${columnsOf(operation)},,${toNs(due)},,,dropped,,,,1\n`;
    this.totals.dropped++;
  }

  /** Every error is `unknown`, because only the user's client knows which errors prove that nothing happened. */
  record({ id, operation, client, due, sent }: Attempt, reply: Reply): void {
    const isOk = reply.error === undefined;
    const result = isOk && !operation.write ? this.resultOf(reply.found) : '';
    const times = `${toNs(due)},${toNs(sent)},${reply.done === undefined ? '' : toNs(reply.done)}`;
    const outcome = isOk ? 'ok,,' : `unknown,lost,${quote(this.clean(reply.error))}`;
    this.text += `${id},1,${client},${columnsOf(operation)},${result},${times},${outcome},,1\n`;
    this.totals[isOk ? 'ok' : 'unknown']++;
  }

  flush(): void {
    const { offered, ok, unknown, dropped } = this.totals;
    this.file.write(`${this.text}#flushed,${toNs(performance.now())},${offered},${ok + unknown + dropped}\n`);
    this.text = '';
  }

  close(): Promise<void> {
    this.flush();
    this.file.end();
    return this.closed;
  }

  private resultOf(found: Found): string {
    return typeof found === 'string' ? quote(JSON.stringify(this.clean(found))) : String(found);
  }

  private clean(text: string): string {
    return oneLine(this.redact(text), MAX_TEXT_LENGTH);
  }
}

const columnsOf = ({ key, write }: Operation) => (write ? `write,${key},${write.value}` : `read,${key},`);

/** A text is always quoted, because a # outside of quotes would begin a comment. */
const quote = (text: string) => `"${text.replaceAll('"', '""')}"`;
