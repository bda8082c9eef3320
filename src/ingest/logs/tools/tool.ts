import type { Head } from '../head.js';
import type { Layout, Refusal, Source } from '../layout.js';
import type { Told } from '../options.js';

/** Returns the layout of a file, or undefined if the file is not from this tool. */
export type Reader = (head: Head, told: Told) => Layout | Refusal | undefined;

/** A load tool. Messages and the manual take their lists from `TOOLS`. */
export interface Tool {
  name: string;
  /** How to get a file with a row for each request, in Markdown. */
  runWith: string;
  /** What its users must know, in Markdown. */
  mind: string;
  /** One for each of its formats. */
  readers: readonly Reader[];
}

export function csvSource(width: number, hasHeader: boolean): Source & { format: 'csv' } {
  return { format: 'csv', separator: ',', quote: '"', width, hasHeader };
}

/** Reads each line as one cell, `c0`, for files whose lines have different fields. */
export const WHOLE_LINES: Source = {
  format: 'csv',
  separator: '\x1f',
  quote: '',
  width: 1,
  hasHeader: false,
};
