import { groupBy } from '../../../common/group.js';
import type { Span } from '../run-view.js';
import { Lanes } from './lanes.js';
import type { Point, ShownRun } from './shown-run.js';
import { svgElement } from './svg.js';
import type { Range } from './zoom.js';

/** What the runs that stand together share. */
export interface Axes {
  seconds: Range;
  ms: Range;
  widthPx: number;
  runs: number;
}

const LANE_PX = 16;
const LATE_PX = 26;
const AXIS_PX = 18;
const LETTER_PX = 6.2;
const IN_TIME_MS = 1000;

/** A range that has all latencies of these runs. It begins at a power of ten, and has at least one more. */
export function latencyRange(runs: readonly ShownRun[]): Range {
  const all = runs.flatMap(({ points, heat }) => [
    ...points.map(({ ms }) => ms),
    ...heat.flatMap((cell) => [cell[2], cell[3]]),
  ]);
  const [least, most] = all.reduce(
    ([low, high], ms) => (ms > 0 ? [Math.min(low, ms), Math.max(high, ms)] : [low, high]),
    [Infinity, 0],
  );
  if (most === 0) return [1, 1000];
  return [
    10 ** Math.floor(Math.log10(least)),
    Math.max(1.5 * most, 10 ** Math.floor(Math.log10(10 * least))),
  ];
}

/** Draws the faults, leaders, requests, lost writes and downtime of a run over one time axis. */
export function drawTimeline(run: ShownRun, axes: Axes): Lanes {
  const lanes = new Lanes(axes.seconds, axes.widthPx);
  drawSpans(lanes, 'fault', run.faults, () => 'fault');
  const firstLeader = run.leaders.find(({ isNone }) => !isNone)?.text;
  drawSpans(lanes, 'leader', run.leaders, ({ isNone, text }) =>
    isNone ? 'no-leader' : text === firstLeader ? 'first-leader' : 'next-leader',
  );
  const byOutcome = groupBy(run.points, ({ outcome }) =>
    outcome === 'ok' || outcome === 'unknown' ? outcome : 'failed',
  );
  for (const name of ['failed', 'unknown'] as const) {
    const points = byOutcome.get(name);
    const top = points ? lanes.add(name, LANE_PX) : 0;
    drawDots(lanes, points ?? [], ({ kind }) => top + { read: 5, request: 8, write: 11 }[kind]);
  }
  const served = byOutcome.get('ok') ?? [];
  if (served.length + run.heat.length > 0) drawLatencies(lanes, run, served, axes);
  if (run.lost.length > 0) drawLost(lanes, run.lost);
  if (run.late) drawLate(lanes, run.late);
  drawAxis(lanes, run.duration_s);
  const [width, height] = [axes.widthPx, lanes.bottom];
  const [from, to] = axes.seconds;
  const size = {
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    'aria-label': `${run.id}, from ${from} to ${to} s. ${run.outcome}`,
  };
  for (const [name, value] of Object.entries(size)) lanes.svg.setAttribute(name, String(value));
  return lanes;
}

function drawSpans<S extends Span>(
  lanes: Lanes,
  name: string,
  spans: readonly S[],
  classOf: (span: S) => string,
): void {
  if (spans.length === 0) return;
  const top = lanes.add(name, LANE_PX);
  for (const [i, span] of spans.entries()) {
    const { from_s, to_s, text } = span;
    const bar = lanes.bar(
      [from_s, to_s],
      top,
      LANE_PX,
      classOf(span),
      () => `${text}: from ${from_s} to ${to_s} s`,
    );
    // a later span may cover the end of this one
    const room = bar ? Math.min(bar.right, lanes.x(spans[i + 1]?.from_s ?? to_s)) - bar.left : 0;
    if (bar && text.length * LETTER_PX + 6 < room)
      lanes.svg.append(svgElement('text', { class: 'bar-text', x: bar.left + 4, y: top + 12 }, text));
  }
}

function drawLatencies(
  lanes: Lanes,
  run: ShownRun,
  served: readonly Point[],
  { ms: [least, most], runs, widthPx }: Axes,
): void {
  const height = Math.round(Math.min(260, Math.max(170, widthPx / 4)) * (runs > 1 ? 0.65 : 1));
  const top = lanes.add('', height);
  const decades = Math.log10(most / least);
  const y = (ms: number) => top + height - 6 - ((height - 14) * Math.log10(ms / least)) / decades;
  for (const { from_s, to_s } of run.faults) lanes.bar([from_s, to_s], top, height, 'shade');
  for (let decade = 0; decade <= decades + 1e-9; decade++) {
    const ms = Number((least * 10 ** decade).toPrecision(1));
    lanes.path(ms === IN_TIME_MS ? 'limit' : 'grid', `M${lanes.left} ${y(ms)}H${lanes.right}`);
    lanes.label(latencyWords(ms), y(ms));
  }
  const mostRequests = run.heat.reduce((largest, cell) => Math.max(largest, cell[4]), 2);
  for (const [from, to, fromMs, toMs, n] of run.heat) {
    const words = () =>
      `${n} answered from ${from} to ${to} s, after ${latencyWords(fromMs)} to ${latencyWords(toMs)}`;
    const bar = lanes.bar([from, to], y(toMs), y(fromMs) - y(toMs), 'heat', words);
    bar?.rect.setAttribute('opacity', (0.3 + (0.7 * Math.log(n)) / Math.log(mostRequests)).toFixed(2));
  }
  // late requests are drawn apart, so that a few of them get large dots
  for (const same of groupBy(served, ({ ms }) => String(ms > IN_TIME_MS)).values())
    drawDots(lanes, same, ({ ms }) => y(ms));
}

/** All dots of a kind are one path, with at most one dot on a pixel: a browser is slow with an element for each. */
function drawDots(lanes: Lanes, points: readonly Point[], yOf: (point: Point) => number): void {
  const inSight = points.filter(({ s }) => lanes.shows(s));
  const perPx = inSight.length / lanes.widthPx;
  const kinds = [...groupBy(inSight, ({ kind }) => kind)].sort(([a], [b]) => a.localeCompare(b));
  for (const [kind, same] of kinds) {
    const dots = new Set<string>();
    for (const point of same) {
      const [x, y] = [Math.round(lanes.x(point.s)), Math.round(yOf(point))];
      dots.add(`M${x} ${y}h0`);
      lanes.targets.push({ box: [x, y, x, y], words: () => pointWords(point) });
    }
    lanes.path(`dots ${kind}`, [...dots].join(''), { 'stroke-width': perPx > 3 ? 2 : perPx > 0.5 ? 3 : 4.5 });
  }
}

function drawLost(lanes: Lanes, lost: ShownRun['lost']): void {
  const y = lanes.add('lost', LANE_PX) + LANE_PX / 2;
  const crosses = lost
    .filter(([s]) => lanes.shows(s))
    .map(([s, ms]) => {
      const x = Math.round(lanes.x(s));
      lanes.targets.push({
        box: [x, y, x, y],
        words: () => `lost write: due at ${s} s, acknowledged after ${latencyWords(ms)}`,
      });
      return `M${x - 4} ${y - 4}l8 8m0 -8l-8 8`;
    });
  lanes.path('lost', crosses.join(''));
}

function drawLate(lanes: Lanes, late: NonNullable<ShownRun['late']>): void {
  const top = lanes.add('down', LATE_PX);
  for (const [from, to, share] of late) {
    const words = () =>
      `${Math.round(100 * share)} % of the requests due from ${from} to ${to} s were not served within 1 s`;
    const bar = lanes.bar([from, to], top + LATE_PX * (1 - share), LATE_PX * share, 'late', words);
    bar?.rect.setAttribute('shape-rendering', 'crispEdges');
  }
}

function drawAxis(lanes: Lanes, endS: number): void {
  const top = lanes.add('', AXIS_PX);
  for (const s of lanes.x.ticks(Math.max(3, lanes.widthPx / 100))) {
    const x = lanes.x(s);
    lanes.path('grid', `M${x} ${top - 3}v5`);
    const anchor = x > lanes.right - 20 ? 'end' : 'middle';
    lanes.svg.append(svgElement('text', { x, y: top + 13, 'text-anchor': anchor }, `${s} s`));
  }
  const end = lanes.x(endS);
  if (end > lanes.right - 10 || end < lanes.left) return;
  lanes.path('limit', `M${end} 0V${top}`);
  if (end < lanes.right - 100)
    lanes.svg.append(svgElement('text', { x: end + 6, y: top / 2 }, 'end of this run'));
}

function latencyWords(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
}

const OUTCOME_WORDS: Readonly<Record<string, string>> = {
  fail: 'failed',
  unknown: 'may or may not have happened',
  dropped: 'never sent',
};

function pointWords({ kind, outcome, reason, s, ms }: Point): string {
  const result = outcome === 'ok' ? `answered after ${latencyWords(ms)}` : OUTCOME_WORDS[outcome];
  // the reason `lost` is of the answer, and must not be taken for a lost write
  const why = reason ? ` (${reason === 'lost' ? 'outcome unknown' : reason})` : '';
  return `${kind} due at ${s} s: ${result}${why}`;
}
