import { boolean, type Column, double, nanoseconds, type TableDef, varchar } from '../dataset/schema.js';
import { amount, count, type Result, result } from '../results/core/result.js';
import { latencies } from '../results/latencies.js';
import { recovery } from '../results/recovery.js';
import { seconds } from '../results/seconds.js';
import { serviceLevels } from '../results/service-levels.js';
import { ERROR_CLASSES, OPS, OUTCOMES } from '../vocabulary/outcomes.js';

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

const supersededResult = (declaration: Omit<Parameters<typeof result>[0], 'perRun'>): TableDef =>
  result({ ...declaration, perRun: '' });

const op = varchar('op', 'exec is a write, query a read', { oneOf: OPS });
/** Datasets up to 0.9.0 have these files. They are only read if today's results are missing: translated.ts converts them. */
export const SUPERSEDED_RESULTS = {
  availability: supersededResult({
    name: 'availability',
    version: 2,
    key: [],
    row: 'a run with the client and a fault (superseded by the table recovery)',
    columns: [
      ...pickColumns(recovery, 'until_s', 'lift_s', 'leader_lost_s', 'new_leader_s', 'first_write_s'),
      ...pickColumns(recovery, 'first_read_s', 'back_s', 'degraded_s', 'without_service_s', 'longest_wait_s'),
      ...pickColumns(recovery, 'unknown_writes').map(notNull),
    ],
  }),
  client_windows: supersededResult({
    name: 'client_windows',
    version: 3,
    key: ['from_s', 'to_s', 'kind'],
    row: 'the reads, or the writes, in the window of a fault, in a run with the client (superseded by the table service_levels)',
    columns: [
      ...pickColumns(serviceLevels, 'from_s', 'to_s', 'kind', 'seconds'),
      ...pickColumns(serviceLevels, 'served', 'offered', 'ok', 'fail', 'unknown', 'dropped').map(notNull),
      ...pickColumns(serviceLevels, 'within_100ms', 'within_1s').map(notNull),
      ...pickColumns(serviceLevels, 'p50_due_ms', 'p99_due_ms', 'p50_sent_ms', 'p99_sent_ms'),
    ],
  }),
  outages: supersededResult({
    name: 'outages',
    version: 1,
    key: [],
    row: 'a run of the 2022 benchmark in which a node was lost (superseded by the table recovery)',
    columns: [
      ...pickColumns(recovery, 'outage_s', 'recovered', 'longest_gap_s').map(notNull),
      ...pickColumns(recovery, 'new_leader_s', 'lift_s'),
    ],
  }),
  outcomes: supersededResult({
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
  }),
  percentiles: supersededResult({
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
  }),
  response_times: supersededResult({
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
  }),
  service: supersededResult({
    name: 'service',
    version: 2,
    key: ['second', 'kind'],
    large: true,
    row: 'the reads, or the writes, of a second of a run with the client (superseded by the table seconds)',
    columns: [
      ...pickColumns(seconds, 'second', 'kind', 'offered', 'ok', 'fail', 'unknown', 'dropped'),
      ...pickColumns(seconds, 'within_100ms', 'within_1s', 'attempts'),
    ],
  }),
  steady: supersededResult({
    name: 'steady',
    version: 3,
    key: [],
    row: 'a run of the 2022 benchmark in which each worker made at least one read (superseded by the table service_levels)',
    columns: [
      amount('seconds', 's', 'From the last worker’s first read to the workload’s end'),
      double('reads_per_s', 'Number of successful reads, divided by seconds', { minimum: 0 }),
      amount('read_mean_ms?', 'ms', 'Mean latency of the successful reads; null if there were none'),
    ],
  }),
  windows: supersededResult({
    name: 'windows',
    version: 3,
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
  }),
} as const;
