import type { Head } from '../head.js';
import type { Layout, Refusal } from '../layout.js';
import type { Told } from '../options.js';

/** Returns the layout of a file, or undefined if the file is not from this tool. */
export type Tool = (head: Head, told: Told) => Layout | Refusal | undefined;

export const TOOLS: readonly Tool[] = [];
