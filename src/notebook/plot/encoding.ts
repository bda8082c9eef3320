import { UserError } from '../../common/errors.js';
import { isInstant, toUnixMs } from '../../common/instants.js';
import { logTicks, powersOfTen } from '../../figures/parts/layout/axis.js';
import { SERIES_COLOURS } from '../../figures/render/theme.js';
import type { RatioUnit } from '../../format/ratio.js';
import type { DataRow } from '../data/rows.js';
import { type Bins, edgeFields } from './bins.js';
import { columnTitle } from './column-titles.js';
import { axisOfNames } from './name-axis.js';
import { type Channel, referenceAt } from './options.js';

/** A plot's x, y or colour, after binning and aggregating. The column `field` holds values, aggregates, or the midpoints of bins. */
export interface PlotChannel
  extends Pick<
    Exclude<Channel<DataRow>, string>,
    'scale' | 'zero' | 'aggregate' | 'domain' | 'reference' | 'ticks' | 'format' | 'interval'
  > {
  readonly field: string;
  readonly title: string | null;
  readonly bins?: Bins;
  /** The order of names, if it is not that of the rows. */
  readonly names?: readonly unknown[];
  /** Set for ratios and fractions: 1 is shown as 100% or as 1×. */
  readonly ratioUnit?: RatioUnit;
  /** Whether each facet has its own scale. */
  readonly isIndependent?: boolean;
}

/** Returns the names of the columns that hold the interval of an aggregate, and the list of its single values. */
export const spreadFields = (field: string) => ({
  low: `${field} (low)`,
  high: `${field} (high)`,
  singles: `${field} (each)`,
});

/** Returns the numbers that are drawn for a row: its value, its interval, and its single values. */
export function drawnNumbers({ field }: PlotChannel, row: DataRow): number[] {
  const fields = [field, ...Object.values(spreadFields(field))];
  return fields
    .flatMap((name) => row[name] ?? [])
    .map(numberOf)
    .filter(Number.isFinite);
}

/** Returns all numbers for which an axis needs room. */
export function numbersOn(channel: PlotChannel, rows: readonly DataRow[]): number[] {
  return rows.flatMap((row) => drawnNumbers(channel, row)).concat(referenceAt(channel) ?? []);
}

/** Returns what Vega-Lite calls the type of a channel: names, numbers or times. */
export function typeOf({ field, scale, bins }: PlotChannel, rows: readonly DataRow[]) {
  if (scale === 'time') return 'temporal';
  if (bins || scale === 'linear' || scale === 'log') return 'quantitative';
  if (scale) return 'nominal';
  const present = rows.map((row) => row[field]).filter((value) => value !== null);
  if (present.some((value) => typeof value === 'number')) return 'quantitative';
  return present.length > 0 && present.every(isInstant) ? 'temporal' : 'nominal';
}

/** Returns the place of a value on an axis of numbers or times, or NaN if it has none. */
export function numberOf(value: unknown): number {
  if (typeof value === 'number') return value;
  if (isInstant(value)) return toUnixMs(value);
  return value === null || value === '' ? Number.NaN : Number(value);
}

export function encodeChannel(channel: PlotChannel, rows: readonly DataRow[]): Record<string, unknown> {
  const { field, title, scale, zero, bins, names } = channel;
  const type = typeOf(channel, rows);
  const base = { field: vegaName(field), title, type };
  const bin = bins?.vegaLiteOption;
  if (type === 'temporal')
    return {
      ...base,
      bin,
      title: title === field ? `${title} (UTC)` : title,
      axis: { format: bin ? BIN_TIME_FORMAT : TIME_FORMATS },
    };
  if (bin) return { ...base, bin, axis: bins.areIntegers ? { format: ',d' } : undefined };
  if (type === 'nominal') return { ...base, sort: null, ...(names && { scale: { domain: names } }) };
  if (scale !== 'log') return { ...base, scale: { zero: zero ?? true } };
  const edges = bins
    ? Object.values(edgeFields(field)).flatMap((name) => rows.map((row) => numberOf(row[name])))
    : [];
  return { ...base, ...logAxis([...edges, ...numbersOn(channel, rows)]) };
}

function logAxis(numbers: readonly number[]) {
  const domain = logEnds(numbers);
  return {
    scale: { type: 'log', domain, nice: false },
    axis: { values: ticksOfLogAxis(domain), format: ',~r' },
  };
}

/** Returns the nearest of 1, 2, 5, 10, 20 and so on that enclose the positive numbers. */
export function logEnds(numbers: readonly number[]): [number, number] {
  const positive = numbers.filter((one) => one > 0);
  const steps = powersOfTen(positive).flatMap((power) => [power, 2 * power, 5 * power]);
  const low = steps.findLast((step) => positive.every((one) => one >= step)) ?? steps[0] ?? 1;
  const high = steps.find((step) => positive.every((one) => one <= step)) ?? low;
  return low === high ? [low / 10, high * 10] : [low, high];
}

/** Returns at least three ticks. */
export function ticksOfLogAxis([low, high]: readonly [number, number]): number[] {
  const ticks = logTicks([low, high]);
  return ticks.length >= 3 ? ticks : [low, (low + high) / 2, high];
}

/** Shows times of day as 14:30, as tables do. Days and months keep Vega's default format. */
const TIME_FORMATS = { hours: '%H:%M', minutes: '%H:%M' };

/** The edges of bins are no round times. */
const BIN_TIME_FORMAT = '%d %b %H:%M:%S';

/** Escapes the characters of a column name that Vega would read as a path or as code, as in `max(a.ms)` or `it's`. */
export function vegaName(field: string): string {
  return field.replace(/[^\p{L}\p{N}_ ()]/gu, (char) => `_${char.codePointAt(0)}_`) || '_';
}

/** Encodes an axis along which no mark grows. A binned bar or rectangle spans its whole bin. */
export function encodePosition(name: 'x' | 'y', channel: PlotChannel, mark: string, values: DataRow[]) {
  const encoded = encodeChannel(channel, values);
  const { scale, bins, field } = channel;
  // a rectangle takes its size from a bin or a name, so each number counts as a name
  if (mark === 'rect' && !bins && encoded['type'] === 'quantitative')
    Object.assign(encoded, {
      type: 'ordinal',
      scale: { reverse: name === 'y' },
      axis: { labelAngle: 0, format: ',~r' },
    });
  if (mark === 'boxplot' && encoded['type'] === 'nominal')
    Object.assign(encoded, namesInOrder(channel, values));
  if (name === 'x' && encoded['type'] === 'nominal')
    encoded['axis'] = axisOfNames(channel.names ?? distinctValues(field, values));
  // hides labels that would overlap
  if (name === 'x' && /nominal|ordinal/.test(String(encoded['type'])))
    encoded['axis'] = { ...Object(encoded['axis']), labelOverlap: 'greedy' };
  if (scale === 'log' && bins && ['bar', 'rect'].includes(mark)) {
    const { from, to } = edgeFields(field);
    const start = { ...encoded, field: vegaName(from), bin: 'binned' };
    return { [name]: start, [`${name}2`]: { field: vegaName(to) } };
  }
  return { [name]: encoded };
}

/** On a logarithmic axis, the shortest bar stands for at least this many times the value at which the axis begins. */
const MIN_LOG_BAR = 1.5;

/** The length in px of the shortest bar on an axis that does not begin at 0. */
export const MIN_BAR_PX = 12;

/** Encodes the axis along which bars, areas or rules grow. If it has no 0, it begins below the least value, which would have no length. */
export function encodeLength(channel: PlotChannel, values: DataRow[], isStacked: boolean): object {
  const encoded = { ...encodeChannel(channel, values), stack: isStacked ? 'zero' : null };
  if (channel.scale !== 'log')
    return channel.zero === false ? { ...encoded, scale: { zero: false, padding: MIN_BAR_PX } } : encoded;
  const numbers = numbersOn(channel, values).filter((value) => value > 0);
  return { ...encoded, ...logAxis(numbers.flatMap((value) => [value / MIN_LOG_BAR, value])) };
}

const DASHES = ['1 0', '6 2', '2 2', '8 2 2 2'].map((dash) => dash.split(' ').map(Number));
const DASH_LEGEND = { symbolType: 'stroke', symbolSize: 300 };

/** Tells apart categories that share a colour, or are printed in grey: points also differ in shape, and lines in dashes. Other marks have only colour. */
const SECOND_CHANNEL: Record<string, { channel: string; range: readonly unknown[]; legend?: object }> = {
  point: { channel: 'shape', range: ['circle', 'square', 'triangle-up', 'diamond', 'cross'] },
  line: { channel: 'strokeDash', range: DASHES, legend: DASH_LEGEND },
};

/** @throws UserError if lines would share a pattern */
export function encodeDash(field: string, values: readonly DataRow[]): object {
  const domain = distinctValues(field, values);
  if (domain.length > DASHES.length)
    throw new UserError(
      `${field} has ${domain.length} values, but there are ${DASHES.length} dash patterns: use color or facet`,
    );
  const title = columnTitle(field) ?? field;
  // Vega-Lite would style these symbols like the dots on the line, without a stroke, and warn that the two layers differ
  const symbols = {
    stroke: { value: '$ink' },
    fill: { value: 'transparent' },
    fillOpacity: { value: 1 },
    opacity: { value: 1 },
  };
  const legend = { ...DASH_LEGEND, encoding: { symbols } };
  return {
    strokeDash: { field: vegaName(field), type: 'nominal', title, scale: { domain, range: DASHES }, legend },
  };
}

/** Returns the Vega-Lite encoding of colours. Names get distinct colours. Numbers get shades of one colour. */
export function encodeColour(
  color: PlotChannel,
  mark: string,
  values: DataRow[],
  isGrey: boolean,
  hasDash = false,
): object {
  const base = encodeChannel(color, values);
  if (base['type'] !== 'nominal') {
    const { type } = (base['scale'] ?? {}) as { type?: string };
    const linear = mark === 'rect' && !color.bins ? divergingScale(numbersOn(color, values)) : {};
    return { color: { ...base, axis: undefined, scale: type ? { type } : linear } };
  }
  const categories = distinctValues(color.field, values);
  if (mark === 'boxplot') return { color: { ...base, ...namesInOrder(color, values) } };
  const second = SECOND_CHANNEL[hasDash ? 'point' : mark];
  const perStyle = isGrey || hasDash ? 1 : SERIES_COLOURS.length;
  if (!second || categories.length <= perStyle) return { color: base };
  const { channel, range, legend = {} } = second;
  const styles = categories.map((_, i) => range[Math.floor(i / perStyle) % range.length]);
  return {
    color: { ...base, legend },
    [channel]: { ...base, scale: { domain: color.names, range: styles }, legend },
  };
}

/** If there are numbers on both sides of 0, those below are red and those above blue, equally dark at the same distance. */
function divergingScale(numbers: readonly number[]): object {
  if (!numbers.some((one) => one < 0) || !numbers.some((one) => one > 0)) return {};
  const end = numbers.reduce((most, one) => Math.max(most, Math.abs(one)), 0);
  return { domain: [-end, end], range: ['#b2182b', '#f7f7f7', '#2166ac'], interpolate: 'lab' };
}

/** Keeps the order of the rows in a box plot, where Vega-Lite would begin with the names that have outliers. */
const namesInOrder = ({ field, names }: PlotChannel, values: DataRow[]) => ({
  sort: undefined,
  scale: { domain: names ?? distinctValues(field, values) },
});

export function distinctValues(field: string, values: readonly DataRow[]): unknown[] {
  return [...new Set(values.map((row) => row[field]))];
}
