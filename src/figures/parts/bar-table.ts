// A table of bars: labelled rows, and columns that each have an axis. On a logarithmic axis, dots replace the bars.

import { joinWithCommas, round } from '../../format/phrases.js';
import { sumOf } from '../../results/core/interval.js';
import { TooNarrow } from '../render/render.js';
import type { Layer } from './figure.js';
import { layersWithRows } from './layout/layers.js';
import {
  boldLinesOf,
  chunks,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  OWN_COLOUR,
  type Strip,
  type TextLine,
  textLayer,
  textLines,
  textPanel,
} from './layout/layout.js';
import { scaleEstimate } from './layout/scale-estimate.js';
import { type Axis, clamp, encodeAxis, horizontalTicks, type Interval, placeOn } from './layout/ticks.js';
import { textPx } from './layout/wrap.js';

export interface BarCell {
  text: string;
  /** What changes how the bar reads. It follows the text, or else stands below the bar. */
  warning?: string;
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
      if (placed && remark) placed[0] = textCell(remark, width - labelPx - GAP_PX);
      return { label, lines, cells: placed, ...rowSize(lines.length, placed ?? []) };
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
  /** From top to bottom. That of the bar is empty if no text has room there. */
  lines: string[];
  /** Which of the lines has the bar. */
  barLine: number;
  /** Where the text of that line begins. */
  dx: number;
}

interface MeasuredRow {
  label: string;
  lines: string[];
  cells: PlacedCell[] | undefined;
  height: number;
  /** From its top to the middle of its bars. */
  barPx: number;
}

/** The bars of a row stand on one line, whatever texts are above or below them. */
function rowSize(labelLines: number, cells: readonly PlacedCell[]): Pick<MeasuredRow, 'height' | 'barPx'> {
  const withBar = cells.filter(({ bar }) => bar);
  const above = Math.max(0, ...withBar.map(({ barLine }) => barLine));
  const below = Math.max(0, ...withBar.map(({ lines, barLine }) => lines.length - 1 - barLine));
  const lineCount = Math.max(labelLines, above + 1 + below, ...cells.map(({ lines }) => lines.length));
  const height = lineCount * LINE_PX + ROW_GAP_PX;
  // the gap shows which of two bars a warning between them belongs to
  const gapPx = below > 0 ? ROW_GAP_PX : 0;
  return { height: height + gapPx, barPx: (height + (above - below) * LINE_PX) / 2 };
}

const textCell = (text: string, width: number): PlacedCell => ({
  text,
  lines: linesOf(text, width),
  barLine: 0,
  dx: 0,
});

/** The text stands on the line of its bar, or else above. */
function placeText(cell: BarCell, axis: Axis, width: number): PlacedCell {
  const { text, warning = '', bar } = cell;
  const fullText = joinWithCommas(text, warning);
  if (!bar || (axis.isLog && bar.value <= 0)) return textCell(fullText, width);
  for (const lines of [[fullText], [text, ...linesOf(warning, width)]]) {
    const dx = textStart(lines[0] ?? '', bar, axis, width);
    if (dx !== undefined) return { ...cell, lines, barLine: 0, dx };
  }
  const above = linesOf(fullText, width);
  return { ...cell, lines: [...above, ''], barLine: above.length, dx: 0 };
}

/** In the bar, or else beside the error bar. Undefined if neither has room. */
function textStart(text: string, bar: Interval, axis: Axis, width: number): number | undefined {
  const dotPx = axis.isLog ? 2 : 0;
  const from = width * placeOn(axis, bar.low ?? bar.value) - dotPx;
  const to = width * placeOn(axis, bar.high ?? bar.value) + dotPx;
  const needed = textPx(text, FONT_PX) + TEXT_GAP_PX;
  if (from >= needed + 3) return axis.isLog ? from - needed : TEXT_GAP_PX - 1;
  return to + needed <= width + GAP_PX / 2 ? to + TEXT_GAP_PX : undefined;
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
  const placedRows = rows.map((row, i) => ({ ...row, top: titlePx + heightOf(rows.slice(0, i)) }));
  const labels = placedRows.flatMap((row) => {
    const top = textTop(row, row.lines.length);
    return row.cells ? textLines(row.lines, top) : textLines(row.lines, top + 1, { bold: true });
  });
  const panels = columns.map(({ title, axis }, column) => {
    const texts = textLines(boldLinesOf(title, width), 0, { bold: true });
    const bars: PlacedBar[] = [];
    for (const row of placedRows) {
      const cell = row.cells?.[column];
      if (!cell) continue;
      texts.push(...cellTexts(cell, row));
      if (cell.bar)
        bars.push({ ...cell, bar: scaleEstimate(cell.bar), label: row.label, row: row.top + row.barPx });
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

type PlacedRow = MeasuredRow & { top: number };

/** Centres lines on the bars of their row, as far as the row has room. */
function textTop({ top, height, barPx }: PlacedRow, lineCount: number): number {
  const textHeight = lineCount * LINE_PX;
  const centred = barPx - textHeight / 2;
  return top + Math.max(ROW_GAP_PX / 2, Math.min(centred, height - ROW_GAP_PX / 2 - textHeight));
}

function cellTexts({ bar, lines, barLine, dx }: PlacedCell, row: PlacedRow): TextLine[] {
  const top = bar ? row.top + row.barPx - (barLine + 0.5) * LINE_PX : textTop(row, lines.length);
  return textLines(lines, top)
    .map((line, i) => ({ label: row.label, ...line, dx: i === barLine ? dx : 0 }))
    .map((line, i) => (bar && i > barLine ? { ...line, colour: '$muted' } : line))
    .filter(({ text }) => text);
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
