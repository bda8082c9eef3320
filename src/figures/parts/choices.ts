// What a user may choose for the five plots, `overview` and the levels. The command line, notebooks and a paper's file share these names.

import { UserError } from '../../common/errors.js';

export const CHOICE_VALUES = {
  statistic: ['mean', 'p50', 'p99'],
  kind: ['read', 'write', 'request'],
  scale: ['linear', 'log'],
} as const;

export interface Choices {
  /** The statistic of latency. A plot of levels then shows latency instead of throughput. */
  statistic?: (typeof CHOICE_VALUES.statistic)[number];
  /** Draws only reads, or only writes. */
  kind?: (typeof CHOICE_VALUES.kind)[number];
  /** Whether bars are percentages of “No fault”, instead of rates or times. */
  shares?: boolean;
  /** The axis of the bars, and that of latency in `baseline`. Default: logarithmic only if latencies differ widely. */
  scale?: (typeof CHOICE_VALUES.scale)[number];
  /** The faults to draw, from the top: names or labels, each with a level if need be. @example ['memory-limit', 'cpu-contention:2'] */
  faults?: readonly string[];
  /** New texts for faults, systems, headings and axes. @example { 'No fault': 'Healthy', 'cpu-contention': 'Busy CPU' } */
  labels?: Readonly<Record<string, string>>;
  /** Moves the heading into the caption. */
  withoutTitle?: boolean;
  /** Moves the notes below the plot into the caption. */
  withoutNotes?: boolean;
}

export const CHOICE_NAMES = [
  'statistic',
  'kind',
  'shares',
  'scale',
  'faults',
  'labels',
  'withoutTitle',
  'withoutNotes',
] as const satisfies (keyof Choices)[];

export const givenChoices = (options: Choices): (keyof Choices)[] =>
  CHOICE_NAMES.filter((name) => options[name]);

export function choicesIn(options: Choices): Choices {
  return Object.fromEntries(givenChoices(options).map((name) => [name, options[name]]));
}

/** The names of one thing. Errors list the first. */
export type Names = readonly [string, ...string[]];

/** What can be chosen for a figure of a dataset. */
export interface Offer {
  options: readonly (keyof Choices)[];
  faults: readonly Names[];
  labels: readonly Names[];
}

/** The dataset has runs for a figure, but not those that were chosen. */
export class UnmetChoice extends UserError {}

const spelling = (name: string) => name.toLowerCase().replace(/[\s,:_-]/g, '');

/** Ignores case and separators: a label that is broken into two lines has lost its comma. */
export function isAmong(name: string, names: readonly string[]): boolean {
  return names.some((one) => spelling(one) === spelling(name));
}

/** Returns the user's label for the first of the names that has one. Of two labels for a name, the later counts. */
export function labelFor({ labels = {} }: Choices, names: readonly string[]): string | undefined {
  const entries = Object.entries(labels).reverse();
  return names.flatMap((name) => entries.filter(([old]) => isAmong(old, [name])))[0]?.[1];
}

export const relabel = (choices: Choices, text: string): string => labelFor(choices, [text]) ?? text;
