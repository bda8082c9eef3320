// The columns that every figure's CSV file has: what a row is of, and the harm that its numbers leave out.

import { meanOf } from '../../../results/core/interval.js';
import { round } from '../../../results/derived/make-estimates.js';
import type { Trial } from '../../../results/derived/trials.js';
import { failedFraction, successRate } from '../../../results/performance/harm.js';
import type { Measured, MeasuredRow } from '../../../results/performance/measured.js';
import { databaseLabel } from '../../../vocabulary/databases.js';
import { NOT_KNOWN } from '../../../vocabulary/not-known.js';

export const CONTEXT_COLUMNS = [
  'system',
  'workers',
  'offered_per_s',
  'failed_fraction',
  'unrecovered_trials',
] as const;

/** Null stands for a value that is not known. */
export type RowContext = Record<(typeof CONTEXT_COLUMNS)[number], string | number | null>;

export type Measurements = ReadonlyMap<string, Measured[]>;

/** Adds what the trials achieved while the fault lasted. */
export function withMeasured<T extends { trials: Trial[] }>(
  configuration: T,
  byRun: Measurements,
): T & { measured: Measured[] } {
  return {
    ...configuration,
    measured: configuration.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []),
  };
}

/** @param measured what these trials achieved, in the operation types of the row */
export function rowContext(
  trials: readonly Trial[],
  measured: readonly (Measured | MeasuredRow)[],
): RowContext {
  const [first] = trials;
  const isNamed = first && (first.database !== NOT_KNOWN || first.database_label);
  const rates = trials.flatMap(({ offered_per_s }) => offered_per_s ?? []);
  const rows = measured as MeasuredRow[];
  const countsFailures = rows.some((row) => row.failed_per_s !== null && successRate(row) !== null);
  return {
    system: isNamed ? databaseLabel(first) : null,
    workers: first?.workers ?? null,
    offered_per_s: rates.length > 0 ? round(meanOf(rates)) : null,
    failed_fraction: countsFailures ? round(failedFraction({ rows })) : null,
    unrecovered_trials: countUnrecovered(trials),
  };
}

/** Zero needs every trial to be known to have recovered. */
function countUnrecovered(trials: readonly Trial[]): number | null {
  const { length } = trials.filter(({ has_recovered }) => has_recovered === false);
  if (length > 0) return length;
  return trials.length > 0 && trials.every(({ has_recovered }) => has_recovered) ? 0 : null;
}
