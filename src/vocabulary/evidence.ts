import { bytes, number } from '../common/quantities.js';
import { displayName } from './severity-units.js';

interface MetricDescription {
  readonly about: string;
  readonly unit: string;
  /** Whether the value must be at least or at most its threshold to confirm the fault. Default: at least. */
  readonly confirms?: 'at least' | 'at most';
  /** Whether it only stands beside other evidence, and confirms nothing by itself. */
  readonly isOnlyTold?: true;
}

const METRICS = {
  burner_cpu_time: { about: 'CPU time that the CPU hogs used', unit: 's' },
  cpu_left: { about: 'CPU that the node had left beside the CPU hogs', unit: 'cores', isOnlyTold: true },
  throttled_share: {
    about: 'time for which the node was held back by its CPU limit, as a share of the fault’s length',
    unit: 'share',
  },
  memory_limit_hits: {
    about: 'times that the node asked for more memory than its limit allows',
    unit: 'times',
  },
  memory_used: {
    about: 'memory of a node that had more than its limit allows',
    unit: 'MB',
    confirms: 'at most',
  },
  memory_kills: { about: 'processes of the node killed for memory', unit: 'kills' },
  exit_code: { about: 'exit code of the node’s process, which has ended', unit: 'code' },
  processes_ended: { about: 'killed processes that have ended', unit: 'processes' },
  cpu_time: {
    about: 'CPU time that the node used between two measurements',
    unit: 'ns',
    confirms: 'at most',
  },
  frozen: { about: 'whether the kernel reports the node as frozen', unit: 'flag' },
  leadership_moved: { about: 'whether the leader has changed', unit: 'flag' },
  confirmed_by_stack: { about: 'whether the fault’s function confirm() has returned true', unit: 'flag' },
  votes: { about: 'whether the node is a voter', unit: 'flag', confirms: 'at most' },
  votes_gained: {
    about: 'whether the new node is a voter (it becomes one once it has the whole log)',
    unit: 'flag',
  },
  library_version: {
    about: 'version of dqlite that the node reports, as a number',
    unit: 'version',
  },
  packets_queued: { about: 'packets that waited for the rate limit', unit: 'packets' },
  packets_dropped: { about: 'packets dropped', unit: 'packets' },
  links_cut: { about: 'links between nodes over which no answer comes back', unit: 'links' },
  round_trip_time: { about: 'time to another node and back', unit: 'ms' },
  round_trip_deviation: { about: 'standard deviation of the time to another node and back', unit: 'ms' },
  packets_delayed: { about: 'packets sent late', unit: 'packets' },
  write_time: {
    about: 'median time that the node’s process spent on a write to its log, with the stall',
    unit: 'ms',
  },
  flushes_delayed: { about: 'flushes of the node’s disk that were delayed', unit: 'flushes' },
  flush_time: { about: 'mean time of those flushes', unit: 'ms', isOnlyTold: true },
  writes_refused: { about: 'test writes that the node’s file system refused', unit: 'writes' },
  unsynced_bytes: {
    about: 'unsynced test bytes that survived the power cut (a real cut loses them)',
    unit: 'bytes',
    confirms: 'at most',
  },
  synced_bytes: {
    about: 'synced test bytes that survived the power cut (a real cut keeps them)',
    unit: 'bytes',
  },
  nodes_restarted: { about: 'nodes that were stopped and started, and have come back', unit: 'nodes' },
  write_rate: { about: 'bytes a second that the node wrote', unit: 'bytes_per_s', confirms: 'at most' },
} as const satisfies Record<string, MetricDescription>;

export type EvidenceMetric = keyof typeof METRICS;

/** The metrics have no fixed thresholds, because some depend on the value before the fault. Each measurement stores its own. */
export const EVIDENCE_METRICS: Readonly<Record<EvidenceMetric, MetricDescription>> = METRICS;

interface Measurement {
  metric: EvidenceMetric;
  node: string;
  before: number | null;
  during: number;
  threshold: number;
}

export function confirmsFault({ metric, during, threshold }: Omit<Measurement, 'node' | 'before'>): boolean {
  const { confirms, isOnlyTold } = EVIDENCE_METRICS[metric];
  if (isOnlyTold) return false;
  return confirms === 'at most' ? during <= threshold : during >= threshold;
}

/** Describes a measurement: `raft1: bytes a second that the node wrote: 120 kB/s, 1 MB/s before`. */
export function describeEvidence({ metric, node, before, during }: Omit<Measurement, 'threshold'>): string {
  const earlier = before === null ? '' : `, ${formatEvidenceValue(metric, before)} before`;
  return `${displayName(node)}: ${EVIDENCE_METRICS[metric].about}: ${formatEvidenceValue(metric, during)}${earlier}`;
}

/** Returns a measured value, or a threshold, with its unit. */
export function formatEvidenceValue(metric: EvidenceMetric, value: number): string {
  const { unit } = EVIDENCE_METRICS[metric];
  switch (unit) {
    case 'share':
      // the kernel adds up the time of all cores, so a share of the time can exceed 1
      return `${number(100 * Math.min(value, 1))} %`;
    case 'bytes_per_s':
      return `${bytes(value)}/s`;
    case 'flag':
      return value === 0 ? 'no' : 'yes';
    case 'code':
    case 'version':
      return String(value);
    default:
      return `${number(value)} ${unit}`;
  }
}
