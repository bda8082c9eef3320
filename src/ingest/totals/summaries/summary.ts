// What the readers of the summaries of load tools share.

import { groupBy } from '../../../common/group.js';
import { NO_PERCENTILES } from '../../../vocabulary/percentiles.js';
import type { Series } from '../../series/run.js';
import { NOT_MEASURED, type Total } from '../run.js';

/** One run of a load tool. It has no totals if it was cut off. */
export interface Summary {
  totals: Total[];
  /** From its progress lines. */
  series?: Series;
  /** Why it has no totals, if the tool says so. */
  failure?: string;
  /** Whether it has no totals although its file has lines of them. They have been edited, or cut off. */
  isUnreadable?: boolean;
  /** Whether its file has the tool's first lines, which are printed to the same stream as a summary. */
  hasBanner?: boolean;
  /** The first line of the stack trace in which its output ends, in place of a summary. */
  exception?: string | undefined;
  /** When its last request ended, if closing its clients took longer. */
  loadEndS?: number;
  /** The tool's own rate of successes and failures together, if `totals` are derived from its counts. */
  printedRate?: number;
  /** Whether it had a target rate, which it does not print. */
  lacksRate?: boolean;
  workers?: number | null;
  /** The options of the tool that change its load. */
  options?: Record<string, string | undefined>;
  /** What the user should know about how its file was read. */
  notes?: string[];
  /** Whether it only filled the store. */
  isLoadPhase?: boolean;
}

export interface SummaryTool {
  name: string;
  /** Only its output matches this. */
  sign: RegExp;
  /** A file has several runs if the tool's output was appended to it. */
  read(text: string): Summary[];
}

/** Returns the number in the first group of a pattern. */
export function numberAt(text: string, pattern: RegExp): number | null {
  return numberOf(pattern.exec(text)?.[1]);
}

export function numberOf(value: unknown): number | null {
  const number = Number.parseFloat(String(value));
  return Number.isFinite(number) ? number : null;
}

/** Divides a text at each match of a global pattern, and drops what comes before the first. Without a match, the text is one part. */
export function partsFrom(text: string, start: RegExp): string[] {
  const starts = [...text.matchAll(start)].map(({ index }) => index);
  return starts.length === 0 ? [text] : starts.map((from, i) => text.slice(from, starts[i + 1]));
}

/** Adds up operations of one kind, such as inserts and updates. Their percentiles cannot be added up. */
export function sumByKind(operations: readonly Total[]): Total[] {
  return [...groupBy(operations, ({ kind }) => kind)].map(([kind, own]) => {
    const sum = (part: (one: Total) => number | null) =>
      numberOf(own.reduce((total, one) => total + (part(one) ?? Number.NaN), 0));
    const failed_per_s = sum((one) => one.failed_per_s);
    const [first = own[0] ?? NOT_MEASURED, second] = own.filter((one) => one.throughput_per_s);
    if (!second) return { ...first, kind, failed_per_s };
    const throughput_per_s = sum((one) => one.throughput_per_s);
    const waiting = sum(({ throughput_per_s: rate, mean_ms }) => rate && mean_ms && rate * mean_ms);
    const mean_ms = waiting && throughput_per_s && waiting / throughput_per_s;
    return { ...first, throughput_per_s, failed_per_s, mean_ms, ...NO_PERCENTILES };
  });
}
