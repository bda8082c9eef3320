import type { Row } from '../../dataset/schema.js';
import type { Clock } from '../stated-time.js';

/**
 * Throughput over time in one run. Such a run is described like one of totals, and has this in `RunToIngest.series`. If its `totals` are
 * empty, `completeSeriesRuns` computes them; those that a load tool printed are kept. It also sets the duration, start and fault times.
 */
export interface Series {
  /** Where `time_s` 0 is on the clock of the file. For relative times that begin at 0: `{ zeroNs: 0n, isUnix: false }`. */
  clock: Omit<Clock, 'startNs'>;
  /** Either `request` alone, or `read` and `write`, so that no request counts twice. */
  kinds: Intervals[];
  /** Whether the throughput of some intervals includes an unknown number of failed requests. */
  includesFailures?: boolean;
  /** Whether its table has failures or latencies that it does not keep. */
  omitsColumns?: boolean;
}

/**
 * The reported intervals of one operation type, as columns of equal length. They are in the order of time, and do not overlap. An interval
 * without a throughput has no entry. In the optional columns, NaN means not measured.
 */
export interface Intervals extends Partial<Record<OptionalMeasure, ArrayLike<number>>> {
  kind: Row<'series'>['kind'];
  /** The start of each interval, from the start of the run. */
  time_s: ArrayLike<number>;
  width_s: ArrayLike<number>;
  /** Requests that succeeded. */
  throughput_per_s: ArrayLike<number>;
}

export const OPTIONAL_MEASURES = ['failed_per_s', 'mean_ms', 'p50_ms', 'p95_ms', 'p99_ms', 'max_ms'] as const;
export type OptionalMeasure = (typeof OPTIONAL_MEASURES)[number];

/** Fewer rows are no series. */
export const MIN_ROWS = 3;

/** A relative clock that begins later than this is that of a machine, not of the run. */
export const MAX_WARM_UP_S = 300;
