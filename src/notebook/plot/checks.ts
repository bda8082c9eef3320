/** Checks the options of a plot at run time, because types do not cover the columns of a danfojs frame, or options from JSON. */
import { inspect } from 'node:util';
import { UserError, unknownName } from '../../common/errors.js';
import { parseWidth } from '../../figures/render/width.js';
import { unknownOption } from '../../frames/options.js';
import { nearestColumn } from '../data/nearest-column.js';
import type { Columns, DataRow } from '../data/rows.js';
import { combinesRows } from './intervals.js';
import {
  AGGREGATES,
  AXES,
  CENTERS,
  channelOptions,
  hasIntervalColumns,
  INDEPENDENT,
  LEGENDS,
  MARKS,
  type PlotOptions,
  referenceAt,
  SCALES,
  SORTS,
  SPREADS,
  splitsOf,
} from './options.js';

/** The names that an option may have, or a test of its value. */
type Rule = readonly string[] | { expected: string; accepts(value: unknown): boolean };

const isText = (value: unknown) => typeof value === 'string';
const isObject = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value);
const isPositive = (value: unknown) => Number.isFinite(value) && (value as number) > 0;
const isCount = (value: unknown) => Number.isInteger(value) && isPositive(value);
const isName = (value: unknown) => ['string', 'number', 'boolean'].includes(typeof value);
const isListOf = (value: unknown, accepts: (one: unknown) => boolean): value is unknown[] =>
  Array.isArray(value) && value.length > 0 && value.every(accepts);

const COLUMN: Rule = { expected: 'the name of a column', accepts: isText };
const BOOLEAN: Rule = { expected: 'true or false', accepts: (value) => typeof value === 'boolean' };
const TITLE: Rule = { expected: 'a text', accepts: (value) => value === null || isText(value) };
const CHANNEL = {
  expected: 'the name of a column, or { field: … }',
  accepts: (value: unknown) => isText(value) || isObject(value),
};

const PLOT_RULES: Record<keyof PlotOptions<DataRow>, Rule> = {
  mark: MARKS,
  x: CHANNEL,
  y: CHANNEL,
  color: CHANNEL,
  palette: {
    expected:
      "a list of colours, such as ['gray', '#0b5c94'], or colours by name, such as { Ours: 'crimson' }",
    accepts: (value) => isListOf(isObject(value) ? Object.values(Object(value)) : value, isText),
  },
  dash: COLUMN,
  interval: {
    expected: "true, 'bars' or 'band'",
    accepts: (value) => typeof value === 'boolean' || value === 'bars' || value === 'band',
  },
  center: CENTERS,
  spread: SPREADS,
  points: BOOLEAN,
  legend: LEGENDS,
  withoutNotes: BOOLEAN,
  baseline: { expected: "the name of a bar, colour or panel, such as 'No fault'", accepts: isName },
  labels: {
    expected: 'true, or the name of a column',
    accepts: (value) => typeof value === 'boolean' || isText(value),
  },
  shade: { expected: '{ from: …, to: …, label: … }', accepts: (value) => Object(value).from !== undefined },
  connect: BOOLEAN,
  stack: BOOLEAN,
  order: { ...COLUMN, expected: "the name of a column, or 'rows'" },
  facet: { ...CHANNEL, expected: 'the name of a column, or { row: …, column: … }' },
  columns: { expected: 'a whole number above 0', accepts: isCount },
  independent: INDEPENDENT,
  title: TITLE,
  width: {
    expected: "'full', 'column', 'slide', a length such as '84mm', or a number of px",
    accepts: (value) => isPositive(value) || (isText(value) && parseWidth(value) !== undefined),
  },
  height: { expected: 'a number of px', accepts: isPositive },
};

/** The notation of d3-format: fill and alignment, sign, symbol, width, comma, precision, trimming, type. */
const NUMBER_FORMAT = /^(.?[<>=^])?[-+( ]?[$#]?\d*,?(\.\d+)?~?[bdefgnoprsxX%]?$/;

const CHANNEL_RULES: Record<keyof ReturnType<typeof channelOptions>, Rule> = {
  field: COLUMN,
  title: TITLE,
  scale: SCALES,
  zero: BOOLEAN,
  bin: {
    expected: 'true, or a number of bins',
    accepts: (value) => typeof value === 'boolean' || isCount(value),
  },
  aggregate: AGGREGATES,
  interval: {
    expected: "two columns, such as ['ci_low', 'ci_high']",
    accepts: (value) => isListOf(value, isText) && value.length === 2,
  },
  domain: {
    expected: 'two numbers, the smaller first, such as [0, 100]',
    accepts: (value) =>
      isListOf(value, Number.isFinite) && value.length === 2 && Number(value[0]) < Number(value[1]),
  },
  ticks: {
    expected: 'a list of numbers, such as [1, 2, 4, 8]',
    accepts: (value) => isListOf(value, Number.isFinite),
  },
  format: {
    expected: "a d3 format of numbers, such as '.1f', '+.0%' or '~s'",
    accepts: (value) => isText(value) && NUMBER_FORMAT.test(value),
  },
  reference: {
    expected: "a number, or { at: 5, label: 'Limit' }",
    accepts: (value) => {
      const { at = value, label = '', ...others } = isObject(value) ? Object(value) : {};
      return Number.isFinite(at) && isText(label) && Object.keys(others).length === 0;
    },
  },
  sort: {
    expected: `a list of names, or one of ${SORTS.join(', ')}`,
    accepts: (value) => isListOf(value, isName) || SORTS.some((one) => one === value),
  },
  rename: {
    expected: "{ old: 'new', … }",
    accepts: (value) => isObject(value) && Object.values(Object(value)).every(isText),
  },
};

export const PLOT_OPTIONS = Object.keys(PLOT_RULES);
export const CHANNEL_OPTIONS = Object.keys(CHANNEL_RULES);

const SHADE_END: Rule = {
  expected: 'a number, or the name of a column',
  accepts: (value) => Number.isFinite(value) || isText(value),
};

const MARKS_OF_MEANS = ['bar', 'point', 'line', 'area', 'tick', 'rule'];

/** The options that only some marks have. */
const MARKS_WITH = {
  interval: MARKS_OF_MEANS,
  center: [...MARKS_OF_MEANS, 'rect'],
  spread: MARKS_OF_MEANS,
  baseline: [...MARKS_OF_MEANS, 'rect'],
  dash: ['line', 'ecdf'],
  points: [...MARKS_OF_MEANS, 'boxplot'],
  labels: [...MARKS_OF_MEANS, 'rect'],
  connect: ['line', 'area'],
};

/** @throws UserError for an unknown option or value, and for an option that would have no effect */
export function checkOptions(options: PlotOptions<DataRow>): void {
  checkRules(Object(options), PLOT_RULES, '');
  const { mark, x, y, color, facet, stack, order }: PlotOptions<DataRow> = Object(options);
  if (mark === undefined) throw new UserError(`mark is missing\nThere are: ${MARKS.join(', ')}`);
  for (const [name, channel] of Object.entries({ x, y, color })) {
    if (channel === undefined && (name === 'x' || (name === 'y' && mark !== 'ecdf')))
      throw new UserError(`${name} is missing\nExpected: ${CHANNEL.expected}`);
    if (typeof channel !== 'object') continue;
    if ('legend' in channel)
      throw new UserError(`"legend" is an option of the plot: write it beside "mark", not in ${name}`);
    checkRules(channel, CHANNEL_RULES, `${name}.`);
    if (channel.bin && channel.aggregate)
      throw new UserError(`${name} has both "bin" and "aggregate": bin one axis, and aggregate the other`);
    const { scale, domain = [] } = channel;
    if (scale === 'log' && Math.min(...domain, referenceAt(channel) ?? 1) <= 0)
      throw new UserError(`${name} is logarithmic, so its "domain" and "reference" must be above 0`);
  }
  for (const [name, marks] of Object.entries(MARKS_WITH)) {
    const value = options[name as keyof typeof MARKS_WITH] ?? false;
    if (value !== false && !marks.includes(mark))
      throw new UserError(`the mark ${mark} has no "${name}"\nMarks with this option: ${marks.join(', ')}`);
  }
  if (options.spread && options.interval === false)
    throw new UserError('"spread" draws an interval: leave out "interval: false"');
  if (options.shade) checkRules(options.shade, { from: SHADE_END, to: SHADE_END, label: TITLE }, 'shade.');
  if (typeof facet === 'object') checkRules(facet, { row: COLUMN, column: COLUMN }, 'facet.');
  if (stack && mark !== 'bar' && mark !== 'area')
    throw new UserError(`only bars and areas can be stacked: leave out "stack", or use mark: 'area'`);
  if (order !== undefined && mark !== 'line')
    throw new UserError('only a line has an "order": to order the names on an axis, give it "sort"');
  checkIntervalColumns(options);
  checkIndependent(options);
}

function checkIntervalColumns(options: PlotOptions<DataRow>): void {
  if (channelOptions(options.color).interval)
    throw new UserError('color has no "interval": give it to x or y');
  if (!hasIntervalColumns(options)) return;
  if (!MARKS_OF_MEANS.includes(options.mark))
    throw new UserError(
      `the mark ${options.mark} has no "interval"\nMarks with this option: ${MARKS_OF_MEANS.join(', ')}`,
    );
  if (combinesRows(options))
    throw new UserError(
      'the columns in "interval" describe single rows: leave out "aggregate", "bin", "baseline", "center", "spread" and "points"',
    );
}

function checkIndependent(options: PlotOptions<DataRow>): void {
  const axes = AXES.filter((axis) => options.independent === axis || options.independent === 'both');
  if (axes.length > 0 && !options.facet)
    throw new UserError('"independent" needs "facet": add it, or leave out "independent"');
  const fixed = axes.find((axis) => channelOptions(options[axis]).domain);
  if (fixed)
    throw new UserError(
      `the "domain" of ${fixed} applies to all panels: leave out "domain" or "independent"`,
    );
}

function checkRules(options: object, rules: Record<string, Rule>, prefix: string): void {
  for (const [name, value] of Object.entries(options)) {
    if (!Object.hasOwn(rules, name))
      throw unknownOption(
        'option',
        prefix + name,
        Object.keys(rules).map((known) => prefix + known),
      );
    const rule = rules[name]!;
    if (value === undefined) continue;
    if (!('accepts' in rule)) {
      if (!rule.includes(value)) throw unknownName(name, isText(value) ? value : inspect(value), rule);
    } else if (!rule.accepts(value))
      throw new UserError(`${prefix}${name} is ${inspect(value)}\nExpected: ${rule.expected}`);
  }
}

/** @throws UserError if the options name a column that the table lacks */
export function checkColumns(options: PlotOptions<DataRow>, columns: Columns): void {
  const { x, y, color, order, mark, labels, shade } = options;
  const names = [...columns.keys()];
  const checkName = (name: string) => {
    if (!columns.has(name)) throw unknownName('column', name, names, nearestColumn(name, names));
  };
  for (const [name, channel] of Object.entries({ x, y, color })) {
    if (channel === undefined || (name === 'y' && mark === 'ecdf')) continue;
    const { field, aggregate, interval } = channelOptions(channel);
    interval?.forEach(checkName);
    if (field !== undefined) checkName(field);
    else if (aggregate !== 'count')
      throw new UserError(`${name} has no column\nThere are: ${names.join(', ')}`);
  }
  for (const field of [...splitsOf(options), labels, shade?.from, shade?.to])
    if (typeof field === 'string') checkName(field);
  if (order !== undefined && order !== 'rows') checkName(order);
}
