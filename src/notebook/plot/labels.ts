/** The option `labels` of a plot: the text at each mark, and its place. */

import { placeLabels } from '../../figures/parts/layout/point-labels.js';
import { widthInPx } from '../../figures/render/width.js';
import { formatRatioValue } from '../../format/ratio.js';
import type { DataRow } from '../data/rows.js';
import type { Encoding } from './axes.js';
import type { DrawnRows } from './drawn-rows.js';
import {
  distinctValues,
  drawnNumbers,
  logEnds,
  numberOf,
  numbersOn,
  type PlotChannel,
  spreadFields,
  typeOf,
  vegaName,
} from './encoding.js';
import { equalIn, isCutOff } from './notes.js';
import { facetsOf, type PlotOptions, referenceAt } from './options.js';
import { panelWidth, USUAL_HEIGHT_PX } from './side-by-side.js';

type Options = PlotOptions<DataRow>;

const [TEXT, END, DX, DY] = ['(label)', '(label at)', '(dx)', '(dy)'];

/** About how much of its axis a label covers. */
const LABEL_FRACTION = 0.12;

/** To find room for more labels takes long, and few would get any. */
const MAX_PLACED = 200;

/** `centre` encodes the middle of each mark. Returns the layer, and the rows with the columns that it needs. */
export function labelled(options: Options, rows: DrawnRows, centre: Encoding, valueAxis?: 'x' | 'y') {
  const { labels, mark } = options;
  const { x, y, color } = rows;
  const isCell = mark === 'rect' || !valueAxis;
  const measured = isCell ? (color ?? y) : rows[valueAxis];
  const values = rows.values.map((row): DataRow => {
    const text = typeof labels === 'string' ? textOf(row[labels]) : valueText(row, measured);
    return { ...row, [TEXT]: text };
  });
  const format = measured.format ?? (mark === 'rect' ? commonFormat(measured, values) : undefined);
  const text =
    format && (labels === true || labels === measured.field)
      ? { value: { expr: `format(datum['${vegaName(measured.field)}'], ${JSON.stringify(format)})` } }
      : { field: TEXT };
  const result = (style: object, position: Encoding = {}, notes: string[] = []) => {
    const encoding = { ...centre, ...position, text };
    const transform = [{ filter: `datum['${TEXT}']` }];
    return { layer: { transform, mark: { type: 'text', clip: false, ...style }, encoding }, values, notes };
  };
  const isLength = mark === 'bar' || mark === 'rule';
  // a bar that is cut off keeps its label, at the end of the axis
  const placing = [x, y].filter((channel) => !isLength || channel !== measured);
  for (const row of values) if (placing.some((channel) => isCutOff(channel, row))) row[TEXT] = '';

  if (isCell) {
    if (mark !== 'rect') return result({ dy: -9 });
    const isLight = color ? `luminance(scale('color', datum['${vegaName(color.field)}'])) > 0.25` : 'false';
    // white digits beyond a cell would vanish, and the rest would read as another number
    const limit = { expr: "bandwidth('x')" };
    return result({ color: { expr: `${isLight} ? 'black' : 'white'` }, limit });
  }
  const isScatter = !isLength && [x, y].every((channel) => typeOf(channel, values) !== 'nominal');
  if (isScatter && values.length <= MAX_PLACED) {
    const hidden = placeBesidePoints(options, { ...rows, values });
    const offsets = { dx: { expr: `datum['${DX}']` }, dy: { expr: `datum['${DY}']` } };
    return result(offsets, {}, hidden > 0 ? [`No room for ${hidden} of ${values.length} labels.`] : []);
  }
  const scales = measured.isIndependent ? equalIn(values, facetsOf(options)) : [values];
  for (const rowsOnScale of scales) placeAtEnds(options, measured, rowsOnScale);
  const style = valueAxis === 'x' ? { align: 'left', dx: 7 } : { baseline: 'bottom', dy: -4 };
  return result(style, { [valueAxis]: { ...centre[valueAxis], field: END } });
}

function placeAtEnds({ mark, points }: Options, measured: PlotChannel, values: DataRow[]): void {
  const isLength = mark === 'bar' || mark === 'rule';
  const [min, max] = measured.domain ?? [isLength ? 0 : -Infinity, Infinity];
  const endOf = (numbers: readonly number[]) => numbers.reduce((a, b) => Math.max(a, b), min);
  // beside the last dot of its bar, a label would be taken for the value of that dot
  const commonEnd = isLength && points ? endOf(numbersOn(measured, values)) : undefined;
  const reference = isLength && measured.scale !== 'log' ? (referenceAt(measured) ?? min) : min;
  const axisEnd = Math.min(max, endOf(numbersOn(measured, values)));
  for (const row of values) {
    const numbers = drawnNumbers(measured, row);
    const end = Math.min(max, commonEnd ?? endOf(numbers));
    const crossesReference = end < reference && reference - end < LABEL_FRACTION * axisEnd;
    row[END] = numbers.length > 0 ? (crossesReference ? reference : end) : null;
  }
}

const HEAT_MAP_PX = { character: 6.5, max: 2000 };

/** The default width of a heat map whose labels would not fit into a text column. */
export function widthForCellLabels(
  { mark, labels }: Options,
  { values, x, y, color }: DrawnRows,
): number | undefined {
  if (mark !== 'rect' || !labels) return undefined;
  const roomFor = (field: string) =>
    HEAT_MAP_PX.character * values.reduce((most, row) => Math.max(most, textOf(row[field]).length + 1), 0);
  const cellPx = roomFor(typeof labels === 'string' ? labels : (color ?? y).field);
  const neededPx = Math.ceil(roomFor(y.field) + cellPx * distinctValues(x.field, values).length);
  if (neededPx <= widthInPx('column')) return undefined;
  return Math.min(HEAT_MAP_PX.max, Math.max(widthInPx('full'), neededPx));
}

/** Gives all cells of a heat map the same decimals: enough for three digits of the largest, and one of the median. */
function commonFormat(channel: PlotChannel, values: readonly DataRow[]): string | undefined {
  if (typeOf(channel, values) !== 'quantitative') return undefined;
  const sizes = numbersOn(channel, values)
    .filter((one) => one !== 0)
    .map(Math.abs)
    .sort((a, b) => a - b);
  if (sizes.every(Number.isInteger)) return ',d';
  const exponentAt = (i: number) => Math.floor(Math.log10(sizes.at(i) ?? 1));
  return `,.${Math.max(0, 2 - exponentAt(-1), -exponentAt(Math.floor(sizes.length / 2)))}f`;
}

function valueText(row: DataRow, { field, ratioUnit }: PlotChannel): string {
  const value = row[field];
  if (!ratioUnit || typeof value !== 'number') return textOf(value);
  const spread = spreadFields(field);
  const [low, high] = [row[spread.low], row[spread.high]].map((end) =>
    typeof end === 'number' ? end : null,
  );
  return formatRatioValue({ value, low, high }, ratioUnit);
}

function textOf(value: unknown): string {
  if (typeof value !== 'number') return String(value ?? '');
  const isWhole = Math.abs(value) >= 100 || Number.isInteger(value);
  const rounding = isWhole
    ? { maximumFractionDigits: 0 }
    : { minimumSignificantDigits: 3, maximumSignificantDigits: 3 };
  return value.toLocaleString('en', rounding);
}

/** Gives each row the offset of its label. Returns the number of labels that had no room, and were removed. */
function placeBesidePoints(options: Options, { values, x, y }: DrawnRows): number {
  const [width, height] = [panelWidth(options, values), options.height ?? USUAL_HEIGHT_PX];
  const [across, up] = [shareInPanel(options, x, values), shareInPanel(options, y, values)];
  const drawn = values.filter((row) => Number.isFinite(across(row) + up(row)));
  const positionOf = (row: DataRow) => [width * across(row), height * (1 - up(row))] as const;
  const errorBar = (row: DataRow, { field }: PlotChannel) => {
    const { low, high } = spreadFields(field);
    const end = (name: string) => positionOf({ ...row, [field]: row[name] ?? row[field] });
    return { from: end(low), to: end(high), cost: 5 };
  };
  let hidden = 0;
  for (const panel of equalIn(drawn, facetsOf(options))) {
    const points = panel.map(positionOf);
    const joined = options.mark === 'line' ? points.slice(1) : [];
    const lines = joined.map((to, i) => ({ from: points[i]!, to, cost: 10 }));
    if (options.interval) lines.push(...panel.flatMap((row) => [errorBar(row, x), errorBar(row, y)]));
    const offsets = placeLabels(
      panel.map((row) => String(row[TEXT])),
      [{ width, height, points, lines }],
    );
    for (const [i, row] of panel.entries()) {
      const offset = offsets[i];
      if (!offset && row[TEXT]) hidden++;
      Object.assign(row, offset ? { [DX]: offset[0], [DY]: offset[1] } : { [TEXT]: '' });
    }
  }
  return hidden;
}

function shareInPanel(options: Options, channel: PlotChannel, values: DataRow[]): (row: DataRow) => number {
  if (!channel.isIndependent) return shareOfAxis(channel, values);
  const facets = facetsOf(options);
  return (row) => {
    const panel = values.filter((other) => facets.every((field) => other[field] === row[field]));
    return shareOfAxis(channel, panel)(row);
  };
}

/** Estimates how far along its axis a row lies, from 0 to 1. Vega rounds the ends of a linear axis a little outwards. */
function shareOfAxis(channel: PlotChannel, values: readonly DataRow[]): (row: DataRow) => number {
  const isLog = channel.scale === 'log';
  const place = (value: number) => (isLog ? Math.log10(value) : value);
  const numbers = numbersOn(channel, values);
  if (channel.zero !== false && typeOf(channel, values) === 'quantitative') numbers.push(0);
  const places = (channel.domain ?? (isLog ? logEnds(numbers) : numbers)).map(place).sort((a, b) => a - b);
  const [min = 0, max = 0] = [places[0], places.at(-1)];
  return (row) => (place(numberOf(row[channel.field])) - min) / (1.05 * (max - min) || 1);
}
