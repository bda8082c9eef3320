// The trials of some configurations on one time axis.

import { NO_FAULT } from '../../vocabulary/faults.js';
import type { NodeMeasure } from '../../vocabulary/node-measures.js';
import type { Queryable } from '../core/query.js';
import { faultWindows } from '../derived/fault-windows.js';
import { type Impact, impactByRun, isUnrecovered, outageS, type RunImpact } from '../derived/impacts.js';
import { outageIntervals } from '../derived/outage-intervals.js';
import type { Drop } from '../outage/drops.js';
import { coursesByRun } from '../series/courses.js';
import { type Bin, usualWidthS } from './bins.js';
import { faultPeriods, marksByRun, type Step, stepsOf } from './milestones.js';
import { newLeadersByRun } from './new-leaders.js';
import { firstLeader, type NodeLine, nodeLines } from './node-use.js';
import { type PhaseRates, phaseRatesByRun } from './phase-rates.js';
import { allRuns } from './run.js';
import { dropsByRun, factorOfDrop, type RunDrop } from './run-drops.js';
import { type SentBin, sentRequests } from './sent-requests.js';
import { silenceOf } from './silences.js';
import { type AlignedRun, type RunToBin, storedSeries, type TimeRange, timeSeries } from './time-series.js';
import {
  type SeriesChoice,
  type SeriesKind,
  type SeriesResult,
  seriesContents,
  seriesCurves,
} from './timeline-series.js';

export interface Timeline {
  rows: TimelineRow[];
  range: TimeRange;
  /** Whether time 0 is the first fault of each run, and not the start of its workload. */
  startsAtFault: boolean;
  /** What the lines of the nodes show, if the rows have them. */
  nodeMeasure?: NodeMeasure | undefined;
}

/** The trial with the median outage. */
export interface TimelineRow {
  configuration: Impact;
  runId: string;
  bins: Bin[];
  /** Empty for a series. */
  sent: SentBin[];
  impact: RunImpact | undefined;
  /** The longest time without a response, if stored requests show exactly when it was. */
  silence?: TimeRange;
  /** The result of each fault, if the run has one for each, and when the fault came. */
  outages: (Partial<RunImpact> & { faultS: number })[];
  /** When each outage was: for a series, and for a run without a single fault from which to count. */
  outagePeriods: TimeRange[];
  /** Its times are those of the run, which begins at `-zeroS` on the axis. */
  drop?: (Drop & { zeroS: number }) | undefined;
  faultPeriods: TimeRange[];
  steps: Step[];
  newLeaders: { node: string; timeS: number }[];
  /** With the leader at the start, and the nodes that got a fault. */
  nodes?: { lines: NodeLine[]; leader: string | undefined; target: string | undefined } | undefined;
  /** Of all trials of the configuration, by run. Empty for a series. */
  phaseRates: ReadonlyMap<string, PhaseRates>;
  /** Only for an imported time series, which has a row for each operation type. */
  series?: SeriesResult;
}

/** Up to this zoom, a range keeps the bins of the whole run, so that a peak has the same height in both. */
const MAX_ZOOM_WITH_SAME_BINS = 3;

/** A configuration without any bin in the range has no row. By default, the range covers all runs. */
export async function timelineOf(
  data: Queryable,
  configurations: readonly Impact[],
  chosenRange?: TimeRange,
  { nodeMeasure, ...seriesChoice }: SeriesChoice & Pick<Timeline, 'nodeMeasure'> = {},
): Promise<Timeline> {
  const runs = await alignRuns(data, configurations);
  const whole: TimeRange = [
    Math.min(...runs.map(({ zeroS }) => 0 - zeroS)),
    Math.max(...runs.map(({ run, zeroS }) => run.duration_s - zeroS)),
  ];
  const range = chosenRange ?? whole;
  const wholeS = whole[1] - whole[0];
  const rangeS = range[1] - range[0];
  const imported = await seriesContents(data);
  const spanS = wholeS <= MAX_ZOOM_WITH_SAME_BINS * rangeS ? wholeS : rangeS;
  const stored = await storedSeries(data);
  const drops = await dropsByRun(data);
  const rankings = configurations.map((configuration) => trialsByOutage(configuration, runs, drops));
  const medians = rankings.map((ranked) => {
    const counted = ranked.filter(({ run }) => !imported.has(run.run_id));
    const drawable = counted.filter(({ run }) => stored.has(run.run_id));
    return middleOf(drawable) ?? middleOf(counted);
  });
  const drawn = await withSilences(
    data,
    medians.filter((median) => median !== undefined),
  );
  const binsByRun = await timeSeries(data, drawn, range, spanS);

  const rows: TimelineRow[] = [];
  for (const [index, configuration] of configurations.entries()) {
    const median = medians[index];
    const bins = (median && binsByRun.get(median.run.run_id)) ?? [];
    if (median && bins.length > 0) {
      const sent = await sentRequests(data, median, range, usualWidthS(bins));
      const silence = drawn.find(({ run }) => run === median.run)?.silence;
      const nodes = await nodesOf(data, median, nodeMeasure);
      rows.push({
        configuration,
        bins,
        sent,
        silence,
        nodes,
        ...(await resultsOf(data, median, configuration)),
      });
    }
    for (const { trials, series } of await seriesCurves(data, rankings[index] ?? [], range, seriesChoice)) {
      const trial = middleOf(trials.filter((candidate) => candidate.bins.length > 0));
      if (trial)
        rows.push({
          configuration,
          bins: trial.bins,
          sent: [],
          series,
          ...(await resultsOf(data, trial.aligned, configuration, series?.kind)),
        });
    }
  }
  return {
    rows,
    range: chosenRange ?? drawnPart(whole, rows),
    startsAtFault: runs.some(({ zeroS }) => zeroS > 0),
    nodeMeasure,
  };
}

async function nodesOf(
  data: Queryable,
  { run, zeroS }: AlignedRun,
  measure: NodeMeasure | undefined,
): Promise<TimelineRow['nodes']> {
  if (!measure) return undefined;
  const lines = (await nodeLines(data, run.run_id, measure)).map(({ node, points }) => ({
    node,
    points: points.map(({ timeS, value }) => ({ timeS: timeS - zeroS, value })),
  }));
  const leader = await firstLeader(data, run.run_id);
  return { lines, leader, target: run.target_node?.replaceAll(';', ', ') };
}

async function withSilences(data: Queryable, runs: readonly AlignedRun[]): Promise<RunToBin[]> {
  const marks = await marksByRun(data);
  const impacts = await impactByRun(data);
  const found: RunToBin[] = [];
  for (const aligned of runs) {
    const { run, zeroS } = aligned;
    const [faultS = 0] = faultPeriods(run, marks.get(run.run_id) ?? [])[0] ?? [];
    const gapS = impacts.get(run.run_id)?.longest_gap_s ?? 0;
    found.push({ ...aligned, silence: await silenceOf(data, aligned, faultS - zeroS, gapS) });
  }
  return found;
}

/** A trial that is not drawn may be longer than those that are. */
function drawnPart([fromS, toS]: TimeRange, rows: readonly TimelineRow[]): TimeRange {
  const endsS = rows.map(({ bins }) => bins.at(-1)?.toS ?? 0);
  return [fromS, endsS.length > 0 ? Math.min(toS, Math.max(...endsS)) : toS];
}

const middleOf = <T>(ranked: readonly T[]): T | undefined => ranked[Math.floor(ranked.length / 2)];

/** The time around the outages of a configuration. Undefined unless every trial had one fault under load, and recovered. */
export function rangeAroundOutage({ runs, inject_at_s, duration_s, faults }: Impact): TimeRange | undefined {
  const recoveredS = Math.max(1, ...runs.map(({ back_s }) => back_s ?? Infinity));
  if (!inject_at_s || inject_at_s < 0 || faults || recoveredS === Infinity) return undefined;
  return [-Math.min(inject_at_s, recoveredS / 3), Math.min(duration_s - inject_at_s, 2.2 * recoveredS)];
}

/** Aligns the runs at their faults, if all of these began under load. A run without a fault is shifted like the first that has one. */
async function alignRuns(data: Queryable, configurations: readonly Impact[]): Promise<AlignedRun[]> {
  const names = new Set(configurations.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const runs = (await allRuns(data)).filter(({ run_id }) => names.has(run_id));
  const marks = await marksByRun(data);
  const onsetOf = (run: AlignedRun['run']) => faultPeriods(run, marks.get(run.run_id) ?? [])[0]?.[0] ?? 0;
  const faulty = runs.filter(({ fault }) => fault !== NO_FAULT);
  const [first] = faulty;
  const canAlign = first && faulty.every((run) => onsetOf(run) > 0 && run.inject_at_s !== 0);
  return runs.map((run) => ({ run, zeroS: canAlign ? onsetOf(run) || onsetOf(first) : 0 }));
}

function trialsByOutage(
  { trials, runs: impacts }: Impact,
  all: readonly AlignedRun[],
  drops: ReadonlyMap<string, RunDrop[]>,
): AlignedRun[] {
  const dropOf = ({ run_id }: RunImpact) => drops.get(run_id)?.map(factorOfDrop)[0] ?? 1;
  const ranked = impacts.toSorted(
    (a, b) =>
      Number(isUnrecovered(a)) - Number(isUnrecovered(b)) ||
      outageS(a) - outageS(b) ||
      dropOf(a) - dropOf(b) ||
      (a.longest_gap_s ?? 0) - (b.longest_gap_s ?? 0),
  );
  // a failed run has no impact
  const names = new Set([...ranked, ...trials].map(({ run_id }) => run_id));
  return [...names].flatMap((name) => all.find(({ run }) => run.run_id === name) ?? []);
}

async function resultsOf(
  data: Queryable,
  { run, zeroS }: AlignedRun,
  configuration: Impact,
  kind: SeriesKind = 'request',
): Promise<Omit<TimelineRow, 'configuration' | 'bins' | 'sent'>> {
  const marks = (await marksByRun(data)).get(run.run_id) ?? [];
  const windows = run.faults ? (await faultWindows(data)).get(run.run_id) : undefined;
  const impact = configuration.runs.find(({ run_id }) => run_id === run.run_id);
  const periods = faultPeriods(run, marks);
  const outages = windows ?? [{ ...impact, inject_at_s: periods[0]?.[0] ?? 0 }];
  const countsFromFault = periods.length === 1 || windows !== undefined;
  const needsIntervals = !countsFromFault && impact?.disruption_s;
  const intervals = needsIntervals ? (await outageIntervals(data)).get(run.run_id) : undefined;
  const course = (await coursesByRun(data)).get(run.run_id)?.find((series) => series.kind === kind);
  const parts =
    course?.gaps.periods ?? intervals?.map(({ from_s, to_s }) => ({ fromS: from_s, toS: to_s })) ?? [];
  const drop = (await dropsByRun(data)).get(run.run_id)?.find((found) => found.kind === kind);
  const rates = [...(await phaseRatesByRun(data))];
  const newLeaders = (await newLeadersByRun(data)).get(run.run_id) ?? [];
  const shifted = ([fromS, toS]: TimeRange): TimeRange => [fromS - zeroS, toS - zeroS];
  return {
    phaseRates: new Map(
      rates.filter(([runId]) => configuration.trials.some(({ run_id }) => run_id === runId)),
    ),
    runId: run.run_id,
    impact,
    outages: outages.map((outage) => ({ ...outage, faultS: outage.inject_at_s - zeroS })),
    outagePeriods: parts.map(({ fromS, toS }) => shifted([fromS, toS])),
    drop: drop && { ...drop, zeroS },
    faultPeriods: periods.map(shifted),
    steps: stepsOf(run, marks).map(({ faults, period }) => ({ faults, period: shifted(period) })),
    newLeaders: newLeaders.map(({ node, time_s }) => ({ node, timeS: (time_s ?? 0) - zeroS })),
  };
}
