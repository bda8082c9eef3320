// What `timeline` and `leader-or-follower` say about a timeline.

import { counted } from '../../../common/counted.js';
import { formatSomeLost } from '../../../format/impact.js';
import {
  asOutage,
  formatMeanOutage,
  formatSickness,
  formatStall,
  NO_LONG_OUTAGE,
  NO_OUTAGE,
  NOT_RECOVERED,
  withThreshold,
} from '../../../format/outage.js';
import { formatPhaseRates } from '../../../format/phase-rates.js';
import { faultOnRole, joinWithCommas, NO_FAULT_STATED, onRole } from '../../../format/phrases.js';
import { bareText, runReading } from '../../../format/readings.js';
import { isOwnLoad, isStated } from '../../../results/core/run-filters.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import { type Impact, isUnrecovered } from '../../../results/derived/impacts.js';
import { usualWidthS } from '../../../results/runs/bins.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { meanRates, type SeriesResult } from '../../../results/runs/timeline-series.js';
import { CONTROL_FAULT, NO_FAULT } from '../../../vocabulary/faults.js';
import { BACK_FOR_S, LATE_AFTER_S } from '../../../vocabulary/recovery.js';
import { FILLING_WORKLOAD } from '../../../vocabulary/workloads.js';
import { type Choices, labelFor } from '../choices.js';
import { allNames } from '../text/names.js';
import { describeRange } from '../text/range.js';
import { hasBacklogPeak, latenciesOf } from './marks.js';
import {
  endedEarlyWords,
  isSeries,
  precisionSentence,
  type SeriesRow,
  seriesOutcome,
  totalRange,
} from './series-numbers.js';

const LATENCY_NAMES = {
  mean_ms: 'mean latency',
  p50_ms: 'median latency',
  p95_ms: 'p95 latency',
  p99_ms: 'p99 latency',
  max_ms: 'maximum latency',
  ofRequests: 'latency of the slowest success',
};

/** The statistics of latency that these rows show. */
export function latencyNames({ rows }: Pick<Timeline, 'rows'>): string[] {
  const measured = rows.filter((row) => latenciesOf(row).length > 0);
  return [...new Set(measured.map(({ series }) => LATENCY_NAMES[series?.statistic ?? 'ofRequests']))];
}

/** Returns `Crash of the leader, as stated`. */
export function faultHeading(configuration: Configuration, choices: Choices): string {
  const label = labelFor(choices, allNames(configuration));
  if (configuration.fault === NO_FAULT || configuration.fault === CONTROL_FAULT)
    return label ?? formatNoFault(configuration) ?? faultOnRole(configuration);
  const name = label ? `${label} ${onRole(configuration.target_role)}` : faultOnRole(configuration);
  return joinWithCommas(name, isStated(configuration) && 'as stated');
}

/** A user's file counts as a run without a fault unless its owner states one, but that does not prove that there was none. */
export function formatNoFault(run: Pick<Configuration, 'source' | 'workload' | 'fault'>): string | undefined {
  return run.source === 'imported' && isOwnLoad(run) && run.fault === NO_FAULT ? NO_FAULT_STATED : undefined;
}

/** Returns `quorum, batch=8`: the imported parameters that differ among all. The name of a column of throughput is one of them. */
export function formatParameter(configuration: Configuration, all: readonly Configuration[]): string {
  const parametersOf = ({ client_settings }: Configuration): Record<string, unknown> =>
    JSON.parse(client_settings ?? '{}');
  const needsName = /^([\d.-].*|true|false|on|off|yes|no|none)$/i;
  return Object.entries(parametersOf(configuration))
    .filter(([name, value]) => all.some((other) => parametersOf(other)[name] !== value))
    .map(([name, value]) => (needsName.test(String(value)) ? `${name}=${value}` : value))
    .join(', ');
}

/** Returns `outage of 7.1 s`, or `no response for 0.7 s, no outage over 1 s`. Times are means over trials. */
export function outcomeOf(configuration: Impact): string {
  const { runs } = configuration;
  const stall = formatStall(configuration);
  // beside such a gap, `no outage over 1 s` would be a contradiction
  const isLongStall = stall && runs.some(({ longest_gap_s }) => (longest_gap_s ?? 0) > LATE_AFTER_S);
  const outage = formatMeanOutage(configuration, { isShort: true, wording: asOutage });
  const isContradicted = isLongStall && outage?.startsWith(NO_OUTAGE);
  return joinWithCommas(
    formatSomeLost(runs, false),
    stall,
    !isContradicted && withThreshold(outage),
    runs.every(formatSickness) && runs[0] && formatSickness(runs[0]),
  );
}

/** More trials than this are given as a range. */
const MAX_LISTED_TRIALS = 5;

/** Returns `outage of 6.0 s (other trials: 5.9, 7.9 s)`. */
export function trialOutcome(row: TimelineRow): string {
  const { configuration, runId, impact, series } = row;
  if (series) return seriesTrialOutcome(series, runId);
  const outcome = outcomeOf({ ...configuration, runs: impact ? [impact] : [] });
  const others = configuration.runs.filter((run) => run !== impact);
  const measure =
    impact?.disruption_s || others.some((run) => run.disruption_s) ? 'disruption_s' : 'longest_gap_s';
  const readings = others.flatMap((run) => runReading(run, measure) ?? []).sort((a, b) => a.value - b.value);
  const lengths = readings.map(bareText);
  const list = lengths.length > MAX_LISTED_TRIALS ? `${lengths[0]} to ${lengths.at(-1)}` : lengths.join(', ');
  const isOfOutage = measure === 'disruption_s' || /\d/.test(outcome.replace(NO_LONG_OUTAGE, ''));
  const ofOthers = joinWithCommas(isOfOutage && list && `${list} s`, formatSomeLost(others, false));
  const rates = impact?.disruption_s ? '' : formatPhaseRates([row.phaseRates.get(runId) ?? []].flat());
  return joinWithCommas(rates, ofOthers ? `${outcome} (other trials: ${ofOthers})` : outcome);
}

function seriesTrialOutcome(series: SeriesResult, runId: string): string {
  const [own = [], others = []] = [true, false].map((isDrawn) =>
    series.trials.filter(({ run_id }) => (run_id === runId) === isDrawn),
  );
  const listed = others.length > MAX_LISTED_TRIALS ? [others] : others.map((trial) => [trial]);
  const hasGaps = series.trials.some(({ longest_gap_s }) => longest_gap_s);
  const gaps = hasGaps && joinWithCommas(...listed.map(totalRange));
  const outcome = seriesOutcome({ ...series, trials: own, means: meanRates(own) });
  const unit = own.some((trial) => trial.gaps) ? 's' : 's at zero';
  const ofOthers = joinWithCommas(gaps && `${gaps} ${unit}`, endedEarlyWords({ trials: others }));
  return ofOthers ? `${outcome} (other trials: ${ofOthers})` : outcome;
}

/** Like `outcomeOf`. Where no trial had an outage, the cost of the fault is in the rates, which then come first. */
export function meanOutcome({ configuration, phaseRates }: TimelineRow): string {
  const hasOutage = configuration.runs.some(({ disruption_s }) => disruption_s);
  const rates = !hasOutage && formatPhaseRates([...phaseRates.values()]);
  const scope =
    phaseRates.size < configuration.trials.length ? ` (in ${counted(phaseRates.size, 'trial')})` : '';
  return joinWithCommas(rates && rates + scope, outcomeOf(configuration));
}

/** What a reader needs to understand the numbers in the picture. */
export function timelineNotes({ rows }: Timeline): string[] {
  return [...requestNotes(rows.filter((row) => !isSeries(row))), ...seriesNotes(rows.filter(isSeries))];
}

/** Responses may resume before the outage ends. Empty if no drawn trial has one that ends. */
export function outageDefinition({ rows }: Timeline): string {
  const hasEnd = rows.some(({ outages }) => outages.some(({ back_s }) => back_s));
  return hasEnd ? `An outage ends with the last failure or response over ${LATE_AFTER_S} s.` : '';
}

function seriesNotes(rows: SeriesRow[]): string[] {
  if (rows.length === 0) return [];
  const mergedS = rows.flatMap(({ series }) => series.mergedS);
  const latency = latencyNames({ rows }).length > 0 ? ' and the highest latency' : '';
  return [
    precisionSentence(rows),
    mergedS.length > 0
      ? `Bins of ${describeRange(mergedS)} s show the mean throughput${latency}; sharp drops are kept.`
      : '',
  ];
}

function requestNotes(rows: readonly TimelineRow[]): string[] {
  if (rows.length === 0) return [];
  const usualWidthsS = rows.map(({ bins }) => usualWidthS(bins));
  return [
    `Bins: ${describeRange(usualWidthsS)} s${rows.some(hasBacklogPeak) ? '; the cut-off peak is the backlog draining' : ''}.`,
  ];
}

/** How to read the marks. */
export function timelineDetails({ rows }: Timeline): string[] {
  return [
    rows.some(({ series }) => series?.trials.some(({ missing_s }) => missing_s > 0)) &&
      'Intervals without data are not counted as zero.',
    rows.some(({ series }) => series?.means.during_per_s !== undefined) &&
      !rows.some(({ configuration }) => configuration.lifted) &&
      '“During” is from the fault to the end of the run.',
    rows.some(({ silence }) => silence) &&
      '“No response” is the longest time without a success after the fault.',
    rows.some(({ newLeaders }) => newLeaders.length > 0) && 'A dashed vertical line marks a new leader.',
    !rows.every(isSeries) && 'Throughput counts successes when they end.',
    rows.some(({ sent }) => sent.some(({ late, failed }) => late + failed > 0)) &&
      'Requests start when they are due, even if they have to queue in the client.',
    rows.some(({ configuration }) => configuration.runs.some(isUnrecovered)) &&
      `“${NOT_RECOVERED}” means that the run ended before service had recovered for ${BACK_FOR_S} s.`,
    rows.some(({ configuration }) => configuration.workload === FILLING_WORKLOAD) &&
      'The workload first fills the store, and writes that find it locked fail.',
  ].flatMap((sentence) => sentence || []);
}
