/** Makes the Vega-Lite spec of one plot, or of each panel of a faceted plot, so that no mark hides another. */
import { UserError } from '../../common/errors.js';
import type { DataRow } from '../data/rows.js';
import { withAxis, withLegend } from './axes.js';
import type { DrawnRows } from './drawn-rows.js';
import {
  encodeColour,
  encodeDash,
  encodeLength,
  encodePosition,
  type PlotChannel,
  typeOf,
  vegaName,
} from './encoding.js';
import { withoutSharedDomains } from './facets.js';
import { withGaps } from './gaps.js';
import { withLayers } from './layers.js';
import { coveredNote, coveredRows, equalIn } from './notes.js';
import { type PlotOptions, splitsOf } from './options.js';
import { singleColour } from './palette.js';
import { hasLightColours, hasSystemBars } from './roles.js';
import { type Arrangement, sideBySide } from './side-by-side.js';

type Options = PlotOptions<DataRow>;

const ROW_NUMBER = '(row)';

/** The outline of a bar keeps it visible if it is very short or very narrow. */
const OUTLINE_PX = 0.6;

/** The title of the y axis leaves this room for the label of the highest bar. */
const LABEL_ROOM_PX = 16;

/** A line with more points gets small dots. They still show a point between two gaps, and have its tooltip. */
const MAX_LARGE_DOTS = 20;

export function panelOf(
  options: Options,
  rows: DrawnRows,
  isGrey: boolean,
): { panel: object; values: DataRow[]; notes: string[] } {
  const { height, palette, dash } = options;
  const mark = options.mark === 'ecdf' ? 'line' : options.mark;
  const { x, y, color } = rows;
  const valueAxis = valueAxisOf(rows);
  const placeAxis = valueAxis === 'x' ? 'y' : 'x';
  const isStacked = isStackedOn(options, valueAxis && rows[valueAxis]);
  const grows = valueAxis !== undefined && ['bar', 'area', 'rule'].includes(mark);
  const hasErrorBarsAtNames =
    options.interval && mark === 'point' && typeOf(rows[placeAxis], rows.values) === 'nominal';
  const standsInGroups =
    valueAxis !== undefined && (['bar', 'boxplot', 'rule'].includes(mark) || hasErrorBarsAtNames);
  const arranged: Arrangement = standsInGroups
    ? sideBySide(options, rows, placeAxis, isStacked)
    : inOrder(options, rows);
  const colours: { color?: { legend?: object; scale?: object } } = color
    ? withLegend(encodeColour(color, mark, rows.values, isGrey, dash !== undefined), options, rows)
    : {};
  if (palette && colours.color)
    colours.color = { ...colours.color, scale: { ...colours.color.scale, range: palette } };
  const style: { fillOpacity?: number; box?: { opacity: number } } = styleOf(options, rows, isStacked);
  const symbolOpacity = style.fillOpacity ?? style.box?.opacity;
  if (symbolOpacity && colours.color?.legend)
    colours.color.legend = { ...colours.color.legend, symbolOpacity };
  const isOriented = valueAxis !== undefined && !['point', 'tick', 'rect'].includes(mark);
  const main = {
    mark: {
      type: mark,
      // with numbers on both axes, Vega-Lite cannot infer the direction
      ...(isOriented ? { orient: valueAxis === 'x' ? 'horizontal' : 'vertical' } : {}),
      ...style,
      ...(palette && !color ? { color: singleColour(options) } : {}),
      ...arranged.mark,
    },
    encoding: {
      ...encodePosition('x', x, mark, rows.values),
      ...encodePosition('y', y, mark, rows.values),
      ...(grows ? { [valueAxis]: encodeLength(rows[valueAxis], rows.values, isStacked) } : {}),
      ...colours,
      ...(dash !== undefined &&
        withLegend(encodeDash(dash, rows.values), options, { ...rows, color: undefined })),
      ...(mark === 'bar' && color ? { stroke: colours.color } : {}),
      ...arranged.encoding,
    },
  };
  const notes = isStacked ? [] : overlapNotes(options, rows, valueAxis && rows[placeAxis]);
  const hasDots = options.mark === 'line' || mark === 'point';
  const withAxes = withAxis('x', rows, withAxis('y', rows, main.encoding, hasDots), hasDots);
  const encoding = withoutSharedDomains(withAxes, rows);
  // a shade that ends before the axis does would tell that the fault was lifted
  if (options.shade)
    encoding['x'] = { ...encoding['x'], scale: { ...Object(encoding['x']?.['scale']), nice: false } };
  if (options.labels && valueAxis === 'y')
    encoding['y'] = {
      ...encoding['y'],
      axis: { ...Object(encoding['y']?.['axis']), titleY: -LABEL_ROOM_PX },
    };
  const layered = withLayers({ ...main, encoding }, options, { ...rows, values: arranged.values }, valueAxis);
  return {
    panel: { ...layered.spec, height: arranged.height ?? height },
    values:
      valueAxis && !isStacked
        ? withGaps(options, { ...rows, values: layered.values }, placeAxis)
        : layered.values,
    notes: [...(arranged.note ? [arranged.note] : notes), ...layered.notes],
  };
}

/** Returns the axis that measures the marks; the other one places them. Undefined if both have names or bins, as in a heat map. */
export function valueAxisOf({ values, x, y }: DrawnRows): 'x' | 'y' | undefined {
  const rank = (channel: PlotChannel) => {
    const type = typeOf(channel, values);
    if (channel.bins || type === 'nominal') return 0;
    if (channel.aggregate || channel.interval) return 3;
    return type === 'quantitative' ? 2 : 1;
  };
  const [across, up] = [rank(x), rank(y)];
  if (across === 0 && up === 0) return undefined;
  return across > up ? 'x' : 'y';
}

/** @throws UserError if the user asks for stacks on an axis on which their lengths have no meaning */
function isStackedOn(
  { mark, stack, interval, points, labels }: Options,
  length: PlotChannel | undefined,
): boolean {
  if (interval || points || labels) {
    if (stack) throw new UserError('a stack has no "interval", "points" or "labels": leave out "stack"');
    return false;
  }
  const beginsAtZero = length !== undefined && length.scale !== 'log' && length.zero !== false;
  if (stack && !beginsAtZero)
    throw new UserError(
      `${mark}s can only be stacked on a linear axis of numbers that begins at 0: leave out "stack"`,
    );
  const addsUp = length?.aggregate === 'count' || length?.aggregate === 'sum';
  return stack ?? (beginsAtZero && addsUp && (mark === 'bar' || mark === 'area'));
}

function coversMarks(options: Options): boolean {
  if (hasLightColours(options)) return false;
  return Boolean(options.points || (options.interval && !hasSystemBars(options)));
}

function styleOf(options: Options, { values, color }: DrawnRows, isStacked: boolean): object {
  const series = () => equalIn(values, [...splitsOf(options), ...(color ? [color.field] : [])]);
  switch (options.mark) {
    case 'line':
      return { point: series().some((rows) => rows.length > MAX_LARGE_DOTS) ? { size: 7 } : true };
    case 'ecdf':
      return { interpolate: 'step-after', strokeJoin: 'round' };
    case 'point':
      return options.interval || options.points ? { filled: true, opacity: 1 } : {};
    case 'bar':
      return {
        strokeWidth: OUTLINE_PX,
        binSpacing: 1 + OUTLINE_PX,
        ...(color ? {} : { stroke: singleColour(options) ?? '$strong' }),
        // dots and error bars must be seen on the bar
        ...(coversMarks(options) ? { fillOpacity: 0.5 } : {}),
      };
    case 'rule':
      return { strokeWidth: 2, strokeCap: 'square' }; // the cap shows a rule of length 0
    case 'boxplot':
      // the default median is white, and would hide a narrow box
      return {
        box: { opacity: 0.55 },
        median: { color: '$ink' },
        ...(options.points && { outliers: false }),
      };
    case 'area': {
      // an area of one point has no width
      const point = series().some((rows) => rows.length === 1);
      return { point, line: true, ...(color && !isStacked ? { fillOpacity: 0.2 } : {}) };
    }
    default:
      return {};
  }
}

function inOrder({ order }: Options, { values }: DrawnRows): Arrangement {
  if (order === undefined) return { values };
  if (!(order in values[0]!))
    return {
      values: values.map((row, i) => ({ ...row, [ROW_NUMBER]: i })),
      encoding: { order: { field: ROW_NUMBER, type: 'quantitative' } },
    };
  if (values.some((row) => row[order] === null))
    throw new UserError(`the line cannot follow ${order}, which is missing in some rows: leave them out`);
  return { values, encoding: { order: { field: vegaName(order), type: 'ordinal' } } };
}

/** @throws UserError if a rectangle would hide one with another colour */
function overlapNotes(
  options: Options,
  { values, x, y, color }: DrawnRows,
  place: PlotChannel | undefined,
): string[] {
  const { mark, order } = options;
  if (mark === 'ecdf') return [];
  const facets = splitsOf(options);
  const notes: string[] = [];
  if (place && ['bar', 'rule', 'line', 'area'].includes(mark) && order === undefined) {
    const placed = values.filter((row) => row[place.field] !== null);
    const marks = equalIn(placed, [place.field, ...facets, ...(color ? [color.field] : [])]);
    if (marks.length < placed.length)
      notes.push(
        `Several rows have the same ${place.field}, and each is drawn. For their mean, add interval: true.`,
      );
  }
  if (place && ['bar', 'rule', 'boxplot'].includes(mark)) return notes;
  const hidden = new Set(coveredRows(values, [x.field, y.field, ...facets], color));
  // lines may meet: one is only lost if most of its points are
  const isLost = (line: DataRow[]) => line.filter((row) => hidden.has(row)).length > line.length / 2;
  if (mark === 'line' && color && !equalIn(values, [color.field, ...facets]).some(isLost)) return notes;
  const covered = hidden.size;
  if (covered > 0 && (mark === 'rect' || mark === 'bar'))
    throw new UserError(
      `rows with the same x and y differ in ${color!.field}, so one would hide the other: give color an aggregate such as 'mean', or use facet`,
    );
  return covered > 0 ? [...notes, coveredNote(covered, values.length)] : notes;
}
