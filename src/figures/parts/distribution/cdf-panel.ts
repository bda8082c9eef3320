// A panel of latency CDFs, or of their tails.

import { round } from '../../../format/phrases.js';
import type { Distribution } from '../../../results/performance/latency-distributions.js';
import { powersOfTen } from '../layout/axis.js';
import { FONT_PX, LINE_PX, linesOf, OWN_COLOUR } from '../layout/layout.js';
import { marks, panel } from '../layout/panel.js';
import { type Axis, clamp, horizontalTicks, placeOn } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';

export interface LineStyle {
  color: string;
  strokeDash: number[];
}

export interface CdfLine {
  label: string;
  style: LineStyle;
  distribution: Distribution;
}

export interface CdfFrame {
  x: Axis;
  width: number;
  /** The tail axis ends at 10 to the power of minus this. */
  decades: number;
  /** Only the first panel of a row has it, and labels on its y axis. */
  yTitle?: string;
}

export const CDF_PANEL_PX = 60;
/** For `config.axisY` of the spec, because Vega-Lite ignores `titleAngle` on a single axis. */
export const UPRIGHT_TITLE = {
  titleAngle: -90,
  titleAlign: 'center',
  titleX: -38,
  titleY: CDF_PANEL_PX / 2,
} as const;
/** As in `encodeAxis`, a label this near to an end of its axis is aligned with that end. */
const FLUSH_PX = 6;
const CDF_AXIS: Axis = {
  domain: [0, 1],
  isLog: false,
  ticks: [0, 0.5, 1].map((value) => [value, String(value)]),
};

export function cdfPanel(lines: readonly CdfLine[], frame: CdfFrame): object {
  const values = lines.map((line) => {
    // beyond p99, the curve is flat
    const points = line.distribution.cdf.filter(({ share }, i, all) => share <= 0.99 || i === all.length - 1);
    return positionsOf(line, points, (share) => share);
  });
  return linePanel(values, frame, CDF_AXIS, { labels: false, title: null });
}

export function tailPanel(lines: readonly CdfLine[], frame: CdfFrame): object {
  const fractions = Array.from({ length: frame.decades + 1 }, (_, i) => round(10 ** -i));
  const y: Axis = {
    domain: [Math.min(...fractions), 1],
    isLog: true,
    ticks: fractions.map((value) => [value, String(value)]),
  };
  const values = lines.map((line) => positionsOf(line, line.distribution.tail, (share) => 1 - share));
  return linePanel(values, frame, y, { title: frame.x.title });
}

function positionsOf(
  { label, style }: CdfLine,
  points: Distribution['cdf'],
  fractionOf: (share: number) => number,
) {
  const [x, y] = [
    points.map(({ ms }) => round(ms.value, 4)),
    points.map(({ share }) => round(fractionOf(share), 4)),
  ];
  return { label, colour: style.color, dash: style.strokeDash, x, y };
}

/** All lines are one mark, because each layer takes time to compile. */
function linePanel(
  lines: readonly object[],
  { x, width, yTitle }: CdfFrame,
  y: Axis,
  xStyle: object,
): object {
  const title = yTitle === undefined ? null : linesOf(yTitle, CDF_PANEL_PX + LINE_PX);
  const curves = {
    ...marks('line', lines, { strokeWidth: 1.3, strokeJoin: 'round', order: false }),
    hasLists: true,
    encoding: {
      detail: { field: 'label' },
      color: OWN_COLOUR,
      strokeDash: { field: 'dash', type: 'nominal', scale: null },
    },
  };
  const axes = {
    x: { ...x, ticks: latencyTicks(x, width), style: xStyle },
    y: { ...y, hidesLabels: !title, style: { title } },
  };
  return panel({ ...axes, width, height: CDF_PANEL_PX, layers: [curves] }).panels[0] ?? {};
}

/** Prefers powers of ten, even if their labels stand close, because they show that the axis is logarithmic. */
function latencyTicks(x: Axis, width: number): NonNullable<Axis['ticks']> {
  const labelOf = (value: number) => value.toLocaleString('en', { maximumSignificantDigits: 1 });
  const edgeOf = (value: number, side: number) => {
    const [at, halfPx] = [width * placeOn(x, value), textPx(labelOf(value), FONT_PX) / 2];
    const inward = Number(at <= FLUSH_PX) - Number(at >= width - FLUSH_PX);
    return at + (inward + side) * halfPx;
  };
  const isInside = (value: number) =>
    clamp(x, value) === value && edgeOf(value, -1) > -5 && edgeOf(value, 1) < width + 5;
  const powers = powersOfTen(x.domain).map((power) => round(power));
  const candidates = [
    powers,
    powers.flatMap((power) => [power, round(3 * power)]),
    ...[0, 1].map((start) => powers.filter((_, i) => i % 2 === start)),
  ].map((values) => values.filter(isInside));
  const areApart = (values: number[]) =>
    values.slice(1).every((value, i) => edgeOf(value, -1) > edgeOf(values[i] ?? 0, 1) + 2);
  const fitting = candidates.find((values) => values.length >= 3 && areApart(values));
  return fitting?.map((value) => [value, labelOf(value)]) ?? horizontalTicks(x, width);
}
