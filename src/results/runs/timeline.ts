// The trials of some configurations on one time axis.

import { NO_FAULT } from '../../vocabulary/faults.js';
import type { Queryable } from '../core/query.js';
import { faultWindows } from '../derived/fault-windows.js';
import { type Impact, isUnrecovered, outageS } from '../derived/impacts.js';
import type { Bin } from './bins.js';
import { faultPeriods, type Milestone, marksByRun, milestonesOf } from './milestones.js';
import { allRuns } from './run.js';
import { type AlignedRun, type TimeRange, timeSeries } from './time-series.js';
import {
  type Curves,
  type SeriesChoice,
  type SeriesResult,
  seriesContents,
  seriesCurves,
} from './timeline-series.js';

export interface Timeline {
  rows: TimelineRow[];
  range: TimeRange;
  /** Whether time 0 is the first fault of each run, and not the start of its workload. */
  startsAtFault: boolean;
}

export interface TimelineRow {
  configuration: Impact;
  /** The trial with the median outage. The milestones and the fault periods are its own. */
  median: Bin[];
  others: Bin[][];
  milestones: Milestone[];
  faultPeriods: TimeRange[];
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
  seriesChoice: SeriesChoice = {},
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
  const counted = await timeSeries(
    data,
    runs.filter(({ run }) => !imported.has(run.run_id)),
    range,
    wholeS <= MAX_ZOOM_WITH_SAME_BINS * rangeS ? wholeS : rangeS,
  );
  const rows: TimelineRow[] = [];
  for (const configuration of configurations) {
    const ranked = trialsByOutage(configuration, runs);
    const trials = ranked.map((aligned) => ({ aligned, bins: counted.get(aligned.run.run_id) ?? [] }));
    for (const curves of [{ trials }, ...(await seriesCurves(data, ranked, range, seriesChoice))]) {
      const row = await rowOf(data, configuration, curves);
      if (row) rows.push(row);
    }
  }
  return { rows, range, startsAtFault: runs.some(({ zeroS }) => zeroS > 0) };
}

async function rowOf(
  data: Queryable,
  configuration: Impact,
  { trials, series }: Curves,
): Promise<TimelineRow | undefined> {
  const drawn = trials.filter(({ bins }) => bins.length > 0);
  const median = drawn[Math.floor(drawn.length / 2)];
  if (!median) return undefined;
  return {
    configuration,
    median: median.bins,
    others: drawn.filter((trial) => trial !== median).map(({ bins }) => bins),
    ...(await eventsOf(data, median.aligned, configuration)),
    series,
  };
}

/** The time around the outages of a configuration. Undefined unless every trial had one fault under load, and recovered. */
export function rangeAroundOutage({ runs, inject_at_s, duration_s, faults }: Impact): TimeRange | undefined {
  const recoveredS = Math.max(1, ...runs.map(({ back_s }) => back_s ?? Infinity));
  if (!inject_at_s || inject_at_s < 0 || faults || recoveredS === Infinity) return undefined;
  return [-Math.min(inject_at_s, recoveredS / 3), Math.min(duration_s - inject_at_s, 1.8 * recoveredS)];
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

function trialsByOutage({ trials, runs: impacts }: Impact, all: readonly AlignedRun[]): AlignedRun[] {
  const ranked = impacts.toSorted(
    (a, b) =>
      Number(isUnrecovered(a)) - Number(isUnrecovered(b)) ||
      outageS(a) - outageS(b) ||
      (a.longest_gap_s ?? 0) - (b.longest_gap_s ?? 0),
  );
  // a failed run has no impact
  const names = new Set([...ranked, ...trials].map(({ run_id }) => run_id));
  return [...names].flatMap((name) => all.find(({ run }) => run.run_id === name) ?? []);
}

async function eventsOf(
  data: Queryable,
  { run, zeroS }: AlignedRun,
  configuration: Impact,
): Promise<Pick<TimelineRow, 'milestones' | 'faultPeriods'>> {
  const marks = (await marksByRun(data)).get(run.run_id) ?? [];
  const windows = run.faults ? (await faultWindows(data)).get(run.run_id) : undefined;
  const impact = configuration.runs.find(({ run_id }) => run_id === run.run_id);
  return {
    milestones: milestonesOf(run, marks, impact, windows).map(({ type, timeS }) => ({
      type,
      timeS: timeS - zeroS,
    })),
    faultPeriods: faultPeriods(run, marks).map(([fromS, toS]) => [fromS - zeroS, toS - zeroS]),
  };
}
