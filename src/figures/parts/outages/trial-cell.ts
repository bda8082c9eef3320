// A cell of a trial table: a number, its bar, a point for each trial, and remarks.

import { maxOf } from '../../../common/extremes.js';
import { round } from '../../../format/phrases.js';
import { sumOf } from '../../../results/core/interval.js';
import { boldLinesOf, FONT_PX, LINE_PX, linesOf, type TextLine, textLines } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import type { Position } from '../layout/panel.js';
import { textPx } from '../layout/wrap.js';
import type { PlacedColumn } from './trial-columns.js';

export interface TrialCell {
  /** The number left of the bar. Empty in a cell that has only remarks. */
  text: string;
  /** The parts of the bar, from the left. */
  segments: readonly { length: number; series: LegendEntry }[];
  /** The ends of the error bar. */
  interval?: readonly [low: number, high: number];
  trials: readonly number[];
  /** The trials that ended before recovery. */
  lowerBounds: readonly number[];
  remarks: readonly Remark[];
  /** Extra room for the points, both above and below the bar. */
  paddingPx?: number;
}

export interface Remark {
  text: string;
  isAlarming?: boolean;
}

export interface Shape {
  type: 'rule' | 'rect' | 'point';
  /** Shapes with equal styles share a layer. */
  style: object;
  position: Position;
}

export interface Drawn {
  shapes: Shape[];
  texts: TextLine[];
}

export const TRIAL: LegendEntry = { label: 'Trial', style: { shape: 'circle', color: '$ink', size: 5 } };
export const NOT_RECOVERED: LegendEntry = {
  label: 'Not recovered (not in mean)',
  style: { shape: 'triangle-right', color: '$ink', size: 34 },
};

const ERROR_BAR = { color: '$ink' };
const HALF_LINE_PX = 0.35;
/** More points than this would merge into a slanted line if they were spread in the order of their values. */
const MAX_ORDERED_TRIALS = 30;
const FAINT_TRIAL: LegendEntry = { ...TRIAL, style: { ...TRIAL.style, size: 3, opacity: 0.35 } };
const GOLDEN_RATIO = 1.618034;

export const NUMBER_GAP_PX = 4;
const REMARK_GAP_PX = 6;
/** How far a remark may reach into the gap before the next column. */
const OVERHANG_PX = 4;
const BAR_PX = 11;
/** A smaller part of a bar needs no entry in the legend. */
const MIN_VISIBLE_FRACTION = 0.01;
/** Trials are spread over this height, so that equal ones do not hide each other. */
const SPREAD_PX = 9;
const MAX_SPREAD_PX = 26;
const PX_PER_TRIAL = 2.6;

export function barSeries(label: string, color: string, stroke = '$paper'): LegendEntry {
  return { label, style: { shape: 'square', size: 80, color, stroke, strokeWidth: 0.5 } };
}

export function remarkCell(text: string): TrialCell {
  return { text: '', segments: [], trials: [], lowerBounds: [], remarks: text ? [{ text }] : [] };
}

export function withRoomForTrials(cell: TrialCell): TrialCell {
  const spreadPx = Math.min(MAX_SPREAD_PX, PX_PER_TRIAL * cell.trials.length);
  return { ...cell, paddingPx: Math.max(0, spreadPx - SPREAD_PX) / 2 };
}

export function maxValueOf({ segments, trials, lowerBounds, interval }: TrialCell): number {
  return maxOf([sumOf(segments.map(({ length }) => length)), ...trials, ...lowerBounds, interval?.[1] ?? 0]);
}

/** The legend entries of the bars and points that these cells have. */
export function seriesIn(cells: readonly TrialCell[], bars: readonly LegendEntry[]): LegendEntry[] {
  const segments = cells.flatMap((cell) =>
    cell.segments.filter(({ length }) => length > MIN_VISIBLE_FRACTION * maxValueOf(cell)),
  );
  return [
    ...bars.filter((bar) => segments.some(({ series }) => series === bar)),
    ...(cells.some(({ trials }) => trials.length > 0) ? [TRIAL] : []),
    ...(cells.some(({ lowerBounds }) => lowerBounds.length > 0) ? [NOT_RECOVERED] : []),
  ];
}

export function drawCell(cell: TrialCell, column: PlacedColumn, top: number): Drawn {
  const middle = top + LINE_PX / 2;
  const number: TextLine = { text: cell.text, dx: column.xOf(0) - NUMBER_GAP_PX, dy: middle, align: 'right' };
  return {
    shapes: [
      ...drawBar(cell, column, middle),
      ...drawTrials(cell, column, middle),
      ...drawInterval(cell, column, middle),
    ],
    texts: [...(cell.text ? [number] : []), ...drawRemarks(cell, column, top)],
  };
}

function drawBar({ segments }: TrialCell, { xOf }: PlacedColumn, middle: number): Shape[] {
  return segments.flatMap(({ length, series }, i): Shape[] => {
    const start = sumOf(segments.slice(0, i).map((segment) => segment.length));
    const position = {
      x: xOf(start),
      x2: xOf(start + length),
      y: middle - BAR_PX / 2,
      y2: middle + BAR_PX / 2,
    };
    return length > 0 ? [{ type: 'rect', style: series.style, position }] : [];
  });
}

/** Its lines are rectangles, which lie above the bar. Its caps reach beyond the points. */
function drawInterval(
  { interval, paddingPx = 0 }: TrialCell,
  { xOf }: PlacedColumn,
  middle: number,
): Shape[] {
  if (!interval) return [];
  const box = (from: number, to: number, halfHeight: number): Shape => ({
    type: 'rect',
    style: ERROR_BAR,
    position: {
      x: xOf(from) - HALF_LINE_PX,
      x2: xOf(to) + HALF_LINE_PX,
      y: middle - halfHeight,
      y2: middle + halfHeight,
    },
  });
  return [box(...interval, HALF_LINE_PX), ...interval.map((end) => box(end, end, LINE_PX / 2 + paddingPx))];
}

function drawTrials(
  { trials, lowerBounds, paddingPx = 0 }: TrialCell,
  { xOf }: PlacedColumn,
  middle: number,
): Shape[] {
  const spreadPx = SPREAD_PX + 2 * paddingPx;
  const point = ({ style }: LegendEntry, value: number, y: number): Shape => ({
    type: 'point',
    style,
    position: { x: xOf(value), y: round(y, 4) },
  });
  return [
    ...overlappingGroups(trials, xOf).flatMap((group) => {
      if (group.length > MAX_ORDERED_TRIALS)
        return group.map((value, i) =>
          point(FAINT_TRIAL, value, middle + (spreadPx - PX_PER_TRIAL) * (((i * GOLDEN_RATIO) % 1) - 0.5)),
        );
      const stepPx = Math.min(PX_PER_TRIAL, spreadPx / group.length);
      return group.map((value, i) => point(TRIAL, value, middle + stepPx * (i - (group.length - 1) / 2)));
    }),
    ...lowerBounds.map((value) => point(NOT_RECOVERED, value, middle)),
  ];
}

function overlappingGroups(values: readonly number[], xOf: PlacedColumn['xOf']): number[][] {
  const groups: number[][] = [];
  let previousX = -Infinity;
  for (const value of values.toSorted((a, b) => a - b)) {
    if (xOf(value) - previousX > PX_PER_TRIAL) groups.push([]);
    groups.at(-1)?.push(value);
    previousX = xOf(value);
  }
  return groups;
}

/** The first remark stands beside the marks if it fits there. The others stand below. */
function drawRemarks(cell: TrialCell, column: PlacedColumn, top: number): TextLine[] {
  const besideX = column.xOf(maxValueOf(cell)) + REMARK_GAP_PX;
  const texts: TextLine[] = [];
  let lineTop = cell.text ? top + LINE_PX + (cell.paddingPx ?? 0) : top;
  for (const [i, { text, isAlarming }] of cell.remarks.entries()) {
    const style = isAlarming ? { bold: true, colour: '$fail' } : { colour: '$muted' };
    const fitsBeside = besideX + textPx(text, FONT_PX) <= column.left + column.width;
    if (i === 0 && cell.text && fitsBeside) {
      texts.push(...textLines([text], top, { ...style, dx: besideX }));
      continue;
    }
    const maxPx = column.width + OVERHANG_PX;
    const lines = isAlarming ? boldLinesOf(text, maxPx) : linesOf(text, maxPx);
    texts.push(...textLines(lines, lineTop, { ...style, dx: column.left }));
    lineTop += lines.length * LINE_PX;
  }
  return texts;
}
