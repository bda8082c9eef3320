import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import type { Row } from '../../dataset/schema.js';
import { leadersIn } from '../../figures/parts/single-run/run.js';
import { formatRunOutcome } from '../../format/impact.js';
import { formatStatedOutage } from '../../format/outage.js';
import { formatFaultVariant, joinWithCommas, round } from '../../format/phrases.js';
import { seriesSentences } from '../../format/series.js';
import { countText } from '../../format/units.js';
import type { Queryable } from '../../results/core/query.js';
import { isStated } from '../../results/core/run-filters.js';
import { impactByRun, type RunImpact, statedOutageByRun } from '../../results/derived/impacts.js';
import {
  KEPT_SLOWEST,
  type RunEvent,
  type RunOverTime,
  runsOverTime,
  type TimedRequest,
} from '../../results/runs/over-time.js';
import { allRuns, faultWindow } from '../../results/runs/run.js';
import { seriesByRun } from '../../results/runs/series-summary.js';
import { NO_LEADER, SILENT_LEADER } from '../../vocabulary/events.js';
import { type RunTotals, runTotals } from './run-totals.js';
import type { Tabular } from './tabular.js';

/** A bar on the time axis. */
export interface Span {
  from_s: number;
  to_s: number;
  text: string;
}

/** What the page draws of one run. A page has up to a million requests, so they are lists of short numbers. */
export interface RunView extends RunTotals {
  id: string;
  /** `Down for 4.9 s, failover time 5.1 s; no write lost, 480 of 500 verified` */
  outcome: string;
  /** What is not drawn, or what the reader must know about the run. */
  notes: string[];
  duration_s: number;
  faults: Span[];
  leaders: (Span & { isNone: boolean })[];
  events: Tabular;
  requests: {
    /** For each request, how many ticks after the one before it was due. */
    gaps: number[];
    ticksPerS: number;
    /** 0 if the request did not succeed. */
    ms: number[];
    /** An index into `types`. */
    type: number[];
    types: Pick<TimedRequest, 'kind' | 'outcome' | 'reason'>[];
  };
  lost: [due_s: number, ms: number][];
  heat: [from_s: number, to_s: number, from_ms: number, to_ms: number, requests: number][];
  /** Null if the run has no downtime, as in a closed loop. */
  late: [from_s: number, to_s: number, share: number][] | null;
}

/**
 * @param maxRequests a run with more requests is thinned
 * @throws UserError for an unknown run
 */
export async function runViews(
  data: Queryable,
  ids: readonly string[],
  maxRequests: number,
): Promise<RunView[]> {
  const runs = new Map((await allRuns(data)).map((run) => [run.run_id, run]));
  const unknown = ids.find((id) => !runs.has(id));
  if (unknown !== undefined) throw new UserError(`unknown run: ${unknown}`);
  const impacts = await impactByRun(data);
  const courses = await runsOverTime(data, ids, maxRequests);
  const series = await seriesByRun(data);
  const views = ids.map((id, i) => viewOf(runs.get(id)!, impacts.get(id), courses[i]!));
  const stated = await statedOutageByRun(data);
  for (const view of views) {
    const { id, notes } = view;
    if (view.requests.gaps.length === 0) Object.assign(view, await runTotals(data, id));
    const outage = formatStatedOutage(stated.get(id) ?? {});
    if (outage) notes.push(`This run has no single requests, only its ${outage}.`);
    const summary = series.get(id);
    if (summary) notes.push(...seriesSentences(summary), SERIES_HINT);
  }
  return views;
}

const SERIES_HINT = 'This run is a time series, so it has no single requests to draw.';

const toMs = (seconds: number) => Number(seconds.toFixed(3));

function viewOf(run: Row<'runs'>, impact: RunImpact | undefined, course: RunOverTime): RunView {
  const { duration_s } = run;
  const { events, lost, heat, late } = course;
  return {
    id: run.run_id,
    outcome: impact ? formatRunOutcome(impact) : '',
    notes: [...statusNotes(run), ...requestNotes(course, impact)],
    duration_s,
    faults: faultSpans(run, events),
    leaders: leadersIn({ marks: events, duration_s }).map(({ node, time_s, detail }, i, all) => ({
      from_s: toMs(time_s),
      to_s: toMs(all[i + 1]?.time_s ?? duration_s),
      text: node || (detail === SILENT_LEADER ? SILENT_LEADER : NO_LEADER),
      isNone: !node,
    })),
    events: {
      names: ['time, s', 'event', 'node', 'detail'],
      rows: events.map(({ time_s, event, node, detail }) => [toMs(time_s), event, node, detail]),
    },
    requests: shortRequests(course, duration_s),
    lost: lost.map(({ due_s, wait_ms }) => [toMs(due_s), round(wait_ms, 3)]),
    heat: heat.map((one) => [
      one.time_s,
      one.time_s + one.width_s,
      round(one.from_ms, 3),
      round(one.to_ms, 3),
      one.operations,
    ]),
    late:
      impact?.downtime_s == null
        ? null
        : late.map(({ second, length_s, late_share }) => [
            second,
            toMs(second + length_s),
            round(late_share, 3),
          ]),
  };
}

function faultSpans(run: Row<'runs'>, events: readonly RunEvent[]): Span[] {
  const window = faultWindow(run, events);
  if (!window) return [];
  const injections = events.filter(({ event }) => event === 'fault_injected');
  if (injections.length < 2) {
    const text = joinWithCommas(formatFaultVariant(run), run.target_node, isStated(run) && 'as stated');
    return [{ from_s: toMs(window.from_s), to_s: toMs(window.to_s), text }];
  }
  return injections.map(({ time_s, fault_no, node }) => {
    const lift = events.find(
      (one) => one.event === 'fault_lifted' && one.fault_no === fault_no && one.time_s >= time_s,
    );
    return {
      from_s: toMs(time_s),
      to_s: toMs(Math.min(lift?.time_s ?? window.to_s, run.duration_s)),
      text: node ?? '',
    };
  });
}

/** Ticks are at most a millisecond, and so short that few requests share one. */
function shortRequests({ requests, stored }: RunOverTime, duration_s: number): RunView['requests'] {
  const ticksPerS = 10 ** Math.min(6, Math.max(3, Math.ceil(Math.log10((stored + 1) / (duration_s || 1)))));
  const ticks = requests.map(({ due_s }) => Math.round(due_s * ticksPerS));
  const types: RunView['requests']['types'] = [];
  const type = requests.map(({ kind, outcome, reason }) => {
    const known = types.findIndex(
      (one) => one.kind === kind && one.outcome === outcome && one.reason === reason,
    );
    return known >= 0 ? known : types.push({ kind, outcome, reason }) - 1;
  });
  return {
    gaps: ticks.map((tick, i) => tick - (ticks[i - 1] ?? 0)),
    ticksPerS,
    ms: requests.map(({ wait_ms }) => round(wait_ms ?? 0, 3)),
    type,
    types,
  };
}

function statusNotes({ status, status_reason, repeated, fault_confirmed }: Row<'runs'>): string[] {
  return [
    status !== 'complete' &&
      `This run ${status === 'failed' ? 'failed' : 'is not complete'}${status_reason ? `: ${status_reason}` : ''}.`,
    repeated && 'Another run replaces this one.',
    fault_confirmed === false && 'No evidence shows that its fault took effect.',
  ].filter((note) => typeof note === 'string');
}

function requestNotes(
  { requests, stored, harmless, heat }: RunOverTime,
  impact: RunImpact | undefined,
): string[] {
  if (stored === 0) {
    if (!impact) return [];
    const instead = heat.length > 0 ? ' The shades show when requests were answered, and how fast.' : '';
    const lost = impact.lost_writes ? ', so its lost writes are not drawn' : '';
    return [
      `To save space, the dataset lacks the single requests of this run${lost}. Its numbers were computed from all of them.${instead}`,
    ];
  }
  const drawable = stored - harmless;
  return [
    requests.every(({ outcome }) => outcome !== 'ok') && 'No request succeeded.',
    requests.length < drawable &&
      `${countText(requests.length)} of ${countText(drawable)} requests are drawn: all that failed or took over 1 s, the ${KEPT_SLOWEST} next slowest, and of the rest the slowest among neighbours.${impact?.lost_writes ? ' Every lost write is drawn.' : ''}`,
    harmless > 0 &&
      `Not drawn: ${counted(harmless, 'request')} that met another write or a checkpoint, or the end of the run.`,
  ].filter((note) => typeof note === 'string');
}
