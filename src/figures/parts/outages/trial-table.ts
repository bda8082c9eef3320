// A table of bars with a point for each trial. Each block of columns is one panel in px, which needs only a few layers.

import { groupBy } from '../../../common/group.js';
import { NOT_MEASURED } from '../../../format/measures.js';
import {
  boldLinesOf,
  FONT_PX,
  LINE_PX,
  linesOf,
  type Strip,
  type TextLine,
  textLines,
} from '../layout/layout.js';
import { dots, type Marks, marks, type Position, panel, pixelAxis } from '../layout/panel.js';
import { textPx, wordsOf } from '../layout/wrap.js';
import { type Drawn, drawCell, maxValueOf, NUMBER_GAP_PX, type Shape, type TrialCell } from './trial-cell.js';
import { type ColumnContent, type PlacedColumn, placeColumns, tickLabel } from './trial-columns.js';

export interface TrialRow {
  label: string;
  /** Grey lines below the label, where the row first appears. */
  details: readonly string[];
  /** A line separates rows of different groups. */
  group: string;
  /** One for each heading. */
  cells: readonly TrialCell[];
}

export interface TrialTable {
  headings: readonly string[];
  rows: readonly TrialRow[];
  /** Empty for a table without bars, which has no axes. */
  axisTitle: string;
  /** Whether each group has its name as a heading. */
  namesGroups?: boolean;
}

interface Block {
  namesGroups?: boolean;
  columns: readonly PlacedColumn[];
  axisTitle: string;
  labelPx: number;
  width: number;
}

const MAX_LABEL_PX = 150;
/** A wider word is broken. */
const MAX_WORD_PX = 90;
/** Semibold letters are wider. */
const BOLD_FONT_PX = 1.07 * FONT_PX;
const LABEL_GAP_PX = 6;
const ROW_PADDING_PX = 1;
const TICK_PX = 3;
/** A longer table continues with new headings, so that it can be split into pages. */
const MAX_STRIP_PX = 640;
const SEPARATOR = { color: '$grid' };
const AXIS = { color: '$line' };

/** Columns that have no room continue below, with the rows that have runs in them. Tables with the same `labelPx` line up. */
export function trialTable(table: TrialTable, width: number, labelPx = trialLabelPx(table, width)): Strip[] {
  const { headings, rows, axisTitle, namesGroups } = table;
  const contents = headings.map((heading, index) => columnContent(heading, index, rows));
  const blocks = placeColumns(contents, labelPx + LABEL_GAP_PX, width);
  return blocks.flatMap((columns, i) => {
    const earlierColumns = blocks.slice(0, i).flat();
    const blockRows = rows
      .filter((row) => appearsIn(row, columns))
      .map((row) => (appearsIn(row, earlierColumns) ? { ...row, details: [] } : row));
    return drawBlock(blockRows, { columns, axisTitle, labelPx, width, namesGroups });
  });
}

export function trialLabelPx({ headings, rows }: TrialTable, width: number): number {
  const maxPx = Math.min(MAX_LABEL_PX, (headings.length > 2 ? 0.375 : 0.42) * width);
  const lines = rows
    .flatMap(({ label, details }) => [label, ...details])
    .flatMap((text) => linesOf(text, maxPx));
  return Math.ceil(widestPx(lines, FONT_PX));
}

function widestPx(texts: readonly string[], fontPx: number): number {
  return Math.max(0, ...texts.map((text) => textPx(text, fontPx)));
}

function columnContent(heading: string, index: number, rows: readonly TrialRow[]): ColumnContent {
  const cells = rows.flatMap((row) => row.cells[index] ?? []);
  const numbers = cells.map(({ text }) => text);
  const remarks = cells.flatMap((cell) => cell.remarks.map(({ text }) => text));
  const words = [heading, ...remarks].flatMap((text) => wordsOf(text));
  return {
    index,
    heading,
    numberPx: widestPx(numbers, FONT_PX) + NUMBER_GAP_PX,
    wordPx: Math.min(MAX_WORD_PX, widestPx(words, BOLD_FONT_PX)),
    maxValue: Math.max(0, ...cells.map(maxValueOf)),
  };
}

function appearsIn({ cells }: TrialRow, columns: readonly PlacedColumn[]): boolean {
  const inBlock = columns.flatMap(({ index }) => cells[index] ?? []);
  return inBlock.some((cell) => cell.text || cell.remarks.some(({ text }) => text !== NOT_MEASURED));
}

function drawBlock(rows: readonly TrialRow[], block: Block): Strip[] {
  const headings = drawHeadings(block);
  const parts = [headings];
  let top = bottomOf(headings) + ROW_PADDING_PX;
  for (const [i, row] of rows.entries()) {
    const startsGroup = row.group !== rows[i - 1]?.group;
    const title = startsGroup && block.namesGroups ? boldLinesOf(row.group, block.width) : [];
    const paddingPx = Math.max(0, ...row.cells.map((cell) => cell.paddingPx ?? 0));
    const rowTop = top + ROW_PADDING_PX + title.length * LINE_PX + paddingPx;
    const drawn = drawRow(row, block, rowTop);
    drawn.texts.unshift(...textLines(title, top + ROW_PADDING_PX, { bold: true }));
    if (i > 0 && bottomOf(drawn) > MAX_STRIP_PX)
      return [stripOf([...parts, drawAxes(block, top)], block.width), ...drawBlock(rows.slice(i), block)];
    if (startsGroup) drawn.shapes.push(rule(SEPARATOR, { x: 0, x2: block.width, y: top, y2: top }));
    parts.push(drawn);
    top = Math.max(bottomOf(drawn), rowTop + LINE_PX + paddingPx) + ROW_PADDING_PX;
  }
  return [stripOf([...parts, drawAxes(block, top)], block.width)];
}

const rule = (style: object, position: Position): Shape => ({ type: 'rule', style, position });

function bottomOf({ texts }: Drawn): number {
  return Math.max(0, ...texts.map(({ dy = 0 }) => dy + LINE_PX / 2));
}

function drawHeadings({ columns }: Block): Drawn {
  const headings = columns.map(({ heading, left, width }) => ({ left, lines: boldLinesOf(heading, width) }));
  const lineCount = Math.max(...headings.map(({ lines }) => lines.length));
  const texts = headings.flatMap(({ left, lines }) =>
    textLines(lines, (lineCount - lines.length) * LINE_PX, { dx: left, bold: true }),
  );
  return { shapes: [], texts };
}

function drawRow(row: TrialRow, { columns, labelPx }: Block, top: number): Drawn {
  const labelLines = linesOf(row.label, labelPx);
  const detailLines = row.details.flatMap((detail) => linesOf(detail, labelPx));
  const cells = columns.flatMap((column) => {
    const cell = row.cells[column.index];
    return cell ? drawCell(cell, column, top) : [];
  });
  return {
    shapes: cells.flatMap(({ shapes }) => shapes),
    texts: [
      ...textLines(labelLines, top),
      ...textLines(detailLines, top + labelLines.length * LINE_PX, { colour: '$muted' }),
      ...cells.flatMap(({ texts }) => texts),
    ],
  };
}

function drawAxes(block: Block, top: number): Drawn {
  if (!block.axisTitle) return { shapes: [], texts: [] };
  const y = top + ROW_PADDING_PX;
  const labelTop = y + TICK_PX + 1;
  const shapes = block.columns.flatMap(({ xOf, maxValue, ticks }) => [
    rule(AXIS, { x: xOf(0), x2: xOf(maxValue), y, y2: y }),
    ...ticks.map(xOf).map((x) => rule(AXIS, { x, x2: x, y, y2: y + TICK_PX })),
  ]);
  const labels = block.columns.flatMap(({ xOf, ticks }) =>
    ticks.flatMap((tick) => textLines([tickLabel(tick)], labelTop, { dx: xOf(tick), align: 'center' })),
  );
  return { shapes, texts: [...labels, ...drawAxisTitle(block, labelTop)] };
}

/** A short title stands left of the tick labels, and a long one below them. */
function drawAxisTitle({ axisTitle, labelPx, width }: Block, top: number): TextLine[] {
  const titlePx = textPx(axisTitle, FONT_PX);
  if (titlePx <= labelPx) return textLines([axisTitle], top, { dx: labelPx, align: 'right' });
  const middle = width - Math.min(width, Math.max(titlePx, width - labelPx)) / 2;
  return textLines(linesOf(axisTitle, width), top + LINE_PX + 1, { dx: middle, align: 'center' });
}

function stripOf(parts: readonly Drawn[], width: number): Strip {
  const height = Math.ceil(Math.max(...parts.map(bottomOf)));
  const shapes = parts.flatMap((part) => part.shapes);
  const layers = (['rule', 'rect', 'point'] as const).flatMap((type) => layersOf(shapes, type));
  const texts = parts.flatMap((part) => part.texts);
  return panel({ x: pixelAxis(0, width), y: pixelAxis(height, 0), width, height, layers, texts });
}

function layersOf(shapes: readonly Shape[], type: Shape['type']): Marks[] {
  const ofType = shapes.filter((shape) => shape.type === type);
  return [...groupBy(ofType, ({ style }) => JSON.stringify(style)).values()].map((ofStyle) => {
    const style = ofStyle[0]?.style;
    const positions = ofStyle.map(({ position }) => position);
    if (type === 'point') return dots(positions, style);
    // the shape and size are those of the symbol in the legend
    const { shape: _shape, size: _size, ...paint }: Record<string, unknown> = { ...style };
    return marks(type, positions, paint);
  });
}
