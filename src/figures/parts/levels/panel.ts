// The marks of curves against the levels of a number.

import { groupBy } from '../../../common/group.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import type { TextLine } from '../layout/layout.js';
import { dots, fromData, type Marks, marks } from '../layout/panel.js';
import { placeLabels } from '../layout/point-labels.js';
import { type Axis, clamp, type Interval, placeOn, valueAt } from '../layout/ticks.js';
import type { CurveStyle } from '../styles.js';
import type { LevelAxis } from './axis.js';
import { WARNINGS, type Warning } from './warnings.js';

export interface LevelPoint {
  /** The name of its curve. */
  label: string;
  /** The target of its fault, which chooses the colour. */
  role?: string;
  systemNumber: number;
  level: number;
  /** Null interrupts the curve. */
  y: Interval | null;
  /** The value, as a label. */
  text?: string;
  /** Its failed requests are reported below the panels, because a label among close points would blame another. */
  summary?: ConfigurationSummary;
  warnings: readonly Warning[];
}

export type SeriesStyle = CurveStyle & { label: string };

export interface LevelFrame {
  x: LevelAxis;
  y: Axis;
  width: number;
  height: number;
  /** The value without a fault. */
  reference?: number;
}

/** The height of a line of warnings. Each curve that has any gets one, above the panel. */
export const LANE_PX = 8;
export const WARNING_SIZE = 26;
const RING_SIZE = 110;
/** Caps are wider than a marker, so that a narrow interval stays visible. */
const CAP_PX = 4.5;
const RING_RADIUS_PX = 6;
const MIN_PX_PER_LABEL = 30;

/** One layer has all lines, and one all markers, because each layer takes time to compile. */
export function levelMarks(
  points: readonly LevelPoint[],
  styles: readonly SeriesStyle[],
  frame: LevelFrame,
): Marks[] {
  const byLabel = groupBy(
    points.toSorted((a, b) => a.level - b.level),
    ({ label }) => label,
  );
  const lanes = lanesOf(points);
  // the first curve is drawn last, so that it lies on top
  const curves = styles.toReversed().map((style) => ({ style, own: byLabel.get(style.label) ?? [] }));
  const lines = curves.flatMap(({ style, own }) => curveLines(own, style.colour, frame));
  const markers = curves.flatMap(({ style, own }) =>
    own.flatMap((point) => [
      ...valueMarkers(point, style, frame),
      ...warningMarkers(point, style, lanes.indexOf(style.label), frame),
    ]),
  );
  return [
    marks('rule', [...guides(frame), ...lines], fromData('stroke', 'strokeWidth', 'strokeDash')),
    dots(markers, { strokeWidth: 0.9, ...fromData('fill', 'stroke', 'shape', 'size') }),
  ];
}

/** Labels the points of a single curve. Among several curves or many levels, labels would be ambiguous. */
export function valueLabels(points: readonly LevelPoint[], frame: LevelFrame): TextLine[] {
  const { width, height } = frame;
  if (new Set(points.map(({ label }) => label)).size > 1 || points.length * MIN_PX_PER_LABEL > width)
    return [];
  const at = (x: number, y: number) => [x, height * (1 - placeOn(frame.y, y))] as const;
  const sorted = points.toSorted((a, b) => a.level - b.level);
  const anchors = sorted.flatMap(({ level, y, text = '' }) =>
    y ? { text, position: at(frame.x.positionOf(level), y.value) } : [],
  );
  const positions = anchors.map(({ position }) => position);
  const drawn = [...guides(frame), ...curveLines(sorted, '', frame)].map(({ x, y, x2, y2 }) => ({
    from: at(x, y),
    to: at(x2, y2),
  }));
  const rings = positions.flatMap(([x, y]) => [
    { from: [x - RING_RADIUS_PX, y], to: [x + RING_RADIUS_PX, y] } as const,
    { from: [x, y - RING_RADIUS_PX], to: [x, y + RING_RADIUS_PX] } as const,
  ]);
  const lines = [...drawn, ...rings].map((line) => ({ ...line, cost: 300 }));
  const offsets = placeLabels(
    anchors.map(({ text }) => text),
    [{ width, height, points: positions, lines }],
  );
  return anchors.flatMap(({ text, position: [x, y] }, i): TextLine | [] => {
    const offset = offsets[i];
    return offset
      ? { text, dx: Math.round(x + offset[0]), dy: Math.round(y + offset[1]), align: 'center' }
      : [];
  });
}

/** Gives a point that cannot be drawn a warning in its place. */
export function fitToAxis(point: LevelPoint, axis: Axis): LevelPoint {
  const { y, warnings } = point;
  if (!y) return warnings.length > 0 ? point : { ...point, warnings: ['missing'] };
  return clamp(axis, y.value) === y.value ? point : { ...point, y: null, warnings: [...warnings, 'outside'] };
}

/** The labels of the curves that have warnings above the panel. */
export function lanesOf(points: readonly LevelPoint[]): string[] {
  return [...new Set(points.filter((point) => warningsAbove(point).length > 0).map(({ label }) => label))];
}

function warningsAbove({ y, warnings }: LevelPoint): Warning[] {
  return warnings.filter((warning) => !y || warning !== 'newLeader');
}

function curveLines(points: readonly LevelPoint[], colour: string, frame: LevelFrame): Line[] {
  const { positionOf, breakAt = -1 } = frame.x;
  return points.flatMap(({ level, y }, i) => {
    if (!y) return [];
    const x = positionOf(level);
    const lines = errorBar(x, y, colour, frame.y);
    const next = points[i + 1];
    if (!next?.y) return lines;
    const x2 = positionOf(next.level);
    const crossesBreak = Math.min(x, x2) < breakAt && breakAt < Math.max(x, x2);
    const strokeDash = crossesBreak ? [1.5, 2] : [];
    return [...lines, { stroke: colour, strokeWidth: 1.3, strokeDash, x, x2, y: y.value, y2: next.y.value }];
  });
}

/** An end beyond the axis gets no cap. */
function errorBar(x: number, { low, high }: Interval, colour: string, axis: Axis): Line[] {
  if (low === null || high === null) return [];
  const caps = [low, high]
    .filter((end) => clamp(axis, end) === end)
    .map((end) => ({ ...thin(colour), x: x - CAP_PX, x2: x + CAP_PX, y: end, y2: end }));
  return [{ ...thin(colour), x, x2: x, y: clamp(axis, low), y2: clamp(axis, high) }, ...caps];
}

interface Line extends Record<'x' | 'y' | 'x2' | 'y2' | 'strokeWidth', number> {
  stroke: string;
  strokeDash: number[];
}

const thin = (stroke: string) => ({ stroke, strokeWidth: 0.7, strokeDash: [] });

/** The line of the baseline, and two slashes where the axis is interrupted. */
function guides({ x: { breakAt }, y, width, height, reference }: LevelFrame): Line[] {
  const lines: Line[] = [];
  if (reference !== undefined && clamp(y, reference) === reference)
    lines.push({ ...thin('$muted'), strokeDash: [3, 2], x: 0, x2: width, y: reference, y2: reference });
  if (breakAt === undefined) return lines;
  const slash = { ...thin('$muted'), y: valueAt(y, -3 / height), y2: valueAt(y, 3 / height) };
  return [...lines, { ...slash, x: breakAt - 3, x2: breakAt }, { ...slash, x: breakAt, x2: breakAt + 3 }];
}

function valueMarkers(
  { label, level, y, warnings }: LevelPoint,
  { colour, shape }: SeriesStyle,
  frame: LevelFrame,
) {
  if (!y) return [];
  const place = { level, x: frame.x.positionOf(level), y: y.value };
  // other shapes stay visible behind a circle
  const size = shape === 'circle' ? 20 : 30;
  const marker = { ...place, label, y_low: y.low, y_high: y.high, shape, size, fill: colour };
  const ring = { ...place, warning: 'newLeader', shape: 'circle', size: RING_SIZE, stroke: colour };
  const singles = (y.singles ?? []).map((single) => ({
    ...place,
    y: clamp(frame.y, single),
    shape: 'circle',
    size: 6,
    fill: colour,
  }));
  return [...singles, marker, ...(warnings.includes('newLeader') ? [ring] : [])];
}

function warningMarkers(point: LevelPoint, { colour }: SeriesStyle, lane: number, frame: LevelFrame) {
  return warningsAbove(point).map((warning, i, { length }) => ({
    warning,
    level: point.level,
    x: frame.x.positionOf(point.level) + LANE_PX * (i - (length - 1) / 2),
    y: valueAt(frame.y, 1 + (LANE_PX * (lane + 0.6)) / frame.height),
    shape: WARNINGS[warning].shape,
    size: WARNING_SIZE,
    stroke: colour,
  }));
}
