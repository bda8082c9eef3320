// The Vega-Lite layers of a column of bars. render/theme.ts defines the colours whose names start with `$`.

import { round } from '../../../format/phrases.js';
import type { Layer } from '../figure.js';
import { layersWithRows } from '../layout/layers.js';
import { FONT_PX, LINE_PX, linesOf, OWN_COLOUR } from '../layout/layout.js';
import { scaleEstimate } from '../layout/scale-estimate.js';
import { type Axis, clamp, encodeAxis, horizontalTicks, type Interval, valueAt } from '../layout/ticks.js';
import type { BarCell } from './types.js';

export interface PlacedBar extends BarCell {
  bar: Interval;
  label: string;
  /** In px from the top of the panel. */
  middle: number;
  /** Set if a text interrupts the stem. */
  stemEndPx?: number;
}

/** A rectangle or a line in the spec. `from` and `to` are values on the axis; `row` and `row2` are in px. */
interface Box {
  from: number;
  to: number;
  row: number;
  row2: number;
  colour: string;
}

const CAP_HEIGHT_PX = 5;
const STEM_HEIGHT_PX = 2;
const TRIAL_MARK = { type: 'point', filled: true, size: 8, color: '$ink', opacity: 0.85 };

export function barLayers(bars: readonly PlacedBar[], axis: Axis, width: number, height: number): Layer[] {
  const rounded = bars.map((placed) => ({ ...placed, bar: scaleEstimate(placed.bar) }));
  const shades = rounded.flatMap((placed) => baselineShade(placed, axis));
  const stems = rounded.flatMap((placed) => stem(placed, axis, width));
  const values = rounded.map((placed) => valueMark(placed, axis));
  const errorBars = rounded.flatMap((placed) => errorBar(placed, axis));
  const onDark = axis.isLog ? [] : rounded.filter(({ isDark }) => isDark);
  const rectangles = axis.isLog ? stems : [...shades, ...values];
  const dots = axis.isLog ? values : [];
  const singlesOf = ({ bar, middle }: PlacedBar) =>
    (bar.singles ?? []).map((to) => ({ to: clamp(axis, to), row: middle }));
  const singles = rounded.flatMap(singlesOf);
  // a light outline keeps these marks visible on a dark bar
  const outlines = onDark
    .flatMap((placed) => errorBar(placed, axis))
    .map((box) => ({ ...box, colour: '$paper' }));

  const title = axis.title ? linesOf(axis.title, width) : null;
  const x = { field: 'to', ...encodeAxis(axis, horizontalTicks(axis, width), { title }) };
  const y = { field: 'row', type: 'quantitative', scale: { domain: [height, 0], nice: false }, axis: null };
  const boxEncoding = { x, x2: { field: 'from' }, y, y2: { field: 'row2' }, color: OWN_COLOUR };
  const dotMark = { type: 'circle', size: 36, opacity: 1, stroke: '$ink', strokeWidth: 0.5 };
  return layersWithRows([
    { data: { values: rectangles }, mark: { type: 'rect' }, encoding: boxEncoding },
    { data: { values: outlines }, mark: { type: 'rule', strokeWidth: 1.7 }, encoding: boxEncoding },
    {
      data: { values: onDark.flatMap(singlesOf) },
      mark: { ...TRIAL_MARK, size: 20, color: '$paper' },
      encoding: { x, y },
    },
    { data: { values: errorBars }, mark: { type: 'rule', strokeWidth: 0.7 }, encoding: boxEncoding },
    { data: { values: dots }, mark: dotMark, encoding: { x, y, color: OWN_COLOUR } },
    { data: { values: singles }, mark: TRIAL_MARK, encoding: { x, y } },
  ] as Layer[]);
}

/** Only grouped bars are dark. */
const heightOf = ({ isDark }: PlacedBar): number => (isDark ? FONT_PX - 1 : LINE_PX);

function baselineShade(placed: PlacedBar, axis: Axis): Box[] {
  const { reference, middle } = placed;
  if (!reference) return [];
  return [boxOn(axis, { from: 0, to: reference, middle, height: heightOf(placed) }, '$neutral')];
}

/** A log axis has no zero for a bar to start at, so a stem leads from the baseline to the dot. */
function stem(
  { reference, bar, middle, stemEndPx, colour = '$measured' }: PlacedBar,
  axis: Axis,
  width: number,
): Box[] {
  if (!reference) return [];
  const to = stemEndPx === undefined ? bar.value : Math.max(reference, valueAt(axis, stemEndPx / width));
  return [boxOn(axis, { from: reference, to, middle, height: STEM_HEIGHT_PX }, colour)];
}

/** The bar or the dot. It also carries its label and its unclipped values, for readers of the spec. */
function valueMark(placed: PlacedBar, axis: Axis): Box & Interval & { label: string } {
  const { label, bar, middle, colour = '$measured' } = placed;
  const height = axis.isLog ? 0 : heightOf(placed);
  const box = boxOn(axis, { from: 0, to: bar.value, middle, height }, colour);
  return { label, ...bar, ...box };
}

/** An end that lies beyond the axis gets no cap. */
function errorBar({ bar, middle }: PlacedBar, axis: Axis): Box[] {
  const { low, high } = bar;
  if (low === null || high === null) return [];
  const line = boxOn(axis, { from: low, to: high, middle, height: 0 }, '$ink');
  const visibleEnds = [low, high].filter((end) => clamp(axis, end) === end);
  const caps = visibleEnds.map((end) =>
    boxOn(axis, { from: end, to: end, middle, height: CAP_HEIGHT_PX }, '$ink'),
  );
  return [line, ...caps];
}

type Extent = Record<'from' | 'to' | 'middle' | 'height', number>;

/** Clips the extent to the axis. */
function boxOn(axis: Axis, { from, to, middle, height }: Extent, colour: string): Box {
  return {
    from: round(clamp(axis, from)),
    to: round(clamp(axis, to)),
    row: middle - height / 2,
    row2: middle + height / 2,
    colour,
  };
}
