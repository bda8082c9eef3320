// Turns the rows of one run, in the standard columns, into its totals.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { operationFailure } from '../../vocabulary/failures.js';
import { eachPercentile, PERCENTILE_COLUMNS } from '../../vocabulary/percentiles.js';
import { statedOutage, type Total, type TotalKind, type TotalsRun } from '../totals/run.js';
import { meansFailed, meansSucceeded } from '../totals/status.js';
import { numberOf, type QueryRow, textOf, wrongValue } from './settings.js';

export type Measured = Omit<TotalsRun, 'settings'>;

export function kindOf(row: QueryRow): TotalKind {
  const text = textOf(row, 'kind').toLowerCase() || ANY_REQUEST;
  if (text === 'read' || text === 'write' || text === ANY_REQUEST) return text;
  throw wrongValue('kind', 'read, write or null. Other operations belong in the column workload', text);
}

const RESULTS = ['throughput_per_s', 'mean_ms', ...PERCENTILE_COLUMNS];

export const hasResult = (row: QueryRow): boolean => RESULTS.some((name) => typeof row[name] === 'number');

/** A row without a result is a failure of its operation type. A status is obeyed, whatever the numbers. */
export function totalsOf(rows: readonly QueryRow[]): Measured {
  const counting = rows.filter((row) => !isMarkedFailed(row));
  const totals = counting.filter(hasResult).map(totalOf);
  const [outage_s = null, failover_s = null] = ['outage_s', 'failover_s'].map((name) => {
    const values = [...new Set(counting.flatMap((row) => numberOf(row, name) ?? []))];
    if (values.length > 1) throw wrongValue(name, 'one value for the reads and writes of a run', values);
    return values[0];
  });
  const outage = statedOutage(outage_s, failover_s);
  const failed = rows.filter((row) => isMarkedFailed(row) || (!hasResult(row) && !outage));
  const [kind, otherKind] = failed.map(kindOf).filter((own) => own !== ANY_REQUEST);
  const measured = { totals, ...(outage && { outage }) };
  if (kind && !otherKind) return { ...measured, failure: operationFailure(kind) };
  if (totals.length > 0 || outage) return measured;
  const marked = rows.find(isMarkedFailed);
  return { totals, failure: marked ? `its status is ${textOf(marked, 'status')}` : 'its row has no result' };
}

function isMarkedFailed(row: QueryRow): boolean {
  const status = textOf(row, 'status');
  if (status === '' || meansSucceeded(status)) return false;
  if (meansFailed(status)) return true;
  throw wrongValue(
    'status',
    'a word such as ok or failed, or a condition that is true for a success',
    status,
  );
}

function totalOf(row: QueryRow): Total {
  const throughput_per_s = numberOf(row, 'throughput_per_s');
  const fraction = numberOf(row, 'failed_fraction');
  const failed_per_s = numberOf(row, 'failed_per_s') ?? failedRate(throughput_per_s, fraction);
  return {
    kind: kindOf(row),
    seconds: numberOf(row, 'seconds') || null,
    throughput_per_s,
    failed_per_s,
    mean_ms: numberOf(row, 'mean_ms'),
    ...eachPercentile((_, column) => numberOf(row, column)),
    note: textOf(row, 'note') || (fraction && failed_per_s === null ? 'all requests failed' : null),
  };
}

function failedRate(throughput: number | null, fraction: number | null): number | null {
  if (!fraction) return fraction;
  if (throughput === 0 && fraction <= 1) return null;
  if (throughput !== null && fraction < 1) return (throughput * fraction) / (1 - fraction);
  throw wrongValue(
    'failed_fraction',
    'a number below 1, beside a throughput_per_s that counts successes',
    fraction,
  );
}
