// Means and ratios over the rows of `performance`. The table `performance_summary` and every other output
// take them from here.

import { groupBy } from '../../common/group.js';
import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import { NOTES } from '../../vocabulary/notes.js';
import { isFurtherPercentile, isPercentile, PERCENTILE_FACTS } from '../../vocabulary/percentiles.js';
import { type Estimate, meanEstimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import { systemNumbers } from '../derived/system-numbers.js';
import { systemKey } from '../derived/systems.js';
import { type AttemptedConfiguration, attemptedConfigurations } from './attempted.js';
import { type MatchedBaseline, matchedBaselines } from './baseline-windows.js';
import { baselineOnSameMachine } from './machine-baseline.js';
import { type MeasuredRow, withMeasurements } from './measured.js';
import { impreciseSummaries } from './precision.js';
import { type BlockValue, divisorOf, pValue, type RatioEstimate, ratioOfMeans } from './ratio.js';
import { notesOnGain, notesOnInjector, notesOnMeans, notesOnPairing } from './summary-notes.js';
import { METRICS, type PerformanceRow, STATISTICS, type Statistic } from './table.js';

/** One operation type of a configuration, over all trials. A figure draws it as a bar or a point. */
export interface ConfigurationSummary extends AttemptedConfiguration {
  /** Null if no row has the statistic, or if a percentile falls on failed requests. */
  means: Record<Statistic, Estimate | null>;
  baseline: ConfigurationSummary | null;
  /** The baseline's trials in this configuration's window. Its own `rows` may have another. */
  baselineRows: MeasuredRow[];
  /** The divisor of each ratio: the mean of `baselineRows`, over the blocks that the ratio uses. */
  baselineMeans: Record<Statistic, number | null>;
  ratios: Record<Statistic, RatioEstimate | null>;
  /** The notes of the rows, and what the means and ratios leave out. */
  notes: string[];
  /** Whether figures draw its trials in place of a confidence interval. */
  isImprecise: boolean;
  /** The position of its system among those of the dataset, from 0. */
  systemNumber: number;
}

/** A study tests its control four times (throughput and p99, for reads and writes), and these share 5%. */
const CONTROL_SIGNIFICANCE_LEVEL = 0.05 / 4;

/** Summarizes every configuration and operation type that was attempted, even if all of its runs failed. */
export const configurationSummaries = cached(async (data): Promise<ConfigurationSummary[]> => {
  const configurations = await attemptedConfigurations(data);
  const summaries = configurations.map(averageTrials);
  const matches = new Map<string, MatchedBaseline>();
  for (const match of await matchedBaselines(data))
    for (const { run_id } of match.fault.trials) matches.set(run_id, match);
  const withoutFault = summaries.filter(({ fault }) => fault === NO_FAULT);
  for (const summary of summaries) {
    const baseline = findBaseline(summary, withoutFault);
    if (baseline) addRatios(summary, baseline, rowsInWindow(summary, baseline, matches));
  }
  for (const summary of summaries)
    summary.notes.push(...notesOnInjector(summary, summaries), ...notesOnGain(summary, summaries));
  for (const summary of impreciseSummaries(summaries)) summary.isImprecise = true;
  const numbers = await systemNumbers(data, summaries);
  for (const summary of summaries) summary.systemNumber = numbers.get(systemKey(summary)) ?? 0;
  return summaries;
});

/** The summaries that have rows in `performance`. */
export const measuredSummaries = cached(async (data): Promise<ConfigurationSummary[]> => {
  const summaries = await configurationSummaries(data);
  return summaries.filter(isMeasured);
});

export function isMeasured({ rows }: Pick<ConfigurationSummary, 'rows'>): boolean {
  return rows.length > 0;
}

export function averageTrials(configuration: AttemptedConfiguration): ConfigurationSummary {
  const means = eachStatistic((statistic) => meanOverTrials(configuration.rows, statistic));
  return {
    ...configuration,
    means,
    notes: notesOnMeans(configuration, means),
    isImprecise: false,
    systemNumber: 0,
    baseline: null,
    baselineRows: [],
    baselineMeans: eachStatistic(() => null),
    ratios: eachStatistic(() => null),
  };
}

export function meanOverTrials(
  rows: readonly Pick<PerformanceRow, Statistic>[],
  statistic: Statistic,
): Estimate | null {
  if (countUnbounded({ rows }, statistic) > 0) return null;
  const values: number[] = [];
  for (const { [statistic]: value } of rows) if (value !== null) values.push(value);
  return values.length > 0 ? meanEstimate(values) : null;
}

/** May return a baseline whose runs all failed, so that a note can say why there is no ratio. */
function findBaseline(
  summary: ConfigurationSummary,
  summaries: readonly ConfigurationSummary[],
): ConfigurationSummary | undefined {
  const candidates = summaries.filter(({ kind }) => kind === summary.kind);
  const measured = candidates.filter(isMeasured);
  const [firstRow] = summary.rows;
  if (!firstRow) return baselineOnSameMachine(summary, measured);

  const namedInRow = measured.find(({ setting }) => setting === firstRow.baseline);
  if (namedInRow) return namedInRow;

  const failed = candidates.filter((candidate) => !isMeasured(candidate));
  return baselineOnSameMachine(summary, failed);
}

function rowsInWindow(
  summary: ConfigurationSummary,
  baseline: ConfigurationSummary,
  matches: ReadonlyMap<string, MatchedBaseline>,
): MeasuredRow[] {
  const match = matches.get(summary.rows[0]?.run_id ?? '');
  const byRun = groupBy(match?.measurements ?? [], ({ run_id }) => run_id);
  return baseline.rows.map((row) => withMeasurements(row, byRun.get(row.run_id)));
}

/** Changes the summary in place, because figures recognize a summary by its identity. */
function addRatios(
  summary: ConfigurationSummary,
  baseline: ConfigurationSummary,
  rows: PerformanceRow[],
): void {
  if (!isMeasured(baseline)) {
    summary.notes.push(NOTES.baselineFailed);
    return;
  }
  Object.assign(summary, relativeTo(summary, baseline, rows));

  const pairedMetric = METRICS.find((metric) => summary.ratios[metric]?.paired);
  if (pairedMetric) {
    const notes = notesOnPairing(blockValues(summary, pairedMetric), blockValues({ rows }, pairedMetric));
    summary.notes.push(...notes);
  }
  if (summary.fault === CONTROL_FAULT && differsFromBaseline(summary))
    summary.notes.push(NOTES.controlDiffers);
}

type Trials = Pick<ConfigurationSummary, 'rows'>;

/** Returns a copy of the summary with its ratios to `baseline`, whose trials are `rows`. */
export function relativeTo(
  summary: ConfigurationSummary,
  baseline: ConfigurationSummary,
  rows = baseline.rows,
): ConfigurationSummary {
  const baselineMeans = eachStatistic((statistic) => {
    if (!meanOverTrials(rows, statistic)) return null;
    const own = summary.means[statistic] ? blockValues(summary, statistic) : [];
    return divisorOf(own, blockValues({ rows }, statistic));
  });
  const ratios = eachStatistic((statistic) => ratioOf(summary, { rows }, statistic));
  return { ...summary, baseline, baselineRows: rows, baselineMeans, ratios };
}

/** Divides one mean by another. Null if either is missing, or if the divisor is 0. */
export function ratioOf(own: Trials, baseline: Trials, statistic: Statistic): RatioEstimate | null {
  if (!meanOverTrials(own.rows, statistic) || !meanOverTrials(baseline.rows, statistic)) return null;
  const ratio = ratioOfMeans(blockValues(own, statistic), blockValues(baseline, statistic));
  return Number.isFinite(ratio.value) ? ratio : null;
}

function blockValues({ rows }: Trials, statistic: Statistic): BlockValue[] {
  const values: BlockValue[] = [];
  for (const row of rows) {
    const value = row[statistic];
    if (value !== null) values.push({ block: String(row.block_id), value });
  }
  return values;
}

function differsFromBaseline(control: ConfigurationSummary): boolean {
  return [control.ratios.throughput_per_s, control.ratios.p99_ms].some((ratio) => {
    const p = ratio ? pValue(ratio, 1) : null;
    return p !== null && p < CONTROL_SIGNIFICANCE_LEVEL;
  });
}

/**
 * Counts the trials whose percentile falls on failed requests, and so has no upper bound. If there are any,
 * the mean of the other trials would be too low.
 */
export function countUnbounded(
  { rows }: { rows: readonly Pick<PerformanceRow, Statistic>[] },
  statistic: Statistic,
): number {
  if (!isPercentile(statistic) || !rows.some((row) => row.failed_per_s)) return 0;
  const tailFraction = PERCENTILE_FACTS[statistic].tailPercent / 100;

  const rowsWithoutValue = rows.filter((row) => row[statistic] === null);
  // If some trial has the percentile, any failure explains why another lacks it. Otherwise it may never have
  // been recorded, and is only known to be unbounded where failures fill the whole tail. Runs of earlier
  // releases lack the further percentiles, even beside runs that have them.
  const wasRecorded = rowsWithoutValue.length < rows.length && !isFurtherPercentile(statistic);
  const unboundedRows = rowsWithoutValue.filter((row) => {
    const failedPerS = row.failed_per_s ?? 0;
    const requestsPerS = failedPerS + (row.throughput_per_s ?? 0);
    return wasRecorded ? failedPerS > 0 : failedPerS > tailFraction * requestsPerS;
  });
  return unboundedRows.length;
}

/** Builds an object with a value for each statistic. */
export function eachStatistic<T>(compute: (statistic: Statistic) => T): Record<Statistic, T> {
  const entries = STATISTICS.map((statistic) => [statistic, compute(statistic)]);
  return Object.fromEntries(entries);
}
