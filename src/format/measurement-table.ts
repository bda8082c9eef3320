import { splitTable } from '../common/split-table.js';
import type { Queryable } from '../results/core/query.js';
import { limitedRuns } from '../results/derived/limits.js';
import { lostOfAllText } from './impact.js';
import { headingOf, NOT_MEASURED } from './measures.js';
import { formatOutageOfRun, formatStatedOutage } from './outage.js';
import { percent, returnCell } from './recovery.js';

const change = (values: readonly (number | null)[], format: (value: number) => string): string =>
  values.map((value) => (value === null ? '–' : format(value))).join(' → ');

/** What `check` judges, with the cells of the table of `failover`, and a row for each run. */
export async function measurementTable(data: Queryable, runId?: string): Promise<string> {
  const runs = (await limitedRuns(data, runId)).filter(
    ({ status, only_totals, is_stated }) => status !== 'failed' && (!only_totals || is_stated),
  );
  const hasReturns = runs.some(({ return_ending }) => return_ending !== null);
  const rows = runs.map(
    (run): Record<string, string> => ({
      run: run.run_id,
      [headingOf('disruption_s')]:
        (run.is_stated ? formatStatedOutage(run) : formatOutageOfRun(run)) ?? NOT_MEASURED,
      'errors, before → after': change([run.share_before, run.share_after], percent),
      'latency, before → after': change([run.latency_before_ms, run.latency_after_ms], (ms) => `${ms} ms`),
      [headingOf('lost_writes')]:
        run.lost_writes || run.verified_writes ? lostOfAllText([run]) : NOT_MEASURED,
      ...(hasReturns && { return: returnCell([run]) }),
    }),
  );
  const [first] = rows;
  return first ? `\n${splitTable(Object.keys(first), rows)}` : '';
}
