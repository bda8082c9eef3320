// What every output shows of throughput and latency: plain means over the rows of `performance`, and their shares.

import { groupBy } from '../../common/group.js';
import { NOTE_SEPARATOR } from '../../vocabulary/notes.js';
import { type Estimate, meanEstimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import type { Configuration } from '../derived/configurations.js';
import { completeRuns } from './settings.js';
import { type BlockValue, shareOfMeans } from './share.js';
import { type PerformanceRow, STATISTICS, type Statistic } from './table.js';

/** Null if no row has the statistic. */
type Estimates = Record<Statistic, Estimate | null>;

/** The reads, or the writes, of a setting: a bar, or a point of a curve. `trials` has the run of each of `rows`. */
export interface Mean extends Configuration, Pick<PerformanceRow, 'setting' | 'kind' | 'rate' | 'variant'> {
  rows: PerformanceRow[];
  means: Estimates;
  baseline: Mean | null;
  /** Each mean, divided by that of the baseline. */
  shares: Estimates;
  /** The notes of the rows. One that only some have ends with their number: `… in 2 of 6 trials`. */
  notes: string[];
}

export const performanceMeans = cached(async (data): Promise<Mean[]> => {
  const runs = new Map((await completeRuns(data)).map((run) => [run.run_id, run]));
  const table = await data.query<PerformanceRow>('FROM performance');
  const all = [...groupBy(table, ({ setting, kind }) => `${setting}\n${kind}`).values()].map((rows): Mean => {
    const { setting, kind, rate, variant } = rows[0]!;
    const trials = rows.flatMap(({ run_id }) => runs.get(run_id) ?? []);
    const means = eachStatistic((statistic) => {
      const values = rows.flatMap((row) => row[statistic] ?? []);
      return values.length > 0 ? meanEstimate(values) : null;
    });
    const alone = { baseline: null, shares: eachStatistic(() => null) };
    return {
      ...trials[0]!,
      trials,
      missed: 0,
      setting,
      kind,
      rate,
      variant,
      rows,
      means,
      notes: notesOf(rows),
      ...alone,
    };
  });
  for (const one of all) {
    const baseline = all.find(({ setting, kind }) => setting === one.rows[0]?.baseline && kind === one.kind);
    if (!baseline) continue;
    one.baseline = baseline;
    one.shares = eachStatistic((statistic) => shareOf(one, baseline, statistic));
  }
  return all;
});

/** Divides one mean by another. Null if one is missing, or the divisor is 0. */
export function shareOf(one: Mean, baseline: Mean, statistic: Statistic): Estimate | null {
  if (!one.means[statistic] || !baseline.means[statistic]?.value) return null;
  const valuesOf = ({ rows, trials }: Mean): BlockValue[] =>
    trials.flatMap(({ in_block: block }, i) => {
      const value = rows[i]?.[statistic];
      return value == null ? [] : { block, value };
    });
  return shareOfMeans(valuesOf(one), valuesOf(baseline));
}

/** Counts the trials whose percentile falls on requests that did not succeed. The mean of the other trials is then too low. */
export function countUnbounded({ rows }: Pick<Mean, 'rows'>, statistic: Statistic): number {
  const maxFailed = { p50_ms: 0.5, p99_ms: 0.01 }[statistic as string];
  if (maxFailed === undefined) return 0;
  const isKnownElsewhere = rows.some((row) => row[statistic] !== null);
  return rows.filter((row) => {
    const [failed, served] = [row.failed_per_s ?? 0, row.throughput_per_s ?? 0];
    return row[statistic] === null && failed > (isKnownElsewhere ? 0 : maxFailed * (failed + served));
  }).length;
}

function eachStatistic(estimate: (statistic: Statistic) => Estimate | null): Estimates {
  return Object.fromEntries(STATISTICS.map((name) => [name, estimate(name)])) as Estimates;
}

function notesOf(rows: readonly PerformanceRow[]): string[] {
  const all = rows.flatMap(({ note }) => note?.split(NOTE_SEPARATOR) ?? []);
  return [...groupBy(all, (note) => note)].map(([note, { length }]) =>
    length < rows.length ? `${note} in ${length} of ${rows.length} trials` : note,
  );
}
