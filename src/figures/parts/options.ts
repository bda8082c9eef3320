// Every option of a figure, declared once for the command line, a paper's file, notebooks and the manual.

import { inspect } from 'node:util';
import { UserError, unknownName } from '../../common/errors.js';
import { NODE_MEASURES, type NodeMeasure } from '../../vocabulary/node-measures.js';
import { PERCENTILES } from '../../vocabulary/percentiles.js';
import { COLOUR_NAMES, type Palette, THEMES } from '../render/theme.js';
import { parseFontSize, parseWidth, type Width } from '../render/width.js';
import {
  type FigureOption,
  flag,
  isNonEmptyStringList,
  isString,
  isStringRecord,
  oneOf,
  option,
  range,
  text,
} from './option-types.js';

/**
 * What the five plots, `overview` and the plots of levels show. `latency-distribution` supports `kind`,
 * `faults` and `labels`. A figure reads these from `choices`, and lists those that it supports in `offer`.
 */
export const CHOICE_OPTIONS = {
  statistic: oneOf({
    help: 'the statistic of latency; a plot of levels then shows latency instead of throughput',
    values: ['mean', ...PERCENTILES],
    example: 'p99',
  }),
  kind: oneOf({
    help: 'draw only this operation type',
    values: ['read', 'write', 'request'],
    example: 'write',
  }),
  shares: flag('draw all bars on one axis, relative to “No fault”'),
  layout: oneOf({
    help: 'for several systems in the plots of faults: a column each, relative to its own baseline, or grouped bars on one absolute axis; default: columns',
    values: ['columns', 'grouped'],
    example: 'grouped',
  }),
  scale: oneOf({
    help: 'the axis of the bars, or the y axis of curves; on a log axis, dots replace the bars',
    values: ['linear', 'log'],
    example: 'log',
  }),
  nodeMeasure: oneOf({
    help: 'add a panel to timeline and baseline, with a line for each node: its CPU use, memory or bytes written',
    values: Object.keys(NODE_MEASURES) as NodeMeasure[],
    example: 'memory',
  }),
  xRange: range('the ends of the x axis, in its units; not for overview'),
  yRange: range('the ends of the y axis of curves; not for overview'),
  faults: option<readonly string[]>({
    help: 'the faults or levels to draw, in this order',
    placeholder: 'names',
    example: 'memory-limit,cpu-contention:2',
    expected: 'a list of names, such as memory-limit and cpu-contention:2',
    accepts: isNonEmptyStringList,
    parse: parseFaultNames,
  }),
  labels: option<Readonly<Record<string, string>>>({
    help: 'rename a fault, system, heading or axis; repeat it for more',
    placeholder: 'old=new',
    example: 'No fault=Healthy',
    expected: "old and new texts: OLD=NEW on the command line, or { 'No fault': 'Healthy' }",
    accepts: isStringRecord,
    parse: parseLabels,
  }),
};

/** Which texts are drawn. Every figure supports these. */
export const TEXT_OPTIONS = {
  withoutTitle: flag('leave the heading to the caption'),
  withoutNotes: flag('move the notes below the plot into the caption'),
};

/** How a picture is rendered. These also apply to plots in notebooks. */
export const STYLE_OPTIONS = {
  width: option<Width | number | (string & {})>({
    help: 'column (3⅓ in), full (7 in), slide, or a length in mm, cm, in or pt; default: column, but full for overview and for many systems or panels',
    placeholder: 'width',
    example: '84mm',
    expected: 'column, full, slide, or a length up to 48in, such as 84mm or 240pt',
    accepts: (value) => Boolean(parseWidth(typeof value === 'number' ? `${value}px` : String(value))),
    parse: String,
  }),
  theme: oneOf({
    help: 'colours for paper, a dark screen, or print without colour; default: light',
    values: THEMES,
    example: 'grey',
  }),
  font: option<string | readonly string[]>({
    help: 'your own .ttf or .otf font; after a comma, a second one for semibold text',
    placeholder: 'files',
    example: 'Times.ttf',
    expected: 'one or two files',
    accepts: (value) => isString(value) || isNonEmptyStringList(value),
    parse: String,
  }),
  fontSize: option<number>({
    help: 'size of the smallest letters in pt; the others grow with them. Default: 7 to 7.5. Not for a slide',
    placeholder: 'pt',
    example: '9',
    expected: 'a number of pt from 4 to 24, such as 9',
    accepts: (value) => parseFontSize(String(value)) === value,
    parse: parseFontSize,
  }),
  dpi: option<number>({
    help: 'dots per inch of the PNG; default: 300',
    placeholder: 'n',
    example: '600',
    expected: 'a number from 30 to 1200, such as 600',
    accepts: (value) => Number(value) >= 30 && Number(value) <= 1200,
    parse: Number,
  }),
  palette: option<Palette | string>({
    help: 'your own colours, such as {"measured": "#e69f00"}; the error for an unknown key lists the valid keys',
    placeholder: 'file',
    example: 'colours.json',
    expected: 'a file, or colours in quotes, such as { measured: "#7fb3d9" }',
    accepts: (value) => isString(value) || isStringRecord(value),
    parse: String,
  }),
};

/** Which runs are drawn. */
export const RUN_OPTIONS = {
  database: text({
    help: 'only the runs of this database, or of several: etcd,postgres. For a file: the name of the system',
    placeholder: 'name',
    example: 'etcd',
  }),
  run: text({
    help: 'the run in evidence and witness, or the runs in timeline and every-request, separated by commas; only these figures are drawn',
    placeholder: 'ids',
    example: 'ID',
  }),
};

export const FIGURE_OPTIONS: Readonly<Record<string, FigureOption<unknown>>> = {
  ...CHOICE_OPTIONS,
  ...TEXT_OPTIONS,
  ...STYLE_OPTIONS,
  ...RUN_OPTIONS,
};

/** The values that a user can give for a group of options. */
export type ValuesOf<Options> = {
  [Name in keyof Options]?: Options[Name] extends FigureOption<infer T> ? T : never;
};

/** @throws UserError for an invalid value, and for an option that is neither declared nor in `extraNames` */
export function checkOptions(options: object, extraNames: readonly string[] = []): void {
  const knownNames = [...Object.keys(FIGURE_OPTIONS), ...extraNames];
  for (const [name, value] of Object.entries(options)) {
    if (!knownNames.includes(name)) throw unknownName('option', name, knownNames);
    checkValue(name, value);
  }
  checkStyle(options);
}

function checkValue(name: string, value: unknown): void {
  const declaration = FIGURE_OPTIONS[name];
  if (value === undefined || !declaration) return;
  if (!declaration.accepts(value)) throw invalidOption(name, value, declaration.expected);
}

function checkStyle({ width, fontSize, palette = {} }: ValuesOf<typeof STYLE_OPTIONS>): void {
  if (fontSize && width === 'slide')
    throw new UserError(
      '--font-size (fontSize) does not go with the width slide, whose letters are as large as fit',
    );

  // A palette in a file is checked when the file is read.
  if (typeof palette === 'string') return;
  for (const name of Object.keys(palette)) {
    if (!COLOUR_NAMES.includes(name)) throw unknownName('colour', name, COLOUR_NAMES);
  }
}

export function invalidOption(name: string, value: unknown, expected: string): UserError {
  return new UserError(`the option ${name} is ${inspect(value)}\nExpected: ${expected}`);
}

/** Returns `--x-range` for `xRange`. */
export function flagOf(name: string): string {
  return `--${name.replace(/[A-Z]|\d+/g, '-$&').toLowerCase()}`;
}

/** A comma before a space or inside a number is part of a name, as in `Network delay, 1,000 ms`. */
const NAME_SEPARATOR = /,(?! |(?<=\d,)\d{3})/;

function parseFaultNames(argument: string, earlier: readonly string[] = []): string[] | undefined {
  const names = argument.split(NAME_SEPARATOR);
  return names.includes('') ? undefined : [...earlier, ...names];
}

/** A comma between two `old=new` pairs. A comma before a space is part of a label. */
const PAIR_SEPARATOR = /(?<==.*),(?=[^ =][^=]*=)/;

function parseLabels(
  argument: string,
  earlier: Readonly<Record<string, string>> = {},
): Record<string, string> | undefined {
  const labels = { ...earlier };
  for (const pair of argument.split(PAIR_SEPARATOR)) {
    const [, oldLabel, newLabel = ''] = /^([^=]+)=(.*)$/.exec(pair) ?? [];
    if (!oldLabel) return undefined;
    labels[oldLabel.trim()] = newLabel.trim();
  }
  return labels;
}
