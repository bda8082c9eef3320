// The columns of the table `performance`. rows.ts computes its rows.

import { amount, double, integer, type RowOf, runId, type TableDef, varchar } from '../../dataset/schema.js';
import { kind } from '../core/result.js';

const FAILURES_LAST = 'Requests that did not succeed count as the slowest; null if it falls on one of them';

/**
 * The table is computed when a query names it, so datasets of every release have it. It is stored as a file
 * only in a packed dataset.
 */
export const PERFORMANCE = {
  name: 'performance',
  file: 'performance.csv',
  row: 'one trial of a configuration, for one operation type. A bar in a figure is the mean over these trials',
  key: ['run_id', 'kind'],
  sortedBy: ['run_id', 'kind'],
  columns: [
    runId,
    integer('trial', 'As in runs'),
    integer('block?', 'As in runs'),
    varchar(
      'setting',
      'The name of the configuration: its fault, and every parameter that varies in the dataset',
    ),
    varchar(
      'baseline?',
      'The configuration without a fault that a fault is compared with. It comes from the same campaign and machine',
    ),
    varchar('database', 'As in runs'),
    varchar('release?', 'As debian_release in runs'),
    varchar('workload', 'As in runs'),
    integer('workers?', 'As in runs'),
    varchar(
      'rate?',
      'The planned rate of an open loop: requests per second, or a fraction of the capacity, such as 60%',
    ),
    varchar(
      'variant?',
      'What else distinguishes configurations, such as keys=1000, or the seed of a session; null if nothing is needed',
    ),
    kind,
    varchar('fault', 'As in runs; none for a baseline'),
    varchar('fault_label', 'As in fault_labels; No fault for a baseline'),
    varchar('target_role', 'As in runs'),
    double('severity?', 'As in runs'),
    varchar('severity_unit?', 'As in runs'),
    amount(
      'seconds?',
      's',
      'The measurement window: while the fault lasted, and without the phase that fills the store. A baseline has the window of most of its faults',
    ),
    amount('throughput_per_s?', '1/s', 'Requests that succeeded, however late'),
    amount('failed_per_s?', '1/s', 'Requests that failed, were never sent, or got no response'),
    amount('mean_ms?', 'ms', 'Mean latency of the requests that succeeded, from when they were due'),
    amount('p50_ms?', 'ms', `Median latency. ${FAILURES_LAST}`),
    amount('p99_ms?', 'ms', `99th percentile of latency. ${FAILURES_LAST}`),
    varchar(
      'note?',
      'Caveats, separated by semicolons: a limit that was never reached, a trend, a disturbed run',
    ),
    integer(
      'block_id?',
      'Equal for the runs of one block, by which ratios are paired. Unlike block, it differs between sessions and machines',
    ),
  ],
} as const satisfies TableDef;

export type PerformanceRow = RowOf<typeof PERFORMANCE>;

export const LATENCY_STATISTICS = ['mean_ms', 'p50_ms', 'p99_ms'] as const;
export type LatencyStatistic = (typeof LATENCY_STATISTICS)[number];

/** The columns that are averaged over trials. */
export const STATISTICS = ['throughput_per_s', 'failed_per_s', ...LATENCY_STATISTICS] as const;
export type Statistic = (typeof STATISTICS)[number];

/** The statistics that have rows in `performance_summary`. */
export const METRICS = ['throughput_per_s', ...LATENCY_STATISTICS] as const;
export type Metric = (typeof METRICS)[number];
