// Every option of a figure, declared once for the command line, a paper's file, notebooks and the manual.

import { inspect } from 'node:util';
import { UserError, unknownName } from '../../common/errors.js';
import { COLOUR_NAMES, type Palette, THEMES } from '../render/theme.js';
import { parseFontSize, parseWidth, type Width } from '../render/width.js';

export interface FigureOption<T> {
  help: string;
  /** A value as the command line takes it. A switch has none. */
  example?: string;
  /** What `--help` calls the value. */
  placeholder?: string;
  values?: readonly string[];
  /** Completes “Expected: …”. */
  expected: string;
  accepts(value: unknown): boolean;
  /** Reads the command line. `earlier` is the value so far, if the option is repeated. */
  parse(text: string, earlier?: T): T | undefined;
}

const isText = (value: unknown) => typeof value === 'string';
const areTexts = (value: unknown) => Array.isArray(value) && value.length > 0 && value.every(isText);
const isTextRecord = (value: unknown) =>
  Object(value) === value && !Array.isArray(value) && Object.values(value as object).every(isText);

const option = <T>(definition: FigureOption<T>) => definition;

const flag = (help: string) =>
  option<boolean>({
    help,
    expected: 'true or false',
    accepts: (value) => typeof value === 'boolean',
    parse: () => true,
  });

const text = (placeholder: string, example: string, help: string) =>
  option<string>({
    help,
    placeholder,
    example,
    expected: `a text, such as ${example}`,
    accepts: isText,
    parse: String,
  });

function oneOf<const T extends string>(values: readonly T[], example: T, help: string) {
  const parse = (given: unknown) => values.find((value) => value === given);
  return option<T>({
    help,
    example,
    placeholder: 'name',
    values,
    expected: values.join(', '),
    accepts: (value) => parse(value) !== undefined,
    parse,
  });
}

const range = (help: string) =>
  option<readonly [number, number]>({
    help,
    placeholder: 'min,max',
    example: '0,120',
    expected: 'two numbers, the smaller first',
    accepts: (value) =>
      Array.isArray(value) && value.length === 2 && value.every(Number.isFinite) && value[0] < value[1],
    parse: (given) => given.split(',').map((end) => Number(end || Number.NaN)) as [number, number],
  });

/** For the five plots, `overview` and the levels. `latency-distribution` follows `kind`, `faults` and `labels`. */
export const CHOICE_OPTIONS = {
  statistic: oneOf(
    ['mean', 'p50', 'p99'],
    'p99',
    'the statistic of latency; a plot of levels then shows latency instead of throughput',
  ),
  kind: oneOf(['read', 'write', 'request'], 'write', 'draw only this operation type'),
  shares: flag('draw all bars on one axis, relative to “No fault”'),
  scale: oneOf(
    ['linear', 'log'],
    'log',
    'the axis of the bars, or the y axis of curves; on a log axis, dots replace the bars',
  ),
  xRange: range('the ends of the x axis, in its units; not for overview'),
  yRange: range('the ends of the y axis of curves; not for overview'),
  faults: option<readonly string[]>({
    help: 'the faults or levels to draw, in this order',
    placeholder: 'names',
    example: 'memory-limit,cpu-contention:2',
    expected: 'a list of names, such as memory-limit and cpu-contention:2',
    accepts: areTexts,
    parse(given, earlier = []) {
      // a comma before a space or inside a number is part of a label, as in `Network delay, 1,000 ms`
      const names = given.split(/,(?! |(?<=\d,)\d{3})/);
      return names.includes('') ? undefined : [...earlier, ...names];
    },
  }),
  labels: option<Readonly<Record<string, string>>>({
    help: 'rename a fault, system, heading or axis; repeat it for more',
    placeholder: 'old=new',
    example: 'No fault=Healthy',
    expected: "old and new texts: OLD=NEW on the command line, or { 'No fault': 'Healthy' }",
    accepts: isTextRecord,
    parse(given, earlier = {}) {
      const labels = { ...earlier };
      for (const pair of given.split(/(?<==.*),(?=[^ =][^=]*=)/)) {
        const [, old, label = ''] = /^([^=]+)=(.*)$/.exec(pair) ?? [];
        if (!old) return undefined;
        labels[old.trim()] = label.trim();
      }
      return labels;
    },
  }),
};

/** For every figure. */
export const TEXT_OPTIONS = {
  withoutTitle: flag('leave the heading to the caption'),
  withoutNotes: flag('move the notes below the plot into the caption'),
};

/** For every drawing. */
export const STYLE_OPTIONS = {
  width: option<Width | number | (string & {})>({
    help: 'column (3⅓ in), full (7 in), slide, or a length in mm, cm, in or pt; default: column, but full for overview and for many systems',
    placeholder: 'width',
    example: '84mm',
    expected: 'column, full, slide, or a length up to 48in, such as 84mm or 240pt',
    accepts: (value) => Boolean(parseWidth(typeof value === 'number' ? `${value}px` : String(value))),
    parse: String,
  }),
  theme: oneOf(THEMES, 'grey', 'colours for paper, a dark screen, or print without colour; default: light'),
  font: option<string | readonly string[]>({
    ...text(
      'files',
      'Times.ttf',
      'your own .ttf or .otf font; after a comma, a second one for semibold text',
    ),
    expected: 'one or two files',
    accepts: (value) => isText(value) || areTexts(value),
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
    ...text(
      'file',
      'colours.json',
      'your own colours, such as {"measured": "#e69f00"}; the error for an unknown key lists the valid keys',
    ),
    expected: 'a file, or colours in quotes, such as { measured: "#7fb3d9" }',
    accepts: (value) => isText(value) || isTextRecord(value),
    parse: String,
  }),
};

/** These choose the runs. */
export const RUN_OPTIONS = {
  database: text(
    'name',
    'etcd',
    'only the runs of this database, or of several: etcd,postgres. For a file: the name of the system',
  ),
  run: text(
    'ids',
    'ID',
    'the run in evidence and witness, or the runs in timeline and every-request, separated by commas; only these figures are drawn',
  ),
  without2022: flag('has no effect: only the figure “published” shows 2022'),
};

export const FIGURE_OPTIONS: Readonly<Record<string, FigureOption<unknown>>> = {
  ...CHOICE_OPTIONS,
  ...TEXT_OPTIONS,
  ...STYLE_OPTIONS,
  ...RUN_OPTIONS,
};

export type ValuesOf<Options> = {
  [Name in keyof Options]?: Options[Name] extends FigureOption<infer T> ? T : never;
};

export const flagOf = (name: string): string => `--${name.replace(/[A-Z]|\d+/g, '-$&').toLowerCase()}`;

/** @throws UserError for an option that is neither declared nor among `furtherNames`, and for a value of the wrong form */
export function checkOptions(options: object, furtherNames: readonly string[] = []): void {
  const known = [...Object.keys(FIGURE_OPTIONS), ...furtherNames];
  for (const [name, value] of Object.entries(options)) {
    if (!known.includes(name)) throw unknownName('option', name, known);
    const declared = FIGURE_OPTIONS[name];
    if (value !== undefined && declared && !declared.accepts(value))
      throw invalidOption(name, value, declared.expected);
  }
  const { width, fontSize, palette = {} } = options as ValuesOf<typeof STYLE_OPTIONS>;
  if (fontSize && width === 'slide')
    throw new UserError(
      '--font-size (fontSize) does not go with the width slide, whose letters are as large as fit',
    );
  for (const name of typeof palette === 'string' ? [] : Object.keys(palette))
    if (!COLOUR_NAMES.includes(name)) throw unknownName('colour', name, COLOUR_NAMES);
}

export function invalidOption(name: string, value: unknown, expected: string): UserError {
  return new UserError(`the option ${name} is ${inspect(value)}\nExpected: ${expected}`);
}
