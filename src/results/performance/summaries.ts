// Means and ratios over the rows of `performance`. The table `performance_summary` and every other output take them from here.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import { NOTE_SEPARATOR, NOTES } from '../../vocabulary/notes.js';
import { type Estimate, meanEstimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import { type Attempted, attemptedConfigurations } from './attempted.js';
import { baselineAmong } from './configurations.js';
import { countExcluded } from './excluded-runs.js';
import { type BlockValue, pairedBlocks, pValue, type RatioEstimate, ratioOfMeans } from './ratio.js';
import { METRICS, type PerformanceRow, STATISTICS, type Statistic } from './table.js';

/** The reads, or the writes, of a configuration: a bar, or a point of a curve. */
export interface ConfigurationSummary extends Attempted {
  /** Null if no row has the statistic, or if a percentile falls on failed requests. */
  means: Record<Statistic, Estimate | null>;
  baseline: ConfigurationSummary | null;
  ratios: Record<Statistic, RatioEstimate | null>;
  /** The notes of the rows. One that only some have ends with their number: `… in 2 of 6 trials`. */
  notes: string[];
}

/** Every configuration and operation type that was attempted, also if all of its runs failed. */
export const configurationSummaries = cached(async (data): Promise<ConfigurationSummary[]> => {
  const all = (await attemptedConfigurations(data)).map(summarize);
  for (const mean of all) {
    const baseline = findBaseline(mean, all);
    if (!baseline) continue;
    if (!isMeasured(baseline)) {
      mean.notes.push(NOTES.baselineFailed);
      continue;
    }
    mean.baseline = baseline;
    mean.ratios = eachStatistic((statistic) => ratioOf(mean, baseline, statistic));
    mean.notes.push(...pairingNotes(mean, baseline));
    if (mean.fault === CONTROL_FAULT && differsClearly(mean)) mean.notes.push(NOTES.controlDiffers);
  }
  return all;
});

export const isMeasured = ({ rows }: Pick<ConfigurationSummary, 'rows'>): boolean => rows.length > 0;

/** The summaries that have rows in `performance`. */
export const measuredSummaries = cached(async (data) =>
  (await configurationSummaries(data)).filter(isMeasured),
);

function findBaseline(
  mean: ConfigurationSummary,
  all: readonly ConfigurationSummary[],
): ConfigurationSummary | undefined {
  const ofKind = all.filter(({ kind }) => kind === mean.kind);
  const measured = ofKind.filter(isMeasured);
  const [row] = mean.rows;
  if (!row) return baselineAmong(mean, measured);
  const failed = ofKind.filter((other) => !isMeasured(other));
  return measured.find(({ setting }) => setting === row.baseline) ?? baselineAmong(mean, failed);
}

function summarize(attempted: Attempted): ConfigurationSummary {
  const { rows } = attempted;
  const means = eachStatistic((statistic) => {
    const values = rows.flatMap((row) => row[statistic] ?? []);
    return values.length > 0 && countUnbounded({ rows }, statistic) === 0 ? meanEstimate(values) : null;
  });
  const gaps = METRICS.flatMap((metric) => {
    const missing = rows.length - (means[metric]?.trials ?? rows.length);
    const withdrawn = rows.filter((row) => row[metric] === null && row.note?.includes(NOTES.withdrawn));
    return missing > withdrawn.length ? `no ${metric} in ${missing} of ${rows.length} trials` : [];
  });
  return {
    ...attempted,
    means,
    notes: [...notesOf(rows), ...gaps, ...failureNotes(attempted)],
    baseline: null,
    ratios: eachStatistic(() => null),
  };
}

function failureNotes(attempted: Attempted): string[] {
  if (!isMeasured(attempted)) return [];
  const [system, toolkit] = [countExcluded(attempted, 'system'), countExcluded(attempted, 'toolkit')];
  return [
    system > 0 && `the mean leaves out ${counted(system, 'failed run')}`,
    toolkit > 0 && `the mean leaves out ${counted(toolkit, 'run')} that the toolkit could not measure`,
  ].filter((note) => note !== false);
}

/** Divides one mean by another. Null if one is missing, or the divisor is 0. */
export function ratioOf(
  mean: ConfigurationSummary,
  baseline: ConfigurationSummary,
  statistic: Statistic,
): RatioEstimate | null {
  if (!mean.means[statistic] || !baseline.means[statistic]) return null;
  const ratio = ratioOfMeans(blockValues(mean, statistic), blockValues(baseline, statistic));
  return Number.isFinite(ratio.value) ? ratio : null;
}

function blockValues({ rows }: ConfigurationSummary, statistic: Statistic): BlockValue[] {
  return rows.flatMap(({ block_id, [statistic]: value }) =>
    value === null ? [] : { block: String(block_id), value },
  );
}

/** A study tests the throughput and the p99 of its control's reads and writes, so each test gets a quarter of 5%. */
function differsClearly({ ratios }: ConfigurationSummary): boolean {
  return [ratios.throughput_per_s, ratios.p99_ms].some(
    (ratio) => ratio && (pValue(ratio, 1) ?? 1) < 0.05 / 4,
  );
}

function pairingNotes(mean: ConfigurationSummary, baseline: ConfigurationSummary): string[] {
  const metric = METRICS.find((name) => mean.ratios[name]?.paired);
  if (!metric) return [];
  const [own, other] = [blockValues(mean, metric), blockValues(baseline, metric)];
  const blocks = pairedBlocks(own, other);
  const usesAll = [...own, ...other].every(({ block }) => blocks.includes(block));
  return usesAll ? [] : [`the ratio uses the ${blocks.length} blocks in common with the baseline`];
}

/** Counts the trials whose percentile falls on requests that did not succeed. The mean of the other trials is then too low. */
export function countUnbounded(
  { rows }: { rows: readonly Pick<PerformanceRow, Statistic>[] },
  statistic: Statistic,
): number {
  const maxFailed = { p50_ms: 0.5, p99_ms: 0.01 }[statistic as string];
  if (maxFailed === undefined) return 0;
  const isKnownElsewhere = rows.some((row) => row[statistic] !== null);
  return rows.filter((row) => {
    const [failed, served] = [row.failed_per_s ?? 0, row.throughput_per_s ?? 0];
    return row[statistic] === null && failed > (isKnownElsewhere ? 0 : maxFailed * (failed + served));
  }).length;
}

export function eachStatistic<T>(estimate: (statistic: Statistic) => T): Record<Statistic, T> {
  return Object.fromEntries(STATISTICS.map((name) => [name, estimate(name)])) as Record<Statistic, T>;
}

function notesOf(rows: readonly PerformanceRow[]): string[] {
  const all = rows.flatMap(({ note }) => note?.split(NOTE_SEPARATOR) ?? []);
  return [...groupBy(all, (note) => note)].map(([note, { length }]) =>
    length < rows.length || note === NOTES.leaderReplaced
      ? `${note} in ${length} of ${rows.length} trials`
      : note,
  );
}
