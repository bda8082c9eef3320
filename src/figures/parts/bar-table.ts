import { TooNarrow } from '../render/render.js';
import { type ColumnLayout, layOutRow, type RowLayout, totalHeight } from './bars/row-layout.js';
import { drawStrip } from './bars/strip.js';
import type { BarColumn, BarRow } from './bars/types.js';
import { chunks, FONT_PX, GAP_PX, linesOf, type Strip } from './layout/layout.js';
import { textPx } from './layout/wrap.js';

const MIN_COLUMN_PX = 74;
const MIN_LABEL_PX = 20;
const MAX_LABEL_PX = 170;
/** The largest fraction of a table's width that its labels may take. */
const MAX_LABEL_FRACTION = 0.43;
/** A taller table continues in a new strip with its own axis, so that it can be split into pages. */
const MAX_STRIP_PX = 580;

/** Columns that do not fit side by side continue below. Tables with the same `labelPx` line up. */
export function barTable(
  columns: readonly BarColumn[],
  rows: readonly BarRow[],
  width: number,
  labelPx = labelWidth(rows, width),
): Strip[] {
  const strips: Strip[] = [];
  for (const layout of wrapColumns(columns, width, labelPx)) {
    const rowLayouts = rows.map((row) => layOutRow(row, layout));
    for (const stripRows of splitByHeight(rowLayouts)) strips.push(drawStrip(stripRows, layout));
  }
  return strips;
}

/** Returns the width that the wrapped labels need. Headings do not count, because they span the table. */
export function labelWidth(rows: readonly BarRow[], width: number): number {
  const maxPx = Math.min(MAX_LABEL_PX, MAX_LABEL_FRACTION * width);
  const lines = rows.flatMap((row) => (isHeading(row) ? [] : linesOf(row.label, maxPx)));
  const lineWidths = lines.map((line) => textPx(line, FONT_PX));
  return Math.ceil(Math.max(MIN_LABEL_PX, ...lineWidths));
}

export function columnsThatFit(tablePx: number, labelPx: number): number {
  return Math.floor((tablePx - labelPx) / (MIN_COLUMN_PX + GAP_PX));
}

/** Divides the columns into groups that fit side by side. All columns get the same width. */
function wrapColumns(columns: readonly BarColumn[], tablePx: number, labelPx: number): ColumnLayout[] {
  const availablePx = tablePx - labelPx;
  if (availablePx < MIN_COLUMN_PX)
    throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');

  const numbered = columns.map((column, cellIndex) => ({ ...column, cellIndex }));
  const groups = chunks(numbered, columnsThatFit(tablePx, labelPx));
  const columnsPerGroup = groups[0]?.length ?? 1;
  const columnPx = Math.floor(availablePx / columnsPerGroup) - GAP_PX;
  return groups.map((group) => ({ columns: group, tablePx, labelPx, columnPx }));
}

/** Never splits right after a heading, or within a group. A strip that starts within a section repeats the section's heading. */
function splitByHeight(rows: RowLayout[]): RowLayout[][] {
  const fitting = rows.filter((_, index) => totalHeight(rows.slice(0, index + 1)) <= MAX_STRIP_PX);
  const splitIndex = fitting.findLastIndex((row) => !isHeading(row) && row.group?.gapPx !== 0) + 1;
  if (fitting.length === rows.length || splitIndex < 2) return [rows];

  const remaining = rows.slice(splitIndex);
  const [nextRow] = remaining;
  const lastHeading = fitting.findLast(isHeading);
  if (lastHeading && nextRow && !isHeading(nextRow)) remaining.unshift(lastHeading);
  return [rows.slice(0, splitIndex), ...splitByHeight(remaining)];
}

function isHeading(row: BarRow): boolean {
  return !row.cells;
}
