/** The default titles of the columns of `performance`. */
const TITLES = new Map([
  ['throughput_per_s', 'Throughput (requests/s)'],
  ['failed_per_s', 'Failed requests/s'],
  ['mean_ms', 'Mean latency (ms)'],
  ['p50_ms', 'Median latency (ms)'],
  ['p99_ms', '99th percentile (ms)'],
  ['fault_label', 'Fault'],
  ['target_role', 'Fault on'],
  ['setting', 'Setting'],
  ['workers', 'Workers'],
]);

/** Undefined for other columns, and for other aggregates than the mean, which is what the figures draw under these titles. */
export function columnTitle(field = '', aggregate = 'mean'): string | undefined {
  return aggregate === 'mean' ? TITLES.get(field) : undefined;
}
