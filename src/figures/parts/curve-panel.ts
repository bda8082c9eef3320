// Labelled curves on one pair of axes.

import { counted } from '../../common/counted.js';
import { joinWithCommas, round } from '../../format/phrases.js';
import { TooNarrow } from '../render/render.js';
import { SERIES_COLOURS } from '../render/theme.js';
import type { Layer } from './figure.js';
import { layersWithRows } from './layout/layers.js';
import {
  boldLinesOf,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  OWN_COLOUR,
  type Strip,
  type TextLine,
  textLayer,
  textPanel,
} from './layout/layout.js';
import { placeLabels } from './layout/point-labels.js';
import { scaleEstimate } from './layout/scale-estimate.js';
import {
  type Axis,
  clamp,
  encodeAxis,
  horizontalTicks,
  type Interval,
  placeOn,
  valueAt,
  verticalTicks,
} from './layout/ticks.js';
import { textPx } from './layout/wrap.js';

export interface CurvePoint {
  x: Interval;
  y: Interval;
  /** Stands beside the point if there is room. */
  text?: string;
  load?: number;
  hidesErrorBars?: boolean;
}

export interface Curve {
  label: string;
  /** Chooses its colour and marker. */
  style: number;
  points: readonly CurvePoint[];
  /** Draws hollow markers on a dashed line. */
  isHollow?: boolean;
  /** Single trials, as faint dots. */
  trials?: readonly CurvePoint[];
}

export interface CurvePanel {
  curves: readonly Curve[];
  x: Axis;
  y: Axis;
  heading?: string;
  height?: number;
  /** The room left of the y axis. Default: what its labels need. */
  marginPx?: number;
  /** Whether a panel beside or above it names the curves. */
  isUnlabelled?: boolean;
  isScatter?: boolean;
}

const SHAPES = ['circle', 'square', 'triangle-up', 'diamond', 'triangle-down', 'cross'];
export const MAX_CURVES = SHAPES.length;
const CAP_PX = 2;
const HOLLOW_LINE = { strokeDash: { expr: 'datum.isHollow ? [1.5, 2.5] : []' } };
const HOLLOW_MARKER = {
  fillOpacity: { expr: 'datum.isHollow ? 0 : 1' },
  stroke: { expr: 'datum.isHollow ? datum.colour : null' },
  strokeWidth: 0.8,
};

export const seriesStyle = (index: number): Record<'colour' | 'shape', string> => ({
  colour: SERIES_COLOURS[index % MAX_CURVES] ?? '$strong',
  shape: SHAPES[index % MAX_CURVES] ?? 'circle',
});
const styleOf = ({ style }: Curve) => seriesStyle(style);

export function curvePanel(panel: CurvePanel, fullWidth: number): Strip {
  const { x, y, heading = '', height = 120 } = panel;
  const yTicks = verticalTicks(y, height);
  const marginPx = Math.ceil(
    Math.max(panel.marginPx ?? GAP_PX + 1, ...yTicks.map(([, label]) => textPx(label, FONT_PX) + 7)),
  );
  const width = Math.floor(fullWidth - marginPx);
  if (width < 40) throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  const isInside = (point: CurvePoint) =>
    clamp(x, point.x.value) === point.x.value && clamp(y, point.y.value) === point.y.value;
  const curves = panel.curves.map((curve) => ({ ...curve, points: curve.points.filter(isInside) }));
  const outside = panel.curves
    .flatMap(({ points, trials = [] }) => [...points, ...trials])
    .filter((point) => !isInside(point)).length;
  const frame = { x, y, width, height };

  const errorBars = curves.flatMap((curve) =>
    curve.points
      .flatMap((point) => errorBarsOf(point, frame))
      .map((line) => ({ ...line, colour: styleOf(curve).colour })),
  );
  const named = panel.isUnlabelled ? [] : curves.filter(({ label }) => label);
  const direct = labelsBeside(curves, named, errorBars, frame);
  // the lines above the panel. If a name has no room beside its curve, all names stand here
  const above: { text: string; bold?: boolean; dx?: number; key?: Curve }[] = [
    ...boldLinesOf(heading, width).map((text) => ({ text, bold: true })),
    ...(direct ? [] : named).flatMap((curve) =>
      linesOf(curve.label, width - 10).map((text, i) => ({ text, dx: 10, key: i === 0 ? curve : undefined })),
    ),
    ...linesOf(
      joinWithCommas(y.title, outside > 0 && `${counted(outside, 'point')} beyond the axes`),
      width,
    ).map((text) => ({ text })),
  ];
  const dyOf = (line: number) => (line - above.length) * LINE_PX - 1;
  const texts = [
    ...above.map(({ key: _, ...text }, i) => ({ ...text, dy: dyOf(i) })),
    ...(direct ?? labelsBeside(curves, [], errorBars, frame) ?? []),
  ];
  const keys = above.flatMap(({ key }, i) =>
    key ? { ...styleOf(key), x: valueAt(x, 4 / width), y: valueAt(y, 1 - dyOf(i) / height) } : [],
  );
  const points = curves.flatMap((curve) =>
    curve.points.map((point, order) => {
      const [across, up] = [scaleEstimate(point.x), scaleEstimate(point.y)];
      const intervals = { x_low: across.low, x_high: across.high, y_low: up.low, y_high: up.high };
      return {
        label: curve.label,
        order,
        load: point.load,
        isHollow: curve.isHollow,
        isMinor: point.hidesErrorBars,
        x: across.value,
        y: up.value,
        ...intervals,
        ...styleOf(curve),
      };
    }),
  );
  const trialDots = curves.flatMap((curve) =>
    (curve.trials ?? [])
      .filter(isInside)
      .map((trial) => ({ x: round(trial.x.value), y: round(trial.y.value), colour: styleOf(curve).colour })),
  );

  const hasHollow = curves.some(({ isHollow }) => isHollow);
  const xTitle = linesOf(x.title ?? '', width);
  const encoding = {
    x: { field: 'x', ...encodeAxis(x, horizontalTicks(x, width), { title: xTitle }) },
    y: {
      field: 'y',
      ...encodeAxis(y, yTicks, { title: null, description: y.title, labelFlush: false, grid: true }),
    },
    color: OWN_COLOUR,
  };
  const layer = layersWithRows([
    { data: { values: trialDots }, mark: { type: 'circle', size: 7, opacity: 0.4 }, encoding },
    {
      data: { values: errorBars },
      mark: { type: 'rule', strokeWidth: 0.6, opacity: 0.5 },
      encoding: { ...encoding, x2: { field: 'x2' }, y2: { field: 'y2' } },
    },
    {
      data: { values: panel.isScatter ? [] : points },
      mark: { type: 'line', strokeWidth: 1.3, ...(hasHollow && HOLLOW_LINE) },
      encoding: { ...encoding, order: { field: 'order' } },
    },
    {
      data: { values: [...points, ...keys] },
      mark: {
        type: 'point',
        filled: true,
        opacity: 1,
        size: { expr: 'datum.isMinor ? 8 : 22' },
        shape: { expr: 'datum.shape' },
        ...(hasHollow && HOLLOW_MARKER),
      },
      encoding,
    },
    textLayer(texts),
  ] as Layer[]);
  return {
    panels: [textPanel([], marginPx - GAP_PX), { width, height, layer }],
    height: height + (above.length + xTitle.length + 2) * LINE_PX,
  };
}

type Frame = Pick<CurvePanel, 'x' | 'y'> & Record<'width' | 'height', number>;
type Line = Record<'x' | 'y' | 'x2' | 'y2', number>;

/** An end beyond the axis gets no cap. An interval that the marker covers is not drawn. */
function errorBarsOf(point: CurvePoint, frame: Frame): Line[] {
  if (point.hidesErrorBars) return [];
  const directions = [
    ['x', 'y', frame.width, frame.height],
    ['y', 'x', frame.height, frame.width],
  ] as const;
  return directions.flatMap(([along, across, alongPx, acrossPx]) => {
    const [{ low, high }, axis] = [point[along], frame[along]];
    if (low === null || high === null || alongPx * (placeOn(axis, high) - placeOn(axis, low)) < 2 * CAP_PX)
      return [];
    const shifted = (px: number) =>
      valueAt(frame[across], placeOn(frame[across], point[across].value) + px / acrossPx);
    const line = (from: number, to: number, halfPx: number): Line => {
      const [start, end] = [round(clamp(axis, from)), round(clamp(axis, to))];
      const [near, far] = [shifted(-halfPx), shifted(halfPx)];
      return along === 'x'
        ? { x: start, x2: end, y: near, y2: far }
        : { x: near, x2: far, y: start, y2: end };
    };
    const caps = [low, high].filter((end) => clamp(axis, end) === end);
    return [line(low, high, 0), ...caps.map((end) => line(end, end, CAP_PX))];
  });
}

/** Places the texts of the points, and each name at the end of its curve. Undefined if a name has no room, or could be taken for another's. */
function labelsBeside(
  curves: readonly Curve[],
  named: readonly Curve[],
  errorBars: readonly Line[],
  frame: Frame,
): TextLine[] | undefined {
  const { width, height } = frame;
  const at = (x: number, y: number) =>
    [width * placeOn(frame.x, x), height * (1 - placeOn(frame.y, y))] as const;
  const anchors = curves.flatMap((curve) =>
    curve.points.map(({ x, y, text = '' }) => ({ curve, text, position: at(x.value, y.value) })),
  );
  const ends = named.flatMap((curve) => anchors.findLast((anchor) => anchor.curve === curve) ?? []);
  const isCrowded = ({ curve, position: [x, y] }: (typeof ends)[number]) =>
    anchors.some(
      ({ curve: other, position }) =>
        other !== curve &&
        Math.abs(position[0] - x) < textPx(curve.label, FONT_PX) / 2 + 10 &&
        Math.abs(position[1] - y) < 20,
    );
  if (ends.length < named.length || ends.some(isCrowded)) return undefined;
  const lines = [
    ...anchors.flatMap(({ curve, position }, i) => {
      const next = anchors[i + 1];
      return next?.curve === curve ? { from: position, to: next.position, cost: 300 } : [];
    }),
    ...errorBars.map((line) => ({ from: at(line.x, line.y), to: at(line.x2, line.y2), cost: 40 })),
  ];
  const trials = curves
    .flatMap((curve) => curve.trials ?? [])
    .map(({ x, y }) => ({ text: '', position: at(x.value, y.value) }));
  const unnamed = [...trials, ...anchors];
  const all = [...unnamed, ...ends.map((end) => ({ ...end, text: end.curve.label }))];
  const offsets = placeLabels(
    all.map(({ text }) => text),
    [{ width, height, points: all.map(({ position }) => position), lines }],
  );
  if (offsets.slice(unnamed.length).includes(null)) return undefined;
  return all.flatMap(({ text, position: [x, y] }, i): TextLine | [] => {
    const [offset, isName] = [offsets[i], i >= unnamed.length];
    if (!offset) return [];
    return {
      text,
      dx: x + offset[0],
      dy: y + offset[1],
      align: 'center',
      bold: isName,
      colour: isName ? '$ink' : '$muted',
    };
  });
}
