// Labelled curves on one pair of axes.

import { counted } from '../../common/counted.js';
import { joinWithCommas, round } from '../../format/phrases.js';
import { TooNarrow } from '../render/render.js';
import {
  beside,
  boldLinesOf,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  OWN_COLOUR,
  type Strip,
  type TextLine,
} from './layout/layout.js';
import { dots, fromData, margin, marks, panel } from './layout/panel.js';
import { placeLabels } from './layout/point-labels.js';
import { scaleEstimate } from './layout/scale-estimate.js';
import { type Axis, clamp, type Interval, placeOn, valueAt, verticalTicks } from './layout/ticks.js';
import { textPx } from './layout/wrap.js';
import { seriesStyle } from './styles.js';

export interface CurvePoint {
  x: Interval;
  y: Interval;
  /** Stands beside the point if there is room. */
  text?: string;
  /** Follows the text. */
  warning?: string;
  load?: number;
  hidesErrorBars?: boolean;
}

export interface Curve {
  label: string;
  /** Chooses its colour and marker. */
  style: number;
  points: readonly CurvePoint[];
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
  /** Whether the names stand above the panel even if there is room beside their curves. */
  hasLegend?: boolean;
}

const CAP_PX = 2;
const [MARKER_SIZE, MINOR_SIZE] = [22, 6];

const styleOf = ({ style }: Curve) => seriesStyle(style);

export function curvePanel(given: CurvePanel, fullWidth: number): Strip {
  const { x, y, heading = '', height = 120 } = given;
  const yTicks = verticalTicks(y, height);
  const marginPx = Math.ceil(
    Math.max(given.marginPx ?? GAP_PX + 1, ...yTicks.map(([, label]) => textPx(label, FONT_PX) + 7)),
  );
  const width = Math.floor(fullWidth - marginPx);
  if (width < 40) throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  const isInside = (point: CurvePoint) =>
    clamp(x, point.x.value) === point.x.value && clamp(y, point.y.value) === point.y.value;
  const curves = given.curves.map((curve) => ({ ...curve, points: curve.points.filter(isInside) }));
  const outside = given.curves
    .flatMap(({ points, trials = [] }) => [...points, ...trials])
    .filter((point) => !isInside(point)).length;
  const frame = { x, y, width, height };

  const errorBars = curves.flatMap((curve) =>
    curve.points
      .flatMap((point) => errorBarsOf(point, frame))
      .map((line) => ({ ...line, colour: styleOf(curve).colour })),
  );
  const named = given.isUnlabelled ? [] : curves.filter(({ label }) => label);
  const direct = given.hasLegend ? undefined : labelsBeside(curves, named, errorBars, frame);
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
    key
      ? { ...styleOf(key), size: MARKER_SIZE, x: valueAt(x, 4 / width), y: valueAt(y, 1 - dyOf(i) / height) }
      : [],
  );
  const points = curves.flatMap((curve) =>
    curve.points.map((point) => {
      const [across, up] = [scaleEstimate(point.x), scaleEstimate(point.y)];
      const intervals = { x_low: across.low, x_high: across.high, y_low: up.low, y_high: up.high };
      return {
        label: curve.label,
        load: point.load,
        size: point.hidesErrorBars ? MINOR_SIZE : MARKER_SIZE,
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

  const xTitle = linesOf(x.title ?? '', width);
  const layers = [
    marks('circle', trialDots, { size: 7, opacity: 0.4 }),
    marks('rule', errorBars, { strokeWidth: 0.6, opacity: 0.5 }),
    {
      ...marks('line', points, { strokeWidth: 1.3, order: false }),
      encoding: { detail: { field: 'label' } },
    },
    dots([...points, ...keys], fromData('shape', 'size')),
  ].map((layer) => ({ ...layer, encoding: { ...layer.encoding, color: OWN_COLOUR } }));
  const axes = {
    x: { ...x, style: { title: xTitle } },
    y: { ...y, ticks: yTicks, style: { title: null, description: y.title } },
  };
  const { panels } = beside(margin(marginPx), panel({ ...axes, width, height, layers, texts }));
  return { panels, height: height + (above.length + xTitle.length + 2) * LINE_PX };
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
    curve.points.map(({ x, y, text, warning }) => ({
      curve,
      warning,
      text: joinWithCommas(text, warning),
      position: at(x.value, y.value),
    })),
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
    ...errorBars.map((line) => ({ from: at(line.x, line.y), to: at(line.x2, line.y2), cost: 200 })),
  ];
  const trials = curves
    .flatMap((curve) => curve.trials ?? [])
    .map(({ x, y }) => ({ text: '', position: at(x.value, y.value) }));
  const unnamed = [...trials, ...anchors];
  const all = [...unnamed, ...ends.map((end) => ({ ...end, text: end.curve.label }))];
  const offsets = placeLabels(
    all.map(({ text }) => text),
    [{ width, height, points: all.map(({ position }) => position), lines }],
    [...trials.map(() => false), ...anchors.map(({ warning }) => Boolean(warning))],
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
