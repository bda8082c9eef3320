import { cellsOf, isCell, type Matrix, type MatrixRow } from '../../answers/matrix/matrix.js';
import { systemText } from '../../answers/matrix/words.js';
import { MIN_FONT_PX } from '../render/theme.js';
import { textPx, wordsOf, wrapLabel, wrapPx } from './wrap.js';

/** Sizes of fonts and of other parts, in px. The wide ones can still be read if a page's width is shrunk to that of a phone. */
const NARROW = { mean: 10, name: MIN_FONT_PX, small: MIN_FONT_PX, area: 13, gap: 6, maxLabel: 90 };
const WIDE = { mean: 12.5, name: 10.5, small: MIN_FONT_PX, area: 12, gap: 8, maxLabel: 128 };
const MIN_WIDE_PX = 560;
/** The padding of the theme, on both sides together. */
const PADDING_PX = 8;
/** A block of unusual faults is only added if all blocks together have at most this many rows. */
const MAX_ROWS = 12;
/** The height of the curves in a matrix of no more rows than that. */
const TALL_AREA_PX = 18;

export type Sizes = typeof NARROW;

/** Some columns of the matrix, with the rows that have a cell in them. */
export type Block = Pick<Matrix, 'rows' | 'columns'>;

export interface Layout {
  sizes: Sizes;
  /** They stand below each other. */
  blocks: Block[];
  /** The widths of the rows' labels, of a cell, and of the whole. */
  labelPx: number;
  cellPx: number;
  widthPx: number;
}

/** Returns the lines of a row's label. Of a client that is a long list of packages, only the first is named. */
export function labelLines(row: MatrixRow, { name, small, maxLabel }: Sizes) {
  if (row.specialFault) return { name: [], small: wrapPx(row.specialFault, small, 0.65 * maxLabel) };
  const system = systemText(row);
  const halves =
    textPx(system, name) > maxLabel ? wrapLabel(system, system.length - 1).split('\n') : [system];
  const [first, ...others] = row.client.split(', ');
  const isList = others.length > 0 && / \d/.test(first!) && textPx(row.client, small) > maxLabel;
  return {
    name: halves.flatMap((half) => wrapPx(half, name, maxLabel)),
    small: wrapPx(isList ? `${first} …` : row.client, small, maxLabel).filter(Boolean),
  };
}

/** Puts as many columns side by side as their texts allow. The usual faults and the worst of the others are always drawn. */
export function layOut(matrix: Matrix, fullWidthPx: number): Layout {
  const sizes = fullWidthPx >= MIN_WIDE_PX ? WIDE : NARROW;
  const widthPx = fullWidthPx - PADDING_PX;
  const labelPx = Math.max(
    ...matrix.rows.flatMap((row) => {
      const { name, small } = labelLines(row, sizes);
      return [
        ...name.map((line) => textPx(line, sizes.name)),
        ...small.map((line) => textPx(line, sizes.small)),
      ];
    }),
    0,
  );
  const neededPx = Math.max(
    ...cellsOf(matrix).map(
      ({ words }) => textPx(words.mean, sizes.mean) + textPx(` ${words.range}`, sizes.small),
    ),
    ...matrix.columns.flatMap(({ heading }) => wordsOf(heading).map((word) => textPx(word, sizes.name))),
  );
  // a text may reach half-way into the gap before the next column
  const fitting = Math.max(1, Math.floor((widthPx - labelPx) / (neededPx + sizes.gap / 2)));
  const usual = matrix.columns.filter(({ isUsual }) => isUsual).length;
  const blocks: Block[] = [];
  for (let from = 0, rows = 0; from < matrix.columns.length; ) {
    const left = matrix.columns.length - from;
    const even = Math.ceil(left / Math.ceil(left / fitting));
    // the usual faults stay together if they can
    const to = from + (from === 0 && usual <= fitting ? Math.max(even, usual) : even);
    const block = blockOf(matrix, from, to);
    rows += block.rows.length;
    if (rows > MAX_ROWS && from > usual) break;
    blocks.push(block);
    from = to;
  }
  const cellPx = (widthPx - labelPx) / Math.max(...blocks.map(({ columns }) => columns.length)) - sizes.gap;
  const hasRoom = blocks.flatMap(({ rows }) => rows).length <= MAX_ROWS;
  return { sizes: hasRoom ? { ...sizes, area: TALL_AREA_PX } : sizes, blocks, labelPx, cellPx, widthPx };
}

function blockOf({ rows, columns }: Matrix, from: number, to: number): Block {
  return {
    columns: columns.slice(from, to),
    rows: rows
      .map((row) => ({ ...row, cells: row.cells.slice(from, to) }))
      .filter(({ cells }) => cells.some(isCell)),
  };
}
