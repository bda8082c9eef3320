/** Puts bars, boxes and rules side by side if they have the same place on their axis. */
import { widthInPx } from '../../figures/render/width.js';
import type { DataRow } from '../data/rows.js';
import { distinctValues, encodeChannel, numberOf, type PlotChannel, typeOf, vegaName } from './encoding.js';
import { equalIn } from './notes.js';
import { facetsOf, type PlotOptions, plotWidth } from './options.js';

/** The marks at one place take this share of the distance to the next place. */
const GROUP_SHARE = 0.8;
const BOX_PX = 14;
/** The height for each bar or box of a group, if the groups are below each other. */
const SLOT_PX = 11;
/** Marks side by side cannot be told apart with less room for each. */
const MIN_SLOT_PX = 1.5;
/** An upright box over a name grows with its room, up to this width. */
const WIDE_BOX_PX = 48;
const MAX_HEIGHT_PX = 3000;
export const USUAL_HEIGHT_PX = 150;

const [SLOT, FROM, TO] = ['(slot)', '(from)', '(to)'];
/** The middle of a mark that was moved aside on an axis of numbers. */
export const MIDDLE = '(middle)';

/** What to add to the rows, and to the mark, the encoding and the height of the plot. */
export interface Arrangement {
  values: DataRow[];
  mark?: object;
  encoding?: object;
  height?: object;
  /** Says in the picture what cannot be seen. */
  note?: string;
}

/** `axis` is the one on which the marks stand. `isStacked` bars only get a width at which they do not cover their neighbours. */
export function sideBySide(
  options: PlotOptions<DataRow>,
  rows: { values: DataRow[]; x: PlotChannel; y: PlotChannel; color?: PlotChannel | undefined },
  axis: 'x' | 'y',
  isStacked: boolean,
): Arrangement {
  const { values, [axis]: channel, color } = rows;
  const slots = isStacked ? new Map<DataRow, number>() : slotsOf(options, values, channel, color);
  const count = [...slots.values()].reduce((most, slot) => Math.max(most, slot + 1), 1);
  const roomPx = axis === 'y' ? (options.height ?? USUAL_HEIGHT_PX) : panelWidth(options, values);
  const sized = (slotPx: number) => ({
    mark: options.mark === 'boxplot' ? { size: Math.min(BOX_PX, slotPx * GROUP_SHARE) } : {},
    ...(count > 1 &&
      slotPx < MIN_SLOT_PX && {
        note: `Up to ${count.toLocaleString('en')} values stand at one ${channel.field}, too many to tell apart: for their mean, add interval: true.`,
      }),
  });

  if (typeOf(channel, values) === 'nominal') {
    const room = count === 1 ? "0.6 * bandwidth('x')" : "bandwidth('xOffset')";
    const wideBoxes =
      options.mark === 'boxplot' && axis === 'x'
        ? { mark: { size: { expr: `min(${WIDE_BOX_PX}, ${room})` } } }
        : {};
    if (count === 1) return { values, ...wideBoxes };
    const total = count * distinctValues(channel.field, values).length;
    const grows = axis === 'y' && options.height === undefined;
    const slotPx = grows ? Math.min(SLOT_PX, MAX_HEIGHT_PX / total) : (roomPx * GROUP_SHARE) / total;
    return {
      values: values.map((row) => ({ ...row, [SLOT]: slots.get(row) })),
      ...sized(slotPx),
      ...wideBoxes,
      encoding: {
        [`${axis}Offset`]: {
          field: SLOT,
          type: 'ordinal',
          scale: { domain: [...Array(count).keys()], paddingInner: 0.15 },
        },
      },
      ...(grows ? { height: { step: slotPx, for: 'offset' } } : {}),
    };
  }

  // Vega-Lite has no offsets on an axis of numbers or times, so the places are computed here
  const isLog = channel.scale === 'log';
  const placeOf = (value: unknown) => (isLog ? Math.log10(numberOf(value)) : numberOf(value));
  const valueAt = (place: number) => Number((isLog ? 10 ** place : place).toPrecision(15));
  const places = [...new Set(values.map((row) => placeOf(row[channel.field])))].filter(Number.isFinite);
  places.sort((a, b) => a - b);
  const gaps = places.slice(1).map((place, i) => place - places[i]!);
  const bin = channel.bins?.at(0);
  const step = bin
    ? placeOf(bin.to) - placeOf(bin.from)
    : gaps.reduce((a, b) => Math.min(a, b), gaps[0] ?? 1);
  const stepPx = (roomPx * step) / (places.at(-1)! - places[0]! + step);
  if (count === 1 && (bin || options.mark !== 'bar')) return { values };
  const width = (step * GROUP_SHARE) / count;
  const isBar = options.mark === 'bar';
  const placed = values.map((row) => {
    const middle = placeOf(row[channel.field]) + width * ((slots.get(row) ?? 0) - (count - 1) / 2);
    const half = isBar ? 0.425 * width : 0;
    return {
      ...row,
      [MIDDLE]: valueAt(middle),
      [FROM]: valueAt(middle - half),
      ...(isBar ? { [TO]: valueAt(middle + half) } : {}),
    };
  });
  const [domainMin, domainMax] = [valueAt(places[0]! - step / 2), valueAt(places.at(-1)! + step / 2)];
  const encoded = encodeChannel(channel, values);
  const isTime = encoded['type'] === 'temporal';
  const scale = {
    ...(isLog ? { type: 'log' } : isTime ? {} : { zero: false }),
    domainMin,
    domainMax,
    nice: false,
    padding: 0,
  };
  const ticks = isLog || isTime ? {} : { tickMinStep: step };
  const position = {
    ...encoded,
    field: FROM,
    bin: undefined,
    scale,
    axis: { ...Object(encoded['axis']), ...ticks },
  };
  return {
    values: placed,
    ...sized((stepPx * GROUP_SHARE) / count),
    encoding: {
      [axis]: { ...position, ...(isBar ? { bin: 'binned' } : {}) },
      [`${axis}2`]: isBar ? { field: vegaName(TO) } : undefined,
    },
  };
}

/** Numbers the marks at each place from 0. A colour has the same number at every place, unless most of these would stay empty. */
function slotsOf(
  options: PlotOptions<DataRow>,
  values: DataRow[],
  channel: PlotChannel,
  color?: PlotChannel,
) {
  const colours = color ? [...(color.names ?? distinctValues(color.field, values))] : [];
  if (color && typeOf(color, values) !== 'nominal') colours.sort((a, b) => numberOf(a) - numberOf(b));
  const ranks = new Map(colours.map((colour, rank) => [colour, rank]));
  const rankOf = (row: DataRow) => (color ? ranks.get(row[color.field])! : 0);
  /** For each place, the rows of each of its marks. */
  const places = equalIn(values, [channel.field, ...facetsOf(options)]).map((rows) =>
    (options.mark === 'boxplot' ? equalIn(rows, color ? [color.field] : []) : rows.map((row) => [row])).sort(
      ([a], [b]) => rankOf(a!) - rankOf(b!),
    ),
  );
  const most = places.reduce((n, marks) => Math.max(n, marks.length), 1);
  const areColoursDistinct = places.every(
    (marks) => new Set(marks.map(([row]) => rankOf(row!))).size === marks.length,
  );
  const isByColour = most > 1 && areColoursDistinct && colours.length <= 2 * most;
  return new Map(
    places.flatMap((marks) =>
      marks.flatMap((rows, i) => rows.map((row) => [row, isByColour ? rankOf(row) : i] as const)),
    ),
  );
}

/** Estimates the width of one plot in px, without its axes. */
export function panelWidth(options: PlotOptions<DataRow>, values: DataRow[]): number {
  const { facet, columns = 3 } = options;
  const width = plotWidth(options) ?? 'full';
  const field = typeof facet === 'string' ? facet : facet?.column;
  const panels = field ? distinctValues(field, values).length : 1;
  return (0.85 * widthInPx(width)) / (typeof facet === 'string' ? Math.min(columns, panels) : panels);
}
