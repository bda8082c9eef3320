// What earlier releases refuse in a package. A test compares this with the tables that each release declared.

/** The newest first. */
export const EARLIER_RELEASES = ['0.8.0', '0.7.0', '0.6.0', '0.5.0', '0.4.0', '0.3.0', '0.2.0'] as const;

export type EarlierRelease = (typeof EARLIER_RELEASES)[number];

interface Additions {
  /** Tables of measurements. */
  readonly tables?: readonly string[];
  /** By table. */
  readonly columns?: Readonly<Record<string, readonly string[]>>;
  /** By `table.column`. */
  readonly values?: Readonly<Record<string, (value: string) => boolean>>;
}

const oneOf =
  (...values: string[]) =>
  (value: string) =>
    values.includes(value);

/** What the next release added. */
const ADDED_AFTER: Record<EarlierRelease, Additions> = {
  '0.8.0': {
    columns: { series_summary: ['gaps', 'total_gap_s'] },
    values: { 'evidence.metric': oneOf('frozen') },
  },
  '0.7.0': {
    tables: ['slice_requests'],
    columns: {
      runs: ['file_system'],
      stated_outages: ['recovered'],
      performance: ['source', 'p90_ms', 'p95_ms', 'p999_ms'],
      run_totals: ['p90_ms', 'p95_ms', 'p999_ms'],
      service_levels: ['p90', 'p95', 'p999'].flatMap((name) => [`${name}_due_ms`, `${name}_sent_ms`]),
    },
    values: {
      'evidence.metric': oneOf('flushes_delayed', 'flush_time'),
      'performance_summary.metric': oneOf('p90_ms', 'p95_ms', 'p999_ms'),
    },
  },
  '0.6.0': {
    tables: ['stated_outages'],
    columns: { performance: ['label'], performance_summary: ['label', 'baseline_mean'] },
  },
  '0.5.0': {
    tables: ['series'],
    columns: { runs: ['machines'], performance: ['block_id'] },
    values: { 'service_levels.served': oneOf('') },
  },
  '0.4.0': {
    tables: ['run_totals', 'slices'],
    columns: {
      runs: ['return_at_s'],
      impact: [
        'ending',
        'share_before',
        'share_after',
        'latency_before_ms',
        'latency_after_ms',
        'return_disruption_s',
        'return_downtime_s',
        'return_ending',
      ],
    },
    values: { 'runs.workload': oneOf('slices'), 'evidence.metric': oneOf('cpu_left', 'memory_used') },
  },
  '0.3.0': {
    columns: {
      impact: [
        'disruption_s',
        'reads_hit',
        'writes_hit',
        'requests_hit',
        'longest_down_s',
        'back_s',
        'until_lift',
        'healthy_before',
        'unreadable_writes',
        'abandoned_writes',
      ],
    },
    values: {
      'runs.runtime': oneOf('attached'),
      'events.event': oneOf('inject_returned', 'rescued'),
      'evidence.metric': oneOf('confirmed_by_stack', 'synced_bytes', 'nodes_restarted'),
    },
  },
  '0.2.0': {
    columns: { runs: ['store_leader', 'may_lose_writes', 'load_lag_ms', 'database_label', 'client_version'] },
    values: {
      'runs.workload': oneOf('own'),
      'runs.database': (value) =>
        !['', 'dqlite', 'cowsql', 'etcd', 'postgres', 'postgres-sync'].includes(value),
      'runs.target_role': oneOf('node'),
      'runs.workers': oneOf(''),
      'evidence.metric': oneOf('processes_ended'),
    },
  },
};

export function isUpTo(release: EarlierRelease | undefined, newest: EarlierRelease): boolean {
  return release !== undefined && EARLIER_RELEASES.indexOf(release) >= EARLIER_RELEASES.indexOf(newest);
}

/** Returns tests for what a release does not know. */
export function unknownTo(release: EarlierRelease) {
  const additions = EARLIER_RELEASES.filter((later) => isUpTo(release, later)).map(
    (later) => ADDED_AFTER[later],
  );
  return {
    table: (table: string) => additions.some(({ tables }) => tables?.includes(table)),
    column: (table: string, column: string) =>
      additions.some(({ columns }) => columns?.[table]?.includes(column)),
    value: (table: string, column: string, value: string) =>
      additions.some(({ values }) => values?.[`${table}.${column}`]?.(value)),
  };
}
