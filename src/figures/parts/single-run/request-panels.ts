// The panels of `every-request`: a dot for each request of a run.

import { MEASURES } from '../../../format/measures.js';
import { capitalize, joinWithCommas, number, round } from '../../../format/phrases.js';
import { isStated } from '../../../results/core/run-filters.js';
import { faultPeriods } from '../../../results/runs/milestones.js';
import type { RequestPoint } from '../../../results/runs/request-points.js';
import type { RunDetails } from '../../../results/runs/run.js';
import { hasFlag } from '../../../vocabulary/flags.js';
import { TooNarrow } from '../../render/render.js';
import { latencyAxis } from '../layout/latency-axis.js';
import {
  beside,
  boldLinesOf,
  chunks,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  textLines,
} from '../layout/layout.js';
import { type LegendEntry, legend } from '../layout/legend.js';
import {
  dots,
  type Marks,
  margin,
  marks,
  type PanelAxis,
  type Position,
  panel,
  textAbove,
} from '../layout/panel.js';
import { type Axis, clamp, valueAt } from '../layout/ticks.js';
import { WINDOW_MARK } from './run.js';

export interface RequestPanel {
  run: RunDetails;
  points: readonly RequestPoint[];
  lost: readonly RequestPoint[];
  /** Each begins a line. */
  headings: readonly string[];
  outcome: string;
}

interface Frame {
  x: PanelAxis;
  y: Axis;
  width: number;
  height: number;
}

export const MAX_STACKED_RUNS = 6;
export const NO_SUCCESS = 'no request succeeded';

/** Points of later kinds are drawn on top. */
const POINT_STYLES = [
  { kind: 'read', label: 'reads', color: '$node' },
  { kind: 'write', label: 'writes', color: '$heathigh', shape: 'triangle-up' },
  { kind: 'request', label: 'requests', color: '$heathigh' },
  { kind: 'either', label: 'reads and writes', color: '$muted' },
  { kind: 'failed', label: 'failed', color: '$fail' },
];
const LOST = { shape: 'cross', color: '$ink', size: 16 };
const OUTCOME_AXIS: Axis = {
  domain: [0, 3],
  isLog: false,
  ticks: [
    [1, 'ok'],
    [3, 'failed'],
  ],
};
const MARGIN_PX = 48;
const MIN_WIDTH_PX = 40;
const MIN_COLUMN_PX = 210;
/** For one row of panels, and for two and three. */
const HEIGHTS_PX = [130, 80, 64];
const MIN_HEIGHT_PX = 48;
/** If a run would fill less of a common time axis, each run gets an axis of its own. */
const MIN_FILLED_SHARE = 0.6;
/** The length of an imported run comes from its requests, and so differs a little from that of the next. */
const MIN_SAME_LENGTH_SHARE = 0.98;

export function requestStrips(all: readonly RequestPanel[], fullWidth: number): Strip[] {
  const columns = all.length > MAX_STACKED_RUNS ? Math.max(1, Math.floor(fullWidth / MIN_COLUMN_PX)) : 1;
  const rows = chunks(all, columns);
  const width = Math.floor((fullWidth + GAP_PX) / columns) - GAP_PX - MARGIN_PX;
  if (width < MIN_WIDTH_PX)
    throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  const height = all.some(isTimed) ? (HEIGHTS_PX[rows.length - 1] ?? MIN_HEIGHT_PX) : MIN_HEIGHT_PX;
  const latency = latencyWithFailures(all.filter(isTimed), height);
  const longestS = Math.max(...all.map(({ run }) => run.duration_s));
  const sharesTimeAxis = all.every(({ run }) => run.duration_s >= MIN_FILLED_SHARE * longestS);
  const strips = rows.map((row) => {
    const panels = row.map((requests) => {
      const endS = sharesTimeAxis ? longestS : requests.run.duration_s;
      const x: Axis = { domain: [0, endS], isLog: false, title: row === rows.at(-1) ? 'Time (s)' : '' };
      const y = isTimed(requests) ? { ...latency, title: row === rows[0] ? 'Latency' : '' } : OUTCOME_AXIS;
      return beside(margin(MARGIN_PX), requestPanel(requests, { x, y, width, height }));
    });
    return beside(...panels);
  });
  return [...strips, legend(legendEntries(all), fullWidth)];
}

export const hasFailed = ({ wait_ms }: RequestPoint): boolean => wait_ms === null;

const isTimed = ({ run }: RequestPanel): boolean => !hasFlag(run, 'no_latency');

const kindOf = (point: RequestPoint): string => (hasFailed(point) ? 'failed' : (point.kind ?? 'either'));

/** Failed requests have no latency, so they get a line of their own at the top. */
function latencyWithFailures(all: readonly RequestPanel[], height: number): Axis {
  const points = all.flatMap((requests) => [...requests.points, ...requests.lost]);
  const latencies = points.flatMap(({ wait_ms }) => wait_ms ?? []);
  if (!points.some(hasFailed)) return latencyAxis(latencies, height);
  const axis = latencyAxis(latencies, height - LINE_PX);
  const top = valueAt(axis, height / (height - LINE_PX));
  return { ...axis, domain: [axis.domain[0], top], ticks: [...(axis.ticks ?? []), [top, 'failed']] };
}

function requestPanel(requests: RequestPanel, { x, y, width, height }: Frame): Strip {
  const { run, points, lost, headings, outcome } = requests;
  const [bottom, top] = y.domain;
  const positionOf = ({ due_s, wait_ms }: RequestPoint): Position => {
    if (wait_ms === null) return { x: round(due_s, 4), y: top };
    return { x: round(due_s, 4), y: isTimed(requests) ? clamp(y, round(wait_ms, 3)) : 1 };
  };
  const shades = faultPeriods(run, run.marks).map(([fromS, toS]) => ({
    x: round(fromS),
    x2: round(toS),
    y: bottom,
    y2: top,
  }));
  const endsEarly = run.duration_s < MIN_SAME_LENGTH_SHARE * x.domain[1];
  const layers = [
    marks('rect', shades, { color: WINDOW_MARK.fill }),
    ...POINT_STYLES.map(({ kind, color, shape }) => {
      const positions = points.filter((point) => kindOf(point) === kind).map(positionOf);
      if (!shape) return manyDots(positions, color);
      return { ...dots(positions, { color, shape, size: 7, aria: false }), isCompact: true };
    }),
    dots(lost.map(positionOf), LOST),
  ];
  const names = headings.flatMap((heading) => boldLinesOf(heading, width + MARGIN_PX));
  const outcomes = linesOf(
    capitalize(joinWithCommas(outcome, endsEarly && `run ends at ${number(run.duration_s)} s`)),
    width + MARGIN_PX,
  );
  const lines = [...names, ...outcomes, ...linesOf(y.title ?? '', width)];
  const texts = [
    ...lines.map((text, i) => ({
      ...textAbove(text, lines.length - i - 0.75, i < names.length),
      dx: -MARGIN_PX,
    })),
    ...textLines(points.every(hasFailed) ? linesOf(NO_SUCCESS, width) : [], height / 3, {
      dx: 6,
      colour: '$muted',
    }),
  ];
  return panel({ x, y: { ...y, title: '' }, width, height, layers, texts });
}

/** One line with round caps, broken after each point, gives much smaller files than thousands of symbols. */
function manyDots(positions: readonly Position[], color: string): Marks {
  const broken = positions.flatMap((position) => [position, { x: null, y: null }]);
  const style = {
    color,
    strokeWidth: 1.7,
    strokeCap: 'round',
    order: false,
    invalid: 'break-paths-filter-domains',
    aria: false,
  };
  return { ...marks('line', broken, style), isCompact: true };
}

function legendEntries(all: readonly RequestPanel[]): LegendEntry[] {
  const kinds = new Set(all.flatMap(({ points }) => points.map(kindOf)));
  const entries: LegendEntry[] = POINT_STYLES.filter(({ kind }) => kinds.has(kind)).map(
    ({ label, color, shape = 'circle' }) => ({ label, style: { shape, color, size: 30 } }),
  );
  if (all.some(({ lost }) => lost.length > 0))
    entries.push({ label: MEASURES.lost_writes.label, style: LOST });
  const shaded = all.flatMap(({ run }) => (run.window ? run : []));
  const windowLabel = shaded.some(isStated) ? 'the fault, as stated' : WINDOW_MARK.name;
  if (shaded.length > 0)
    entries.push({ label: windowLabel, style: { shape: 'square', color: WINDOW_MARK.fill, size: 60 } });
  return entries;
}
