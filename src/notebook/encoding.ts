import { isInstant } from '../common/instants.js';
import { powersOfTen } from '../figures/parts/axis.js';
import { SERIES_COLOURS } from '../render/theme.js';
import { loadVega } from '../render/view.js';
import type { Channel } from './plot-options.js';
import type { DataRow } from './rows.js';

/** A plot's x, y or colour, after binning and aggregating. The column `field` holds values, aggregates, or the midpoints of bins. */
export interface PlotChannel extends Pick<Exclude<Channel<DataRow>, string>, 'scale' | 'zero' | 'aggregate'> {
  readonly field: string;
  readonly title: string | null;
  readonly bins?: Bins;
}

function encodeChannel(channel: PlotChannel, rows: DataRow[]): Record<string, unknown> {
  const { field, title, scale, zero, bins } = channel;
  const base = { field: vegaName(field), title };
  if (bins?.vegaLiteOption) {
    const axis = bins.areIntegers ? { format: ',d' } : undefined;
    return { ...base, type: 'quantitative', bin: bins.vegaLiteOption, axis };
  }
  const column = rows.map((row) => row[field]);
  const isNumber = column.some((value) => typeof value === 'number');
  const present = column.filter((value) => value !== null && value !== undefined);
  const areInstants = present.length > 0 && present.every(isInstant);
  if (scale === 'time' || (!scale && !isNumber && areInstants)) {
    const utcTitle = title === field ? `${title} (UTC)` : title;
    return { ...base, title: utcTitle, type: 'temporal', axis: { format: TIME_FORMATS } };
  }
  if (scale === 'nominal' || (!scale && !isNumber)) return { ...base, type: 'nominal', sort: null };
  if (scale !== 'log') return { ...base, type: 'quantitative', scale: { zero: zero ?? true } };
  const axis = { values: powersOfTen(column.map((value) => Number(value ?? 0))) };
  return { ...base, type: 'quantitative', scale: { type: 'log', nice: true }, axis };
}

/** Shows times of day as 14:30, as tables do. Days and months keep Vega's default format. */
const TIME_FORMATS = { hours: '%H:%M', minutes: '%H:%M' };

/** Escapes the characters of a column name that Vega would read as a path or as code, as in `max(a.ms)` or `it's`. */
export function vegaName(field: string): string {
  return field.replace(/[^\p{L}\p{N}_ ()]/gu, (char) => `_${char.codePointAt(0)}_`) || '_';
}

export const ZERO_BASED_MARKS = ['bar', 'area'];

/** The length in px of the shortest bar on a logarithmic axis. Without this padding, that bar would be invisible. */
const MIN_BAR_PX = 12;

/** Returns the names of the columns that hold the two edges of each bin. */
export const edgeFields = (field: string) => ({ from: `${field} (from)`, to: `${field} (to)` });

/** Encodes x or y. A logarithmic axis has no 0, so bars and areas begin at its lower end. A binned bar or rectangle spans its whole bin. */
export function encodePosition(name: 'x' | 'y', channel: PlotChannel, mark: string, values: DataRow[]) {
  const encoded = encodeChannel(channel, values);
  const { scale, bins, field, aggregate } = channel;
  if (name === 'x' && encoded['type'] === 'nominal') encoded['axis'] = { labelOverlap: 'greedy' }; // hides labels that would overlap
  if (scale === 'log' && bins && ['bar', 'rect'].includes(mark)) {
    const { from, to } = edgeFields(field);
    const start = { ...encoded, field: vegaName(from), bin: 'binned' };
    return { [name]: start, [`${name}2`]: { field: vegaName(to) } };
  }
  if (scale === 'log' && !bins && ZERO_BASED_MARKS.includes(mark)) {
    const logScale = { type: 'log', nice: !aggregate, padding: MIN_BAR_PX };
    return { [name]: { ...encoded, stack: null, scale: logScale } };
  }
  // counts and sums add up, so they can be stacked. Other aggregates cannot
  const canStack = !aggregate || ['count', 'sum'].includes(aggregate);
  return { [name]: canStack ? encoded : { ...encoded, stack: null } };
}

/** Tells apart categories that have to share a colour: points also differ in shape, and lines in dashes. Other marks have only colour. */
const SECOND_CHANNEL: Record<string, { channel: string; range: readonly unknown[]; legend?: object }> = {
  point: { channel: 'shape', range: ['circle', 'square', 'triangle-up', 'diamond', 'cross'] },
  line: {
    channel: 'strokeDash',
    range: ['1 0', '6 2', '2 2'].map((dash) => dash.split(' ').map(Number)),
    legend: { symbolType: 'stroke', symbolSize: 300 },
  },
};

/** Returns the Vega-Lite encoding of colours. Names get distinct colours. Numbers get shades of one colour. */
export function encodeColour(color: PlotChannel, mark: string, values: DataRow[]): object {
  const base = encodeChannel(color, values);
  if (base['type'] !== 'nominal') {
    const { type } = (base['scale'] ?? {}) as { type?: string };
    return { color: { ...base, scale: type ? { type } : {} } };
  }
  const categories = distinctValues(color.field, values);
  const second = SECOND_CHANNEL[mark];
  if (!second || categories.length <= SERIES_COLOURS.length) return { color: base };
  const { channel, range, legend = {} } = second;
  const styles = categories.map((_, i) => range[Math.floor(i / SERIES_COLOURS.length) % range.length]);
  return { color: { ...base, legend }, [channel]: { ...base, scale: { range: styles }, legend } };
}

export function distinctValues(field: string, values: readonly DataRow[]): unknown[] {
  return [...new Set(values.map((row) => row[field]))];
}

/** Bins of numbers that are equally wide on their axis. */
export interface Bins {
  indexOf(value: number): number;
  at(index: number): { from: number; middle: number; to: number };
  /** The option `bin` of Vega-Lite that makes the same bins. Undefined on a logarithmic scale, where Vega-Lite cannot bin. */
  readonly vegaLiteOption?: object;
  readonly areIntegers?: boolean;
}

export async function binsOf(column: readonly unknown[], maxbins: number, isLog: boolean): Promise<Bins> {
  const { bin, extent } = await loadVega();
  const numbers = column.filter((value) => typeof value === 'number' && !Number.isNaN(value)) as number[];
  const [low = 0, high = 0] = extent(numbers);
  if (isLog) return logarithmicBins(Math.log10(low), Math.log10(high), maxbins);
  const areIntegers = numbers.every(Number.isInteger);
  // without `+ 1`, the last bin would hold one more integer than the others
  const domain = areIntegers ? { extent: [low, high + 1], minstep: 1 } : { extent: [low, high] };
  const { start, stop, step } = bin({ maxbins, ...domain });
  return {
    areIntegers,
    vegaLiteOption: { extent: [start, stop], step },
    indexOf: (value) => Math.floor((Math.min(value, stop - step) - start) / step + 1e-14),
    at(index) {
      const from = start + step * index;
      return { from, middle: from + step / 2, to: from + step };
    },
  };
}

/** `low` and `high` are the logarithms (to base 10) of the smallest and the largest number. */
function logarithmicBins(low: number, high: number, maxBins: number): Bins {
  const perDecade = binsPerDecade(low, high, maxBins);
  const last = Math.ceil(high * perDecade) - 1;
  // the last digit of a power differs between releases of Node, and would change the saved outputs of a notebook
  const edge = (index: number) => Number((10 ** (index / perDecade)).toPrecision(12));
  return {
    indexOf: (value) => Math.min(Math.floor(Math.log10(value) * perDecade), last),
    at: (index) => ({ from: edge(index), middle: edge(index + 0.5), to: edge(index + 1) }),
  };
}

/** Returns the number of bins per power of ten, to get at most `maxBins` in all. It is below 1 if a bin covers several powers. */
function binsPerDecade(low: number, high: number, maxBins: number): number {
  const fits = (perDecade: number) => Math.ceil(high * perDecade) - Math.floor(low * perDecade) <= maxBins;
  const finest = [10, 5, 4, 3, 2, 1].find(fits);
  if (finest) return finest;
  let powers = 2;
  while (!fits(1 / powers) && powers < high - low) powers++;
  return 1 / powers;
}
