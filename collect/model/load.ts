import { LATE_AFTER_S } from '../../src/vocabulary/recovery.js';
import { MIXES, WORKLOADS, type WorkloadName } from '../../src/vocabulary/workloads.js';
import { type ClientSettings, shareOfCapacity } from './client-settings.js';

export interface Load {
  readonly workload: WorkloadName;
  readonly settings: ClientSettings;
  /** The number of connections, which is also the number of workers of a closed loop. */
  readonly workers: number;
  readonly durationS: number;
  /** Requests per second; null in a closed loop. */
  readonly ratePerS: number | null;
  readonly seed: number;
  /** Whether the load stores its keys, and then runs the slices that it is told. It has no duration of its own. Default: false. */
  readonly isSliced?: boolean;
  /** Whether a sliced load stores no keys first. The first write of a key then creates it. Default: false. */
  readonly skipsPreload?: boolean;
  /** Whether etcd's client sends all requests to the leader. Default: false. */
  readonly followsLeader?: boolean | undefined;
}

/** A short closed loop of only reads, only writes, or the load's mix. */
export interface SliceOrder {
  readonly kind: 'read' | 'write' | 'mixed';
  readonly workers: number;
  readonly ms: number;
}

/** What a load tells when a slice has its last answer. Times are on the load's own clock. */
export interface SliceReport {
  readonly start_ns: number;
  readonly end_ns: number;
  readonly first_operation: number;
  readonly operations: number;
  readonly ok: number;
  /** The reads that succeeded, and found no value. */
  readonly empty_reads: number;
}

/** How long the client waits for missing answers after the workload, in s. Requests that are still unanswered then count as unknown. */
const DRAIN_S = 15;
/** How long the client waits to be told to begin its final reads, in s. A run tells it sooner, or fails. */
const FINAL_WAIT_S = 180;
/** How long the client tries to make its final reads, in s. This counts from the last one that succeeded. */
const FINAL_READS_S = 30;
/** The final reads may take so many times as long as its load, as they do if each takes a second. */
export const FINAL_READS_PER_LOAD = 15;
/** At most this many requests wait for an answer at once. Beyond that, the client records requests as dropped instead of sending them. */
const MAX_IN_FLIGHT = 10_000;

/** Returns the client's configuration, which `collect/client/config.go` describes. */
export function clientConfig(load: Load, addresses: readonly string[]): object {
  const { workload, settings, workers, durationS, ratePerS, seed } = load;
  const { mix = (WORKLOADS[workload] as { mix?: object }).mix, zipf } = settings;
  const distribution = zipf > 0 ? { distribution: 'zipf', exponent: zipf } : { distribution: 'uniform' };
  const ms = (s: number | undefined) => Math.round((s ?? 0) * 1000);
  return {
    addresses,
    seed,
    duration_ms: ms(durationS),
    drain_ms: ms(DRAIN_S),
    ...(settings.final_reads && {
      final_reads: true,
      final_wait_ms: ms(FINAL_WAIT_S),
      final_timeout_ms: ms(FINAL_READS_S),
      final_limit_ms: ms(FINAL_READS_S + FINAL_READS_PER_LOAD * durationS),
    }),
    connections: workers,
    remember_leader: settings.remember_leader,
    ...(load.followsLeader && { follow_leader: true }),
    arrivals:
      ratePerS === null
        ? {
            kind: load.isSliced ? 'slices' : 'closed',
            workers,
            ...(load.skipsPreload && { skip_preload: true }),
          }
        : { kind: 'open', rate_per_s: ratePerS, spacing: settings.spacing, in_flight: MAX_IN_FLIGHT },
    keys: { count: settings.keys, ...distribution, ...(settings.fresh_keys && { fresh: true }) },
    mix: typeof mix === 'string' ? mixShares(mix, workload) : mix,
    value_bytes: { min: settings.value_bytes, max: settings.value_bytes },
    ...(settings.value_bytes > 0 && settings.padding !== 'random' && { constant_padding: true }),
    returning: settings.returning,
    policy: { name: settings.policy },
    timeouts: {
      dial_ms: ms(settings.dial_timeout_s),
      tcp_user_ms: ms(settings.tcp_user_timeout_s),
      probe_ms: ms(settings.probe_timeout_s),
      attempt_ms: ms(settings.attempt_timeout_s),
      operation_ms: settings.operation_timeout_s === 'none' ? 0 : ms(settings.operation_timeout_s),
    },
  };
}

/** The load of a stack takes the client's configuration, and one more field. */
export function stackLoadConfig(load: Load, addresses: readonly string[]): object {
  return {
    ...clientConfig(load, addresses),
    late_after_ms: 1000 * (load.settings.late_after_s ?? LATE_AFTER_S),
  };
}

/** Returns the shares of a named mix. With the workload `lists`, the requests read lists and append to them. */
function mixShares(mix: keyof typeof MIXES, workload: WorkloadName): object {
  const { read, write } = MIXES[mix];
  return workload === 'lists' ? { 'read-list': read, append: write } : { read, write };
}

export function requestRateOf(settings: ClientSettings, capacityPerS: number | null): number | null {
  if (settings.arrivals === 'closed') return null;
  const share = shareOfCapacity(settings);
  if (share === null) return Number(settings.rate);
  return Math.max(1, Math.round(share * capacityPerS!));
}
