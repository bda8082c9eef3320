import type { Catalog } from '../dataset/catalog.js';
import { boolean, type Column, double, nanoseconds, varchar } from '../dataset/schema.js';
import { amount, count, type Result, result, rowsSql } from '../results/core/result.js';
import { NOT_CALIBRATION } from '../results/core/run-filters.js';
import { CURVE_SHARES, latencies, NAMED_SHARES, SUMMARY_SHARES } from '../results/latencies.js';
import { recovery } from '../results/recovery.js';
import { seconds } from '../results/seconds.js';
import { serviceLevels, TRIALS_WITH_WINDOW } from '../results/service-levels.js';
import { NO_FAULT, UNAVAILABILITY_FAULTS } from '../vocabulary/faults.js';
import { ERROR_CLASSES, OPS, OUTCOMES } from '../vocabulary/outcomes.js';
import { OWN_WORKLOAD } from '../vocabulary/workloads.js';

type ColumnOf<R extends Result, N> = Extract<R['columns'][number], { name: N }>;
type NotNull<C> = C extends unknown ? Omit<C, 'optional'> : never;

function pickColumns<const R extends Result, N extends R['columns'][number]['name']>(
  { columns }: R,
  ...names: N[]
): ColumnOf<R, N>[] {
  return names.map((name) => columns.find((column) => column.name === name) as ColumnOf<R, N>);
}

/** Declares a column as not null, because the old table always had a value there. */
const notNull = <C extends Column>({ optional: _, ...column }: C) => column as NotNull<C>;

const formerResult: typeof result = (declaration) => result({ ...declaration, from: 'results' });

/** A window that the lift has shortened gets the next version, so that no release verifies it against the planned length. */
const windowDefinition = (version: number) => `if(definition < 2, ${version}, ${version + 1}) AS definition`;

// no earlier version had runs of an own load, and they lack values that its tables require
const CLIENT_RUNS = `JOIN runs USING (run_id) WHERE driver_role = 'client' AND workload <> '${OWN_WORKLOAD}'`;
const BENCHMARK_RUNS = `JOIN runs USING (run_id) WHERE driver_role <> 'client'`;

const op = varchar('op', 'exec is a write, query a read', { oneOf: OPS });
const OP = `if(kind = 'read', 'query', 'exec') AS op`;
const sqlList = (shares: readonly number[]) => `[${shares.map((share) => share.toExponential()).join(', ')}]`;

/** The results of earlier versions of this project. SQL can still query them, and datasets have them as files. */
export const FORMER_RESULTS = {
  availability: formerResult({
    name: 'availability',
    version: 2,
    key: [],
    row: 'a run with the client and a fault (superseded by the table recovery)',
    columns: [
      ...pickColumns(recovery, 'until_s', 'lift_s', 'leader_lost_s', 'new_leader_s', 'first_write_s'),
      ...pickColumns(recovery, 'first_read_s', 'back_s', 'degraded_s', 'without_service_s', 'longest_wait_s'),
      ...pickColumns(recovery, 'unknown_writes').map(notNull),
    ],
    perRun: `SELECT r.* FROM recovery r ${CLIENT_RUNS}`,
  }),
  client_windows: formerResult({
    name: 'client_windows',
    version: 3,
    minVersion: 2,
    key: ['from_s', 'to_s', 'kind'],
    row: 'the reads, or the writes, in the window of a fault, in a run with the client (superseded by the table service_levels)',
    columns: [
      ...pickColumns(serviceLevels, 'from_s', 'to_s', 'kind', 'seconds'),
      ...pickColumns(serviceLevels, 'served', 'offered', 'ok', 'fail', 'unknown', 'dropped').map(notNull),
      ...pickColumns(serviceLevels, 'within_100ms', 'within_1s').map(notNull),
      ...pickColumns(serviceLevels, 'p50_due_ms', 'p99_due_ms', 'p50_sent_ms', 'p99_sent_ms'),
    ],
    perRun: `SELECT s.* REPLACE (${windowDefinition(2)}) FROM service_levels s ${CLIENT_RUNS} AND ${NOT_CALIBRATION} AND NOT (from_s = 0 AND to_s = duration_s)
      AND served IS NOT NULL`,
  }),
  outages: formerResult({
    name: 'outages',
    version: 1,
    key: [],
    row: 'a run of the 2022 benchmark in which a node was lost (superseded by the table recovery)',
    columns: [
      ...pickColumns(recovery, 'outage_s', 'recovered', 'longest_gap_s').map(notNull),
      ...pickColumns(recovery, 'new_leader_s', 'lift_s'),
    ],
    perRun: `SELECT r.* FROM recovery r ${BENCHMARK_RUNS} AND target_role <> 'none' AND status <> 'failed'
      AND fault IN (${UNAVAILABILITY_FAULTS.map((kind) => `'${kind}'`).join(', ')})`,
  }),
  outcomes: formerResult({
    name: 'outcomes',
    version: 1,
    key: ['op', 'outcome', 'error_class'],
    row: 'the operations of a run of the 2022 benchmark with the same outcome and error (superseded by the table errors)',
    columns: [
      op,
      varchar('outcome', 'As in operations', { oneOf: OUTCOMES }),
      varchar('error_class', 'As in operations, or none', { oneOf: [...ERROR_CLASSES, 'none'] }),
      { ...count('n', 'Number of operations'), minimum: 1 },
      nanoseconds('latency_ns?', 'Sum of their latencies; null unless ok'),
    ],
    perRun: `SELECT run_id, ${OP}, error_class, n, wait_ns AS latency_ns,
        if(reason = 'run_ended', 'censored', if(outcome = 'unknown', 'indeterminate', outcome)) AS outcome
      FROM errors ${BENCHMARK_RUNS}`,
  }),
  percentiles: formerResult({
    name: 'percentiles',
    version: 1,
    key: ['op', 'share'],
    large: true,
    row: 'a percentile of latency of a run of the 2022 benchmark (superseded by the table latencies)',
    columns: [
      op,
      ...pickColumns(latencies, 'share'),
      nanoseconds('latency_ns', 'The percentile, never interpolated'),
    ],
    perRun: `SELECT run_id, ${OP}, share, since_due_ns AS latency_ns FROM latencies l ${BENCHMARK_RUNS} AND l.part = 'all'
      AND list_contains(if(kind = 'read', ${sqlList([...CURVE_SHARES, ...SUMMARY_SHARES])}, ${sqlList(SUMMARY_SHARES)}), share)`,
  }),
  response_times: formerResult({
    name: 'response_times',
    version: 2,
    key: ['part', 'kind', 'since', 'share'],
    large: true,
    row: 'a percentile of latency of the reads, or the writes, in a part of a run with the client (superseded by the table latencies)',
    columns: [
      ...pickColumns(latencies, 'part', 'kind'),
      varchar('since', 'due: from when the request was due; sent: from when it was first sent', {
        oneOf: ['due', 'sent'],
      }),
      ...pickColumns(latencies, 'share'),
      nanoseconds('time_ns', 'Latency'),
      ...pickColumns(latencies, 'n').map(notNull),
    ],
    perRun: `SELECT run_id, l.part, kind, since, share, time_ns, n
      FROM (SELECT run_id, part, kind, share, n, since_due_ns AS due, since_sent_ns AS sent FROM latencies)
        UNPIVOT (time_ns FOR since IN (due, sent)) l ${CLIENT_RUNS} AND share IN (${NAMED_SHARES.join(', ')})`,
  }),
  service: formerResult({
    name: 'service',
    version: 2,
    key: ['second', 'kind'],
    large: true,
    row: 'the reads, or the writes, of a second of a run with the client (superseded by the table seconds)',
    columns: [
      ...pickColumns(seconds, 'second', 'kind', 'offered', 'ok', 'fail', 'unknown', 'dropped'),
      ...pickColumns(seconds, 'within_100ms', 'within_1s', 'attempts'),
    ],
    perRun: `SELECT s.* FROM seconds s ${CLIENT_RUNS} AND offered > 0`,
  }),
  steady: formerResult({
    name: 'steady',
    version: 3,
    minVersion: 2,
    key: [],
    row: 'a run of the 2022 benchmark in which each worker made at least one read (superseded by the table service_levels)',
    columns: [
      amount('seconds', 's', 'From the last worker’s first read to the workload’s end'),
      double('reads_per_s', 'Number of successful reads, divided by seconds', { minimum: 0 }),
      amount('read_mean_ms?', 'ms', 'Mean latency of the successful reads; null if there were none'),
    ],
    perRun: `SELECT run_id, seconds, served / seconds AS reads_per_s, mean_ms AS read_mean_ms, ${windowDefinition(2)}
      FROM service_levels ${BENCHMARK_RUNS} AND from_s = 0 AND to_s = duration_s AND kind = 'read' AND served IS NOT NULL`,
  }),
  windows: formerResult({
    name: 'windows',
    version: 3,
    minVersion: 2,
    key: ['from_s', 'to_s'],
    row: 'the window of a fault in a run of the 2022 benchmark (superseded by the table service_levels)',
    columns: [
      ...pickColumns(serviceLevels, 'from_s', 'to_s', 'seconds'),
      double('reads_per_s', 'Successful reads per second in the window', { minimum: 0 }),
      amount(
        'p99_ms?',
        'ms',
        '99th percentile of latency of the reads under way in the window; null if there were none, or if less than 99 % succeeded',
      ),
      boolean('p99_at_least', 'True if over 1 % of the reads never succeeded, so that p99_ms has no value'),
    ],
    perRun: `SELECT run_id, s.from_s, s.to_s, seconds, served / seconds AS reads_per_s, p99_due_ms AS p99_ms,
        coalesce(p99_due_ms IS NULL AND offered > 0, false) AS p99_at_least, ${windowDefinition(2)}
      FROM service_levels s JOIN (${TRIALS_WITH_WINDOW}) own USING (run_id) WHERE kind = 'read' AND driver_role <> 'client'
        AND served IS NOT NULL AND (fault = '${NO_FAULT}' OR (s.from_s = own.from_s AND s.to_s = own.to_s))`,
  }),
} as const;

/** Declares each old table as a view of the table that replaced it, or of its own stored rows if `isStored` says so. @internal */
export function declareFormerResults(
  catalog: Catalog,
  isStored: (result: Result) => Promise<boolean> = async () => false,
): void {
  for (const result of Object.values(FORMER_RESULTS) as Result[])
    catalog.declareView(result.name, async () =>
      (await isStored(result)) ? `FROM stored_${result.name}` : rowsSql(result),
    );
}
