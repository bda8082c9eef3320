// A table of bars: labelled rows, and columns that each have an axis. On a logarithmic axis, dots replace the bars.

import { round } from '../../answers/words.js';
import { sumOf } from '../../results/core/interval.js';
import { TooNarrow } from '../render/render.js';
import type { Layer } from './figure.js';
import { layersWithRows } from './layers.js';
import {
  boldLinesOf,
  chunks,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  OWN_COLOUR,
  type Strip,
  textLayer,
  textLines,
  textPanel,
} from './layout.js';
import { scaleEstimate } from './scale-estimate.js';
import { type Axis, clamp, encodeAxis, horizontalTicks, type Interval, placeOn } from './ticks.js';
import { textPx } from './wrap.js';

export interface BarCell {
  text: string;
  /** Without it, the cell has only its text. */
  bar?: Interval;
  /** The value of the baseline, which is shaded behind the bar. */
  reference?: number;
  colour?: string;
}

/** A row without cells is a heading. */
export interface BarRow {
  label: string;
  cells?: readonly BarCell[];
  /** A text across all columns. */
  remark?: string;
}

export interface BarColumn {
  title: string;
  axis: Axis;
}

const MIN_COLUMN_PX = 74;
const MAX_LABEL_PX = 170;
/** A longer table continues with a new axis, so that it can be split into pages. */
const MAX_STRIP_PX = 580;
const ROW_GAP_PX = 3;
const TEXT_GAP_PX = 4;
const CAP_PX = 2.5;

export function labelWidth(rows: readonly BarRow[], width: number): number {
  const maxPx = Math.min(MAX_LABEL_PX, 0.43 * width);
  const lines = rows.flatMap(({ label, cells }) => (cells ? linesOf(label, maxPx) : []));
  return Math.ceil(Math.max(20, ...lines.map((line) => textPx(line, FONT_PX))));
}

/** Columns that have no room continue below. Tables with the same `labelPx` line up. */
export function barTable(
  columns: readonly BarColumn[],
  rows: readonly BarRow[],
  width: number,
  labelPx = labelWidth(rows, width),
): Strip[] {
  if (width - labelPx < MIN_COLUMN_PX)
    throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  const groups = chunks([...columns.entries()], (width - labelPx) / (MIN_COLUMN_PX + GAP_PX));
  const columnPx = Math.floor((width - labelPx) / (groups[0]?.length ?? 1)) - GAP_PX;
  return groups.flatMap((group) => {
    const measured = rows.map(({ label, cells, remark }): MeasuredRow => {
      const lines = cells ? linesOf(label, labelPx) : boldLinesOf(label, width);
      const placed =
        cells && group.map(([i, { axis }]) => placeText(cells[i] ?? { text: '' }, axis, columnPx));
      if (placed && remark)
        placed[0] = { text: remark, lines: linesOf(remark, width - labelPx - GAP_PX), dx: 0, isAbove: false };
      const lineCounts = (placed ?? []).map((cell) => cell.lines.length + Number(cell.isAbove));
      return {
        label,
        lines,
        cells: placed,
        height: Math.max(lines.length, ...lineCounts) * LINE_PX + ROW_GAP_PX,
      };
    });
    return splitRows(measured).map((part) =>
      stripOf(
        group.map(([, column]) => column),
        part,
        labelPx,
        columnPx,
      ),
    );
  });
}

interface PlacedCell extends BarCell {
  lines: string[];
  dx: number;
  isAbove: boolean;
}

interface MeasuredRow {
  label: string;
  lines: string[];
  cells: PlacedCell[] | undefined;
  height: number;
}

/** The text stands in its bar, or else beside the error bar, or else above. */
function placeText(cell: BarCell, axis: Axis, width: number): PlacedCell {
  const { text, bar } = cell;
  if (!bar || (axis.isLog && bar.value <= 0))
    return { text, lines: linesOf(text, width), dx: 0, isAbove: false };
  const dotPx = axis.isLog ? 2 : 0;
  const from = width * placeOn(axis, bar.low ?? bar.value) - dotPx;
  const to = width * placeOn(axis, bar.high ?? bar.value) + dotPx;
  const needed = textPx(text, FONT_PX) + TEXT_GAP_PX;
  const before = from >= needed + 3 && (axis.isLog ? from - needed : TEXT_GAP_PX - 1);
  const dx = before || (to + needed <= width + GAP_PX / 2 && to + TEXT_GAP_PX);
  return { ...cell, lines: dx ? [text] : linesOf(text, width), dx: dx || 0, isAbove: !dx };
}

/** A part that begins within a section repeats its heading. */
function splitRows(rows: readonly MeasuredRow[]): MeasuredRow[][] {
  const fitting = rows.filter((_, i) => heightOf(rows.slice(0, i + 1)) <= MAX_STRIP_PX);
  const end = fitting.findLastIndex(({ cells }) => cells) + 1;
  if (fitting.length === rows.length || end < 2) return [[...rows]];
  const heading = rows[end]?.cells && fitting.findLast(({ cells }) => !cells);
  return [rows.slice(0, end), ...splitRows([...(heading ? [heading] : []), ...rows.slice(end)])];
}

const heightOf = (rows: readonly MeasuredRow[]) => sumOf(rows.map(({ height }) => height));

function stripOf(
  columns: readonly BarColumn[],
  rows: readonly MeasuredRow[],
  labelPx: number,
  width: number,
): Strip {
  const titlePx = LINE_PX * Math.max(...columns.map(({ title }) => boldLinesOf(title, width).length));
  const height = titlePx + heightOf(rows) + 1;
  const middles = rows.map(
    (row, i) => titlePx + heightOf(rows.slice(0, i)) + row.height / 2 + (row.cells ? 0 : 1),
  );
  const topOf = (i: number, lineCount: number) => (middles[i] ?? 0) - (lineCount * LINE_PX) / 2;
  const labels = rows.flatMap(({ lines, cells }, i) =>
    textLines(lines, topOf(i, lines.length), cells ? {} : { bold: true }),
  );
  const panels = columns.map(({ title, axis }, column) => {
    const texts = textLines(boldLinesOf(title, width), 0, { bold: true });
    const bars: PlacedBar[] = [];
    for (const [i, { label, cells }] of rows.entries()) {
      const cell = cells?.[column];
      if (!cell) continue;
      const lineCount = cell.lines.length + Number(cell.isAbove);
      const top = topOf(i, lineCount);
      texts.push(...textLines(cell.lines, top, { dx: cell.dx }).map((text) => ({ label, ...text })));
      if (cell.bar)
        bars.push({ ...cell, bar: scaleEstimate(cell.bar), label, row: top + (lineCount - 0.5) * LINE_PX });
    }
    return {
      description: title,
      width,
      height,
      layer: [...barLayers(bars, axis, width, height), textLayer(texts)],
    };
  });
  const axisLines = 1.5 + Math.max(...columns.map(({ axis }) => linesOf(axis.title ?? '', width).length));
  return { panels: [textPanel(labels, labelPx, height), ...panels], height: height + axisLines * LINE_PX };
}

/** `row` is its middle, in px from the top. */
type PlacedBar = BarCell & { bar: Interval; label: string; row: number };

function barLayers(bars: readonly PlacedBar[], axis: Axis, width: number, height: number): Layer[] {
  const title = axis.title ? linesOf(axis.title, width) : null;
  const x = { field: 'to', ...encodeAxis(axis, horizontalTicks(axis, width), { title }) };
  const y = { field: 'row', type: 'quantitative', scale: { domain: [height, 0], nice: false }, axis: null };
  const span = { x, x2: { field: 'from' }, y, y2: { field: 'row2' }, color: OWN_COLOUR };
  const box = (from: number, to: number, row: number, halfPx: number, colour: string) => ({
    from: round(clamp(axis, from)),
    to: round(clamp(axis, to)),
    row: row - halfPx,
    row2: row + halfPx,
    colour,
  });
  const tracks = bars.flatMap(({ reference, row }) =>
    reference ? box(0, reference, row, LINE_PX / 2, '$neutral') : [],
  );
  const marks = bars.map(({ label, bar, row, colour = '$measured' }) => ({
    label,
    ...bar,
    ...box(0, bar.value, row, axis.isLog ? 0 : LINE_PX / 2, colour),
  }));
  const errorBars = bars.flatMap(({ bar: { low, high }, row }) => {
    if (low === null || high === null) return [];
    const caps = [low, high].filter((end) => clamp(axis, end) === end);
    return [box(low, high, row, 0, '$ink'), ...caps.map((end) => box(end, end, row, CAP_PX, '$ink'))];
  });
  const dot = { type: 'circle', size: 36, opacity: 1, stroke: '$ink', strokeWidth: 0.5 };
  return layersWithRows([
    { data: { values: axis.isLog ? tracks : [...tracks, ...marks] }, mark: { type: 'rect' }, encoding: span },
    { data: { values: errorBars }, mark: { type: 'rule', strokeWidth: 0.7 }, encoding: span },
    { data: { values: axis.isLog ? marks : [] }, mark: dot, encoding: { x, y, color: OWN_COLOUR } },
  ] as Layer[]);
}
