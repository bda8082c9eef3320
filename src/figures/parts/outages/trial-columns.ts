// Gives the columns of a trial table their widths. All share one scale, so a column with short bars is narrow.

import { round } from '../../../format/phrases.js';
import { sumOf } from '../../../results/core/interval.js';
import { TooNarrow } from '../../render/render.js';
import { powersOfTen } from '../layout/axis.js';
import { chunks, FONT_PX } from '../layout/layout.js';
import { textPx } from '../layout/wrap.js';

export interface ColumnContent {
  index: number;
  heading: string;
  /** The room for the numbers left of the bars. */
  numberPx: number;
  /** The widest word of the heading and the remarks. */
  wordPx: number;
  maxValue: number;
}

/** Positions are px from the left edge of the table. */
export interface PlacedColumn extends ColumnContent {
  left: number;
  /** Without the gap before the next column. */
  width: number;
  ticks: number[];
  xOf(value: number): number;
}

const COLUMN_GAP_PX = 7;
/** A long bar needs more room after it, or the next number would seem to be its own. */
const BAR_GAP = 0.1;
const TICK_GAP_PX = 7;
const MAX_TICKS = 6;
const MIN_WIDE_PX = 480;
const MIN_BAR_PX = { narrow: 24, wide: 36 };

export const tickLabel = (value: number): string =>
  value.toLocaleString('en-US', { maximumSignificantDigits: 6 });

/** Returns the columns in blocks, each of which fits between `left` and `right`. */
export function placeColumns(
  columns: readonly ColumnContent[],
  left: number,
  right: number,
): PlacedColumn[][] {
  const roomPx = right - left;
  const blocks = splitIntoBlocks(columns, roomPx, right < MIN_WIDE_PX ? MIN_BAR_PX.narrow : MIN_BAR_PX.wide);
  const step = tickStep(blocks, roomPx);
  const pxPerUnit = largestScale(blocks, roomPx, step);
  return blocks.map((block) => {
    const neededPx = (column: ColumnContent) => columnPx(column, pxPerUnit * Math.max(step, column.maxValue));
    const sparePx = (roomPx - sumOf(block.map(neededPx))) / block.length;
    return block.map((column, i) => {
      const start = left + sumOf(block.slice(0, i).map(neededPx)) + i * sparePx;
      const maxValue = Math.max(step, round(column.maxValue));
      return {
        ...column,
        maxValue,
        left: start,
        width: neededPx(column) + sparePx - COLUMN_GAP_PX,
        ticks: Array.from({ length: Math.floor(round(maxValue / step)) + 1 }, (_, tick) => tick * step),
        xOf: (value) => round(start + column.numberPx + value * pxPerUnit, 5),
      };
    });
  });
}

function columnPx({ numberPx, wordPx }: ColumnContent, barPx: number): number {
  return Math.max(wordPx, numberPx + (1 + BAR_GAP) * barPx) + COLUMN_GAP_PX;
}

function splitIntoBlocks(
  columns: readonly ColumnContent[],
  roomPx: number,
  minBarPx: number,
): ColumnContent[][] {
  const fits = (block: ColumnContent[]) => sumOf(block.map((column) => columnPx(column, minBarPx))) <= roomPx;
  for (let count = columns.length; count > 0; count--) {
    const blocks = chunks(columns, count);
    if (blocks.every(fits)) return blocks;
  }
  throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
}

/** The smallest round step whose labels have room. */
function tickStep(blocks: readonly ColumnContent[][], roomPx: number): number {
  const maxValue = Math.max(...blocks.flat().map((column) => column.maxValue)) || 1;
  const hasRoom = (step: number) => {
    const labelPx = Math.max(
      ...[step, step * Math.floor(maxValue / step)].map((value) => textPx(tickLabel(value), FONT_PX)),
    );
    return step * largestScale(blocks, roomPx, step) >= labelPx + TICK_GAP_PX;
  };
  const steps = powersOfTen([maxValue / 100, maxValue])
    .flatMap((power) => [power, 2 * power, 5 * power])
    .filter((step) => step > maxValue / MAX_TICKS && step <= round(maxValue));
  return steps.find(hasRoom) ?? Math.max(...steps);
}

/** Finds the px per unit by bisection. Every axis reaches at least to `step`. */
function largestScale(blocks: readonly ColumnContent[][], roomPx: number, step: number): number {
  let low = 0;
  let high = roomPx / step;
  for (let i = 0; i < 20; i++) {
    const middle = (low + high) / 2;
    const neededPx = (column: ColumnContent) => columnPx(column, middle * Math.max(step, column.maxValue));
    if (blocks.every((block) => sumOf(block.map(neededPx)) <= roomPx)) low = middle;
    else high = middle;
  }
  return low;
}
