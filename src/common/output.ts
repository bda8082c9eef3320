import { AsyncLocalStorage } from 'node:async_hooks';
import { TERMINAL_COLUMNS } from './table.js';

export interface Stream {
  write(text: string): unknown;
  readonly isTTY?: boolean;
  readonly columns?: number;
}

/** Where a command writes: its results to `stdout`, and its progress and notes to `stderr`. */
export interface Output {
  readonly stdout: Stream;
  readonly stderr: Stream;
}

const passedIn = new AsyncLocalStorage<Output>();

/** Sends all that `work` writes to `output`. */
export function withOutput<T>(output: Output, work: () => T): T {
  return passedIn.run(output, work);
}

/** Returns the output of the current command. A program that uses the library has none, and gets that of its process. */
export function output(): Output {
  return passedIn.getStore() ?? process;
}

/** A program that reads the output expects each row on one line, so only a terminal has a limit. */
export function rowWidth(): number {
  return output().stdout.isTTY ? TERMINAL_COLUMNS : Infinity;
}
