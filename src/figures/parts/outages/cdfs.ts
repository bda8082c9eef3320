// The distributions of many stated times: a CDF for each configuration, and a legend with its median and p95.

import { number } from '../../../common/quantities.js';
import { joinWithCommas, round } from '../../../format/phrases.js';
import { formatQuantile } from '../../../format/tables/stated-outages.js';
import type { StatedTime } from '../../../results/performance/stated-outages.js';
import { beside, OWN_COLOUR, paragraphs, type Strip } from '../layout/layout.js';
import { legend } from '../layout/legend.js';
import { margin, marks, panel, textAbove } from '../layout/panel.js';
import { exactly } from '../layout/scale-estimate.js';
import { type Axis, clamp, scaleFor } from '../layout/ticks.js';
import { distributionStyle } from '../styles.js';

export interface CdfRow {
  label: string;
  /** Undefined if no trial states it. */
  time: StatedTime | undefined;
  remark: string;
}

export interface TimeUnit {
  name: 's' | 'ms';
  perSecond: number;
}

const CDF_AXIS: Axis = {
  domain: [0, 1],
  isLog: false,
  ticks: [0, 0.5, 0.95].map((value) => [value, String(value)]),
};
const MAX_LINEAR_RATIO = 20;
const [MARGIN_PX, HEIGHT_PX] = [30, 100];

/** Returns ms if all of these times are below a second. */
export function unitFor(timesS: readonly number[]): TimeUnit {
  return timesS.every((timeS) => timeS < 1) ? { name: 'ms', perSecond: 1000 } : { name: 's', perSecond: 1 };
}

function formatTime(timeS: number): string {
  const { name, perSecond } = unitFor([timeS]);
  // rounded in seconds, as in the table
  return `${number(round(timeS, 3) * perSecond)} ${name}`;
}

export function cdfStrips(rows: readonly CdfRow[], title: string, width: number): Strip[] {
  const stated = rows.flatMap(({ time }) => time ?? []);
  const unit = unitFor(stated.map(({ median, max }) => median ?? max));
  const ends = stated.flatMap(({ values, max }) => [values.find(Boolean) ?? 0, max]).filter(Boolean);
  const isLog = Math.max(...ends) > MAX_LINEAR_RATIO * Math.min(...ends);
  const scale = scaleFor(
    ends.map((end) => exactly(end * unit.perSecond)),
    isLog,
  );
  const x = { ...scale, title: joinWithCommas(`${title} (${unit.name})`, scale.isLog && 'log scale') };

  const drawn = rows.flatMap((row, index) =>
    row.time ? { ...row, time: row.time, style: distributionStyle(index) } : [],
  );
  const lines = drawn.map(({ label, time, style }) => ({
    label,
    colour: style.color,
    dash: style.strokeDash,
    ...stepsOf(time, x, unit),
  }));
  const curves = {
    ...marks('line', lines as object[], { strokeWidth: 1.3, interpolate: 'step-after', order: false }),
    hasLists: true,
    encoding: {
      detail: { field: 'label' },
      color: OWN_COLOUR,
      strokeDash: { field: 'dash', type: 'nominal', scale: null },
    },
  };
  const texts = [textAbove('Fraction of trials (CDF)', 0, false)];
  const plot = panel({
    x,
    y: CDF_AXIS,
    width: width - MARGIN_PX,
    height: HEIGHT_PX,
    layers: [curves],
    texts,
  });
  const entries = drawn.map(({ label, time, remark, style }) => ({
    label: joinWithCommas(
      `${label}: median ${formatQuantile(time.median, formatTime)}`,
      `p95 ${formatQuantile(time.p95, formatTime)}`,
      scale.isLog && time.values.includes(0) && 'zeros at the left edge',
      remark,
    ),
    style,
  }));
  const strips = drawn.length > 0 ? [beside(margin(MARGIN_PX), plot), legend(entries, width)] : [];
  const withoutCurve = rows.flatMap(({ label, time, remark }) => (time ? [] : `${label}: ${remark}`));
  return [...strips, ...paragraphs(withoutCurve, width)];
}

/** Times that agree in four digits share a step, which bounds the size of the spec. */
function stepsOf({ values, allTrials }: StatedTime, x: Axis, unit: TimeUnit): Record<'x' | 'y', number[]> {
  const sorted = values.map((timeS) => clamp(x, timeS * unit.perSecond));
  const fractions = new Map(sorted.map((time, i) => [round(time, 4), round((i + 1) / allTrials)]));
  if (values.length < allTrials) fractions.set(round(x.domain[1], 4), round(values.length / allTrials));
  const times = [...fractions.keys()];
  return { x: [...times.slice(0, 1), ...times], y: [0, ...fractions.values()] };
}
