import { OK, REQUEST_OUTCOMES, type RequestArrays } from '../dataset/request-arrays.js';
import { type Digest, NumberedRows, spanOf } from './core/digest.js';
import { count, kind, result } from './core/result.js';

const emptySecond = (second: number, kind: string) => ({
  second,
  kind,
  offered: 0,
  ok: 0,
  fail: 0,
  unknown: 0,
  dropped: 0,
  within_100ms: 0,
  within_1s: 0,
  attempts: 0,
  served: 0,
});

/** Also has the seconds before the start of the load. */
export const SECONDS: Digest = {
  name: 'digest_seconds',
  columns: Object.keys(emptySecond(0, '')).map((name) => ({
    name,
    type: name === 'kind' ? 'VARCHAR' : 'BIGINT',
  })),
  rowsOf: ({ kinds, lateAfterNs }) => kinds.flatMap((one) => countSeconds(one, lateAfterNs)),
};

/** A log of years with few requests would get too many rows of zeros. */
const MAX_FILLED_S = 31 * 24 * 3600;

export const seconds = result({
  name: 'seconds',
  version: 2,
  minVersion: 1,
  row: 'a second of a run, for reads or for writes. A second without a request has a row of zeros',
  key: ['second', 'kind'],
  large: true,
  columns: [
    { name: 'second', type: 'INTEGER', about: 'Second of the workload, from 0', minimum: 0 },
    kind,
    count('offered', 'Requests that were due in this second'),
    count('ok', 'Requests due in this second that succeeded, however late'),
    count('fail', 'Requests due in this second that failed, and had no effect'),
    count('unknown', 'Requests due in this second that may have had an effect or not'),
    count('dropped', 'Requests due in this second that were never sent'),
    count('within_100ms', 'Requests due in this second that succeeded within 100 ms of when they were due'),
    count('within_1s', 'Requests due in this second that succeeded within 1 s of when they were due'),
    count('attempts', 'Attempts of all requests due in this second'),
    count('served?', 'Successes that ended in this second, however late'),
  ],
  digests: [SECONDS],
  perRun: withSilentSeconds('SELECT *, 1 AS definition FROM digest_seconds WHERE second >= 0'),
});

/** Adds the rows of zeros that version 1 lacks. A partial run gets none, because its silence may be a missing file. */
export function withSilentSeconds(rows: string): string {
  const { second: _second, kind: _kind, served: _served, ...counts } = emptySecond(0, '');
  const zeros = Object.keys(counts).map((name) => `0 AS ${name}`);
  return `
    WITH counted AS (${rows}), silent AS (
      FROM (
        SELECT run_id, kind, unnest(range(floor(duration_s)::BIGINT))::INTEGER AS second, ${zeros.join(', ')}, served, definition
        -- the oldest results have no \`served\`
        FROM (SELECT run_id, kind, 0 * max(served) AS served, max(definition) AS definition FROM counted GROUP BY ALL)
          JOIN runs USING (run_id) WHERE status = 'complete' AND duration_s <= ${MAX_FILLED_S}
      ) ANTI JOIN counted USING (run_id, kind, second)
    )
    SELECT * REPLACE (if(definition = 1 AND run_id IN (SELECT run_id FROM silent), 2, definition) AS definition)
    FROM (FROM counted UNION ALL BY NAME FROM silent) ORDER BY run_id, second, kind`;
}

function countSeconds(
  { kind, length, outcome, attempts, due, done }: RequestArrays,
  lateAfterNs: number,
): object[] {
  const rows = new NumberedRows((second) => emptySecond(second, kind));
  for (let i = 0; i < length; i++) {
    const row = rows.get(spanOf(due[i]!, 1e9));
    row.offered++;
    row.attempts += attempts[i]!;
    if (outcome[i] !== OK) {
      row[REQUEST_OUTCOMES[outcome[i]!]!]++;
      continue;
    }
    row.ok++;
    const waitNs = done[i]! - due[i]!;
    if (waitNs <= 1e8) row.within_100ms++;
    if (waitNs <= lateAfterNs) row.within_1s++;
    if (!Number.isNaN(waitNs)) rows.get(spanOf(done[i]!, 1e9)).served++;
  }
  return rows.all();
}
