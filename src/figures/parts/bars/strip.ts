// Stacks rows of bars into a strip: one panel for the labels, and one for each column.

import {
  boldLinesOf,
  LINE_PX,
  linesOf,
  type Strip,
  type TextLine,
  textLayer,
  textLines,
  textPanel,
} from '../layout/layout.js';
import { barLayers, type PlacedBar } from './marks.js';
import { type CellLayout, type ColumnLayout, ROW_GAP_PX, type RowLayout, totalHeight } from './row-layout.js';
import type { BarColumn } from './types.js';

interface PlacedRow extends RowLayout {
  /** In px from the top of the strip. */
  top: number;
}

/** The height of an axis without its title, in lines of text. */
const TICK_LINES = 1.5;

export function drawStrip(rows: readonly RowLayout[], { columns, labelPx, columnPx }: ColumnLayout): Strip {
  const titleLineCount = Math.max(...columns.map(({ title }) => boldLinesOf(title, columnPx).length));
  const titlePx = titleLineCount * LINE_PX;
  const placedRows = rows.map((row, index) => ({ ...row, top: titlePx + totalHeight(rows.slice(0, index)) }));
  const height = titlePx + totalHeight(rows) + 1;

  const labelPanel = textPanel(placedRows.flatMap(labelTexts), labelPx, height);
  const columnPanels = columns.map((column, index) =>
    columnPanel(column, index, placedRows, columnPx, height),
  );

  const axisTitleLineCount = Math.max(
    ...columns.map(({ axis }) => linesOf(axis.title ?? '', columnPx).length),
  );
  const axisPx = (TICK_LINES + axisTitleLineCount) * LINE_PX;
  return { panels: [labelPanel, ...columnPanels], height: height + axisPx };
}

function labelTexts(row: PlacedRow): TextLine[] {
  const top = centredTextTop(row, row.labelLines.length);
  if (row.cells) return textLines(row.labelLines, top);
  return textLines(row.labelLines, top + 1, { bold: true });
}

function columnPanel(
  { title, axis }: BarColumn,
  columnIndex: number,
  rows: readonly PlacedRow[],
  width: number,
  height: number,
): object {
  const texts = textLines(boldLinesOf(title, width), 0, { bold: true });
  const bars: PlacedBar[] = [];
  for (const row of rows) {
    const cell = row.cells?.[columnIndex];
    if (!cell) continue;
    texts.push(...cellTexts(cell, row));
    if (cell.bar) bars.push({ ...cell, bar: cell.bar, label: row.label, middle: row.top + row.barOffset });
  }
  const layer = [...barLayers(bars, axis, width, height), textLayer(texts)];
  return { description: title, width, height, layer };
}

function cellTexts({ bar, lines, barLine, textOffset }: CellLayout, row: PlacedRow): TextLine[] {
  const top = bar ? row.top + row.barOffset - (barLine + 0.5) * LINE_PX : centredTextTop(row, lines.length);
  const texts = textLines(lines, top).map((line, index) => {
    const placed = { label: row.label, ...line, dx: index === barLine ? textOffset : 0 };
    const isBelowBar = bar && index > barLine;
    return isBelowBar ? { ...placed, colour: '$muted' } : placed;
  });
  return texts.filter(({ text }) => text);
}

/** Centres lines of text on the bars of their row, but keeps them inside the row. */
function centredTextTop(row: PlacedRow, lineCount: number): number {
  const textHeight = lineCount * LINE_PX;
  const centredOffset = row.barOffset - textHeight / 2;
  if (row.group) return row.top + Math.max(centredOffset, -1);
  const minOffset = ROW_GAP_PX / 2;
  const maxOffset = row.height - ROW_GAP_PX / 2 - textHeight;
  return row.top + Math.max(minOffset, Math.min(centredOffset, maxOffset));
}
