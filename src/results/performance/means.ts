// Means and ratios over the rows of `performance`. The table `performance_summary` and every other output take them from here.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import { NOTE_SEPARATOR, NOTES } from '../../vocabulary/notes.js';
import { type Estimate, meanEstimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import { sourceNames } from './names.js';
import { type BlockValue, pairedBlocks, pValue, type RatioEstimate, ratioOfMeans } from './ratio.js';
import { failedRuns, isTrialOf, type Setting, settings } from './settings.js';
import { METRICS, type PerformanceRow, STATISTICS, type Statistic } from './table.js';

/** The reads, or the writes, of a configuration: a bar, or a point of a curve. `trials` has the run of each of `rows`. */
export interface Mean extends Setting, Pick<PerformanceRow, 'setting' | 'kind' | 'rate' | 'variant'> {
  /** The campaign or machine, in a dataset that has a configuration from several. */
  origin: string | null;
  rows: PerformanceRow[];
  /** Null if no row has the statistic, or if a percentile falls on failed requests. */
  means: Record<Statistic, Estimate | null>;
  baseline: Mean | null;
  ratios: Record<Statistic, RatioEstimate | null>;
  /** The notes of the rows. One that only some have ends with their number: `… in 2 of 6 trials`. */
  notes: string[];
}

export const performanceMeans = cached(async (data): Promise<Mean[]> => {
  const allSettings = await settings(data);
  const originOf = sourceNames(allSettings);
  const rowsByRun = groupBy(await data.query<PerformanceRow>('FROM performance'), ({ run_id }) => run_id);
  const all = allSettings.flatMap((setting) => {
    const rows = setting.trials.flatMap(({ run_id }) => rowsByRun.get(run_id) ?? []);
    const byKind = [...groupBy(rows, ({ kind }) => kind).values()];
    return byKind.map((ofKind) => meanOfRows(setting, ofKind, originOf(setting)));
  });
  const failed = await failedRuns(data);
  for (const mean of all) {
    const failures = failed.filter((run) => isTrialOf(run, mean)).length;
    if (failures > 0) mean.notes.push(`the mean leaves out ${counted(failures, 'failed run')}`);
    const baseline = all.find(
      ({ setting, kind }) => setting === mean.rows[0]?.baseline && kind === mean.kind,
    );
    if (!baseline) continue;
    mean.baseline = baseline;
    mean.ratios = eachStatistic((statistic) => ratioOf(mean, baseline, statistic));
    mean.notes.push(...pairingNotes(mean, baseline));
    if (mean.fault === CONTROL_FAULT && differsClearly(mean)) mean.notes.push(NOTES.controlDiffers);
  }
  return all;
});

function meanOfRows(setting: Setting, rows: PerformanceRow[], origin: string | null): Mean {
  const { setting: name, kind, rate, variant } = rows[0]!;
  const runIds = new Set(rows.map(({ run_id }) => run_id));
  const trials = setting.trials.filter(({ run_id }) => runIds.has(run_id));
  const means = eachStatistic((statistic) => {
    const values = rows.flatMap((row) => row[statistic] ?? []);
    return values.length > 0 && countUnbounded({ rows }, statistic) === 0 ? meanEstimate(values) : null;
  });
  const gaps = METRICS.flatMap((metric) => {
    const missing = rows.length - (means[metric]?.trials ?? rows.length);
    return missing > 0 ? `no ${metric} in ${missing} of ${rows.length} trials` : [];
  });
  return {
    ...setting,
    setting: name,
    trials,
    fault_confirmed: trials[0]?.fault_confirmed ?? null,
    kind,
    rate,
    variant,
    origin,
    rows,
    means,
    notes: [...notesOf(rows), ...gaps],
    baseline: null,
    ratios: eachStatistic(() => null),
  };
}

/** Divides one mean by another. Null if one is missing, or the divisor is 0. */
export function ratioOf(mean: Mean, baseline: Mean, statistic: Statistic): RatioEstimate | null {
  if (!mean.means[statistic] || !baseline.means[statistic]) return null;
  const ratio = ratioOfMeans(blockValues(mean, statistic), blockValues(baseline, statistic));
  return Number.isFinite(ratio.value) ? ratio : null;
}

function blockValues({ rows }: Mean, statistic: Statistic): BlockValue[] {
  return rows.flatMap(({ block_id, [statistic]: value }) =>
    value === null ? [] : { block: String(block_id), value },
  );
}

/** A study tests the throughput and the p99 of its control's reads and writes, so each test gets a quarter of 5%. */
function differsClearly({ ratios }: Mean): boolean {
  return [ratios.throughput_per_s, ratios.p99_ms].some(
    (ratio) => ratio && (pValue(ratio, 1) ?? 1) < 0.05 / 4,
  );
}

function pairingNotes(mean: Mean, baseline: Mean): string[] {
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
    length < rows.length ? `${note} in ${length} of ${rows.length} trials` : note,
  );
}
