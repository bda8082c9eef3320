// The columns of the table `performance`. rows.ts computes its rows.

import {
  amount,
  double,
  integer,
  percentile,
  type RowOf,
  runId,
  type TableDef,
  varchar,
} from '../../dataset/schema.js';
import { FURTHER_COLUMNS, PERCENTILE_COLUMNS, USUAL_LATENCIES } from '../../vocabulary/percentiles.js';
import { kind } from '../core/result.js';

const FAILURES_LAST = '. Requests that did not succeed count as the slowest; null if it falls on one of them';

/** The columns that name a configuration, here and in `performance_summary`. */
export const NAME_COLUMNS = {
  setting: varchar(
    'setting',
    'The unique name of the configuration: its fault, and every parameter that varies in the dataset, such as “CPU limit, leader, 0.1 CPU, 9 workers”',
  ),
  baseline: varchar(
    'baseline?',
    'The setting without a fault that a fault is compared with. It comes from the same campaign and machine',
  ),
  system: [
    varchar(
      'database',
      'The system under test: dqlite, etcd, postgres-sync, the name of a driver or of imported data, or unknown',
    ),
    varchar('release?', 'The Debian release whose build ran, such as trixie, or the name of your own build'),
    varchar(
      'workload',
      'slices in a study, which interleaves its configurations; registers for the key-value load of a scenario; own for an external load generator. The table runs lists the others',
    ),
    integer('workers?', 'Concurrent clients, each with one request at a time; null if that was not recorded'),
    varchar(
      'rate?',
      'The planned rate of an open loop: requests per second, or a fraction of the capacity, such as 60%',
    ),
    varchar(
      'variant?',
      'What else distinguishes configurations, such as keys=1000, or the seed of a session; null if nothing is needed',
    ),
  ],
  fault: [
    varchar(
      'fault',
      'The fault type: none for a baseline, healthy-control for a control, cpu-contention, cpu-limit, memory-limit, network-delay, crash, and so on. Imported data may have any text',
    ),
    varchar(
      'fault_label',
      'The fault type in words, such as No fault or CPU limit. Unlike fault, it tells Crash, Crash and restart, and Host failure apart',
    ),
    varchar(
      'target_role',
      'The node with the fault: leader or follower; none without a fault; newcomer, node, several or unknown otherwise',
    ),
  ],
  severityUnit: varchar(
    'severity_unit?',
    'The unit of severity, such as cpus, MB, ms, percent, or burners for a number of CPU hogs',
  ),
  source: varchar(
    'source',
    'The campaign of the runs. “dataset merge --names” chooses it for each merged dataset',
  ),
  label: varchar(
    'label',
    'The name of the row in the figures, such as “Memory limit, 1/2 (40 MB)”. Unlike setting, it is not unique: roles, systems, loads and variants share it',
  ),
} as const;

export const PERFORMANCE = {
  name: 'performance',
  file: 'performance.csv',
  row: 'one trial of a configuration, for one operation type. A bar in a figure is the mean over these trials',
  key: ['run_id', 'kind'],
  sortedBy: [],
  columns: [
    runId,
    integer('trial', 'The repetition of the configuration, from 1. An imported run keeps its own number'),
    integer('block?', 'The round of the campaign, from 1. A block has a run of each configuration'),
    NAME_COLUMNS.setting,
    NAME_COLUMNS.baseline,
    ...NAME_COLUMNS.system,
    kind,
    ...NAME_COLUMNS.fault,
    double('severity?', 'The level of the fault, such as 10 for a delay of 10 ms; null if it has none'),
    NAME_COLUMNS.severityUnit,
    amount(
      'seconds?',
      's',
      'The measurement window: while the fault lasted, and without the phase that fills the store. A baseline has the window of most of its faults',
    ),
    amount('throughput_per_s?', '1/s', 'Requests that succeeded, however late'),
    amount('failed_per_s?', '1/s', 'Requests that failed, were never sent, or got no response'),
    amount('mean_ms?', 'ms', 'Mean latency of the requests that succeeded, from when they were due'),
    percentile('p50_ms', FAILURES_LAST),
    percentile('p99_ms', FAILURES_LAST),
    varchar(
      'note?',
      'Caveats, separated by semicolons: a limit that was never reached, a trend, a disturbed run',
    ),
    integer(
      'block_id?',
      'Equal for the runs of one block, by which ratios are paired. Unlike block, it differs between sessions, machines and datasets',
    ),
    NAME_COLUMNS.label,
    NAME_COLUMNS.source,
    ...FURTHER_COLUMNS.map((column) => percentile(column, FAILURES_LAST)),
  ],
} as const satisfies TableDef;

export type PerformanceRow = RowOf<typeof PERFORMANCE>;

export const LATENCY_STATISTICS = ['mean_ms', ...PERCENTILE_COLUMNS] as const;
export type LatencyStatistic = (typeof LATENCY_STATISTICS)[number];

/** The columns that are averaged over trials. */
export const STATISTICS = ['throughput_per_s', 'failed_per_s', ...LATENCY_STATISTICS] as const;
export type Statistic = (typeof STATISTICS)[number];

/** The statistics that have rows in `performance_summary`. */
export const METRICS = ['throughput_per_s', ...LATENCY_STATISTICS] as const;
export type Metric = (typeof METRICS)[number];

/** The metrics by which a configuration is judged. The further percentiles would only add chances for noise. */
export const USUAL_METRICS = ['throughput_per_s', ...USUAL_LATENCIES] as const;
