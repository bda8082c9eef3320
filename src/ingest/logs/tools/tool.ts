import type { Head } from '../head.js';
import type { Layout, Refusal, Source } from '../layout.js';
import type { Told } from '../options.js';

/** Returns the layout of a file, or undefined if the file is not from this tool. */
export type Tool = (head: Head, told: Told) => Layout | Refusal | undefined;

export function csvSource(width: number, hasHeader: boolean): Source & { format: 'csv' } {
  return { format: 'csv', separator: ',', quote: '"', width, hasHeader };
}
