// Finds room for the texts in a row of bars, and so determines the row's height.

import { joinWithCommas } from '../../../format/phrases.js';
import { sumOf } from '../../../results/core/interval.js';
import { boldLinesOf, FONT_PX, GAP_PX, LINE_PX, linesOf } from '../layout/layout.js';
import { type Axis, type Interval, placeOn } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';
import type { BarCell, BarColumn, BarRow } from './types.js';

/** The columns that are drawn side by side, and the widths of the table's parts. */
export interface ColumnLayout {
  columns: readonly (BarColumn & { cellIndex: number })[];
  tablePx: number;
  labelPx: number;
  columnPx: number;
}

export interface RowLayout extends Pick<BarRow, 'label' | 'group'> {
  labelLines: string[];
  /** Undefined for a heading. */
  cells: CellLayout[] | undefined;
  height: number;
  /** The distance from the top of the row to the middle of its bars. */
  barOffset: number;
}

export interface CellLayout extends BarCell {
  /** The text, from top to bottom. The line that has the bar is empty if no text fits there. */
  lines: string[];
  /** The index of the line that has the bar. */
  barLine: number;
  /** Where the text on that line starts, in px from the left. */
  textOffset: number;
  /** Set if that text interrupts the stem of a dot. */
  stemEndPx?: number;
}

export const ROW_GAP_PX = 3;
/** The rows of a group touch, and are only as high as their letters. */
const GROUPED_SAVING_PX = LINE_PX + ROW_GAP_PX - FONT_PX;
const TEXT_GAP_PX = 4;
/** From the start of a bar to a text inside it. */
const TEXT_INSET_PX = 3;
/** Extra room on each side of a dot. */
const DOT_MARGIN_PX = 2;

export function layOutRow(row: BarRow, layout: ColumnLayout): RowLayout {
  const { label, group } = row;
  const cells = layOutCells(row, layout);
  const labelLines =
    group?.labelLines ?? (cells ? linesOf(label, layout.labelPx) : boldLinesOf(label, layout.tablePx));
  const { height, barOffset } = measureRow(labelLines.length, cells ?? []);
  const gapPx = group?.gapPx ?? 0;
  const savedPx = group ? GROUPED_SAVING_PX : 0;
  return {
    label,
    group,
    labelLines,
    cells,
    height: height + gapPx - savedPx,
    barOffset: barOffset - savedPx / 2,
  };
}

export function totalHeight(rows: readonly RowLayout[]): number {
  return sumOf(rows.map(({ height }) => height));
}

function layOutCells({ cells, remark }: BarRow, layout: ColumnLayout): CellLayout[] | undefined {
  if (!cells) return undefined;
  const cellLayouts = layout.columns.map(({ cellIndex, axis }) =>
    layOutCell(cells[cellIndex] ?? { text: '' }, axis, layout.columnPx),
  );
  if (remark) cellLayouts[0] = textOnlyCell(remark, layout.tablePx - layout.labelPx - GAP_PX);
  return cellLayouts;
}

/** Tries to fit text and warning on the bar's line, then moves the warning below, then moves both above. */
function layOutCell(cell: BarCell, axis: Axis, width: number): CellLayout {
  const { text, warning = '', bar } = cell;
  const fullText = joinWithCommas(text, warning);
  if (!bar || (axis.isLog && bar.value <= 0)) return textOnlyCell(fullText, width);

  const fullTextPlace = placeText(fullText, { ...cell, bar }, axis, width);
  if (fullTextPlace) return { ...cell, lines: [fullText], barLine: 0, ...fullTextPlace };

  const textPlace = placeText(text, { ...cell, bar }, axis, width);
  if (textPlace) return { ...cell, lines: [text, ...linesOf(warning, width)], barLine: 0, ...textPlace };

  const linesAbove = linesOf(fullText, width);
  return { ...cell, lines: [...linesAbove, ''], barLine: linesAbove.length, textOffset: 0 };
}

function textOnlyCell(text: string, width: number): CellLayout {
  return { text, lines: linesOf(text, width), barLine: 0, textOffset: 0 };
}

/** Places a text left of the error bar, or else right of it, and off the stem if it can. Returns undefined if there is no room. */
function placeText(
  text: string,
  { bar, reference = bar.value, isDark }: BarCell & { bar: Interval },
  axis: Axis,
  width: number,
): Pick<CellLayout, 'textOffset' | 'stemEndPx'> | undefined {
  const { singles = [] } = bar;
  const marginPx = axis.isLog ? DOT_MARGIN_PX : 0;
  const stemStart = axis.isLog ? reference : bar.value;
  const errorBarStart = width * placeOn(axis, Math.min(bar.low ?? bar.value, ...singles)) - marginPx;
  const marksEnd = width * placeOn(axis, Math.max(bar.high ?? bar.value, stemStart, ...singles)) + marginPx;
  const neededPx = textPx(text, FONT_PX) + TEXT_GAP_PX;

  const leftOffset = axis.isLog ? errorBarStart - neededPx : TEXT_INSET_PX;
  const fitsLeft = (axis.isLog || !isDark) && errorBarStart >= neededPx + TEXT_INSET_PX;
  const isStemLeft = stemStart < bar.value;
  if (fitsLeft && !isStemLeft) return { textOffset: leftOffset };
  if (marksEnd + neededPx <= width + GAP_PX / 2) return { textOffset: marksEnd + TEXT_GAP_PX };
  return fitsLeft ? { textOffset: leftOffset, stemEndPx: leftOffset - TEXT_INSET_PX } : undefined;
}

/** All bars of a row are on the same line, whatever texts are above or below them. */
function measureRow(
  labelLineCount: number,
  cells: readonly CellLayout[],
): Pick<RowLayout, 'height' | 'barOffset'> {
  const barCells = cells.filter(({ bar }) => bar);
  const linesAbove = Math.max(0, ...barCells.map(({ barLine }) => barLine));
  const linesBelow = Math.max(0, ...barCells.map(({ lines, barLine }) => lines.length - 1 - barLine));
  const cellLineCounts = cells.map(({ lines }) => lines.length);
  const lineCount = Math.max(labelLineCount, linesAbove + 1 + linesBelow, ...cellLineCounts);
  const height = lineCount * LINE_PX + ROW_GAP_PX;
  // An extra gap shows that a warning belongs to the bar above it.
  const extraGapPx = linesBelow > 0 ? ROW_GAP_PX : 0;
  return { height: height + extraGapPx, barOffset: (height + (linesAbove - linesBelow) * LINE_PX) / 2 };
}
