import { bytes } from '../common/quantities.js';
import type { EvidenceMetric } from './evidence.js';
import type { SeverityUnit } from './severity-units.js';

/** A kind of fault. The file of the same name in `collect/faults/` injects it, and lifts (ends) it. */
interface FaultDescription {
  readonly label: string;
  /** A second label, which input may use. The files of figures are named after it. */
  readonly formerLabel?: string;
  readonly about: string;
  /** What was done to a node, as in “leader raft1 killed”. `%s` stands for the severity. Default: “with” and the label. */
  readonly done?: string;
  /** The unit of the severity; `burners` is the stored name for CPU hogs. Null for a fault without severities. */
  readonly unit: SeverityUnit | null;
  /** Whether a larger (`more`, the default) or a smaller (`less`) severity makes the fault harder. */
  readonly worse?: 'more' | 'less';
  /** Whether the node cannot do its work during the fault. A leader must then be replaced. Default: true if `endsProcess` is set. */
  readonly unavailable: boolean;
  /** Whether the fault ends the node's process. Lifting the fault restarts the node. */
  readonly endsProcess?: true;
  /** The label for runs in which the fault was lifted, so that the node restarted. Default: `label`. */
  readonly liftedLabel?: string;
  /** What it is called if the node's address goes with its process. */
  readonly hostLabel?: string;
  readonly hitsAll?: true;
  /** Whether the fault is over once it is confirmed. Nobody knows beforehand how long that takes. */
  readonly endsByItself?: true;
  /** Whether the tool that injects the fault uses CPU time itself, as strace does. This raises the run's `other_cpu_fraction`. */
  readonly usesCpu?: true;
  /** A severity at which the injecting tool runs, but has no effect. Runs with it show the tool's overhead. */
  readonly zeroLevelSeverity?: number;
  /** The fault is confirmed if one of these measurements passes its threshold. */
  readonly evidence: readonly [EvidenceMetric, ...EvidenceMetric[]];
}

type FaultEntry = Partial<FaultDescription> & Pick<FaultDescription, 'label' | 'about' | 'evidence'>;

/** Each kind needs a file of the same name in `collect/faults/`, or the code does not compile. */
const FAULT_ENTRIES = {
  'cpu-contention': {
    label: 'CPU contention',
    done: 'beside %s',
    about: 'CPU hogs on the host use all the CPU time that they get',
    unit: 'burners',
    evidence: ['burner_cpu_time', 'cpu_left'],
  },
  'cpu-contention-host': {
    label: 'CPU contention on its host',
    done: 'on one host with %s',
    about: 'CPU hogs run on the node’s host, and on no other; it needs --hosts',
    unit: 'burners',
    evidence: ['burner_cpu_time', 'cpu_left'],
  },
  'cpu-contention-pinned': {
    label: 'CPU contention, pinned',
    done: 'on one core with %s',
    about: 'the node is bound to one core, together with CPU hogs that use all the CPU time that they get',
    unit: 'burners',
    evidence: ['burner_cpu_time', 'cpu_left'],
  },
  'cpu-limit': {
    label: 'CPU limit',
    done: 'limited to %s',
    about: 'the node may use no more than a given number of CPUs',
    unit: 'cpus',
    worse: 'less',
    evidence: ['throttled_share'],
  },
  'memory-limit': {
    label: 'Memory limit',
    done: 'limited to %s',
    about:
      'the node’s memory is limited to a given amount; memory plus swap is limited to five times that amount',
    unit: 'MB',
    worse: 'less',
    evidence: ['memory_limit_hits', 'memory_used', 'memory_kills'],
  },
  crash: {
    label: 'Crash',
    hostLabel: 'Host failure',
    done: 'killed',
    liftedLabel: 'Crash and restart',
    about: 'the node is killed (SIGKILL), and started again at the lift',
    endsProcess: true,
    evidence: ['exit_code'],
  },
  'crash-server': {
    label: 'Crash of PostgreSQL alone',
    done: 'with PostgreSQL killed',
    about: 'PostgreSQL is killed (SIGKILL), but not the node’s Patroni, which starts it again',
    unavailable: true,
    evidence: ['processes_ended'],
  },
  stop: {
    label: 'Stop',
    done: 'stopped',
    about:
      'the node gets SIGTERM, and is started again at the lift; etcd and PostgreSQL shut down cleanly, other databases end at once',
    endsProcess: true,
    evidence: ['exit_code'],
  },
  close: {
    label: 'Close',
    done: 'shut down',
    about: 'the node shuts down cleanly, but does not hand over its role; it is started again at the lift',
    endsProcess: true,
    evidence: ['exit_code'],
  },
  shutdown: {
    label: 'Shutdown after handover',
    done: 'shut down after a handover',
    about: 'the node hands over its role and shuts down cleanly, as in LXD; it is started again at the lift',
    endsProcess: true,
    evidence: ['exit_code'],
  },
  transfer: {
    label: 'Transfer of leadership',
    about: 'the node hands leadership over if it leads, and otherwise receives it; the lift changes nothing',
    evidence: ['leadership_moved'],
  },
  remove: {
    label: 'Removal of a member',
    done: 'removed',
    about: 'the node is removed from the cluster but keeps running; it is added again at the lift',
    evidence: ['votes'],
  },
  join: {
    label: 'Addition of a member',
    done: 'added',
    about: 'a new node joins the cluster as a voter, and stays',
    evidence: ['votes_gained'],
  },
  replace: {
    label: 'Replacement of a member',
    done: 'replaced',
    about:
      'the node hands over any leadership, is killed and removed; at the lift an empty node takes its place',
    endsProcess: true,
    evidence: ['votes'],
  },
  upgrade: {
    label: 'Upgrade',
    done: 'upgraded',
    about: 'the node is shut down, and started again with its data and the next release',
    evidence: ['library_version'],
  },
  pause: {
    label: 'Freeze',
    done: 'frozen',
    about: 'the node is frozen, and goes on at the lift',
    unavailable: true,
    evidence: ['cpu_time', 'frozen'],
  },
  'network-rate': {
    label: 'Network rate',
    about: 'the node sends no more than a given number of bytes per second',
    unit: 'bytes_per_s',
    worse: 'less',
    evidence: ['packets_queued'],
  },
  'network-cut': {
    label: 'Network cut',
    done: 'cut off',
    about: 'no packet reaches or leaves the node',
    unavailable: true,
    evidence: ['packets_dropped'],
  },
  'network-cut-peers': {
    label: 'Cut off from its peers',
    done: 'cut off from its peers',
    about: 'no packet passes between the node and the other nodes, but clients still reach it',
    unavailable: true,
    evidence: ['packets_dropped'],
  },
  'network-cut-in': {
    label: 'Network cut, inbound',
    about: 'no packet reaches the node',
    unavailable: true,
    evidence: ['packets_dropped'],
  },
  'network-cut-out': {
    label: 'Network cut, outbound',
    about: 'no packet leaves the node',
    unavailable: true,
    evidence: ['packets_dropped'],
  },
  'network-cut-link': {
    label: 'Link cut',
    about: 'no packet passes between the node and one of the others',
    evidence: ['packets_dropped'],
  },
  'network-cut-link-out': {
    label: 'Link cut, outbound',
    about: 'no packet passes from the node to one of the others, but packets from there arrive',
    evidence: ['packets_dropped'],
  },
  'partition-quorum-loss': {
    label: 'Partition: quorum loss',
    about: 'the node reaches all others, but they reach only this node',
    evidence: ['links_cut'],
  },
  'partition-constrained': {
    label: 'Partition: constrained election',
    about:
      'all links are cut except those between the node, which is a follower, and the other followers; so the leader reaches no one',
    evidence: ['links_cut'],
  },
  'partition-chained': {
    label: 'Partition: chained',
    about: 'the nodes form a chain that begins with this node, and each reaches only its neighbours',
    evidence: ['links_cut'],
  },
  'network-delay': {
    label: 'Network delay',
    done: 'delayed by %s',
    about: 'each round trip to the node takes a given time longer',
    unit: 'ms',
    usesCpu: true,
    evidence: ['round_trip_time', 'packets_delayed'],
  },
  'network-delay-link': {
    label: 'Link delay',
    about: 'on the link between the node and one of the others, each round trip takes a given time longer',
    unit: 'ms',
    usesCpu: true,
    evidence: ['round_trip_time'],
  },
  'network-jitter': {
    label: 'Network jitter',
    about: 'packets in one direction, to or from the node, are delayed by random times up to a limit',
    unit: 'ms',
    usesCpu: true,
    evidence: ['round_trip_deviation'],
  },
  'network-loss': {
    label: 'Packet loss',
    about: 'a given percentage of the packets that are sent to the node is lost',
    unit: 'percent',
    usesCpu: true,
    evidence: ['packets_dropped'],
  },
  'network-loss-link': {
    label: 'Link loss',
    about: 'a given percentage of the packets that one other node sends to the node is lost',
    unit: 'percent',
    usesCpu: true,
    evidence: ['packets_dropped'],
  },
  'disk-throttle': {
    label: 'Disk throttle',
    about: 'the node writes and reads no more than a given number of bytes per second',
    unit: 'bytes_per_s',
    worse: 'less',
    evidence: ['write_rate'],
  },
  'disk-delay': {
    label: 'Disk delay',
    done: 'with disk flushes delayed by %s',
    about: 'each flush of the node’s disk takes a given time longer',
    unit: 'ms',
    evidence: ['flushes_delayed', 'flush_time'],
  },
  'disk-slow': {
    label: 'Process stall at disk writes',
    formerLabel: 'Slow disk',
    done: 'stalled at each disk write, %s',
    about:
      'the node’s process stalls for a given time at each write of its log, so reads wait too; for a slow device, use disk-delay',
    unit: 'ms',
    usesCpu: true,
    zeroLevelSeverity: 0.001,
    evidence: ['write_time'],
  },
  'disk-full': {
    label: 'Full disk',
    about: 'the node’s file system is full until the lift frees some space',
    evidence: ['writes_refused'],
  },
  'disk-read-only': {
    label: 'Read-only disk',
    about: 'the node’s file system refuses writes; at the lift it is checked, and the node is started again',
    evidence: ['writes_refused'],
  },
  'power-cut': {
    label: 'Power cut',
    done: 'without power',
    about:
      'all nodes are killed at once and lose what was not on their disks; they are started again at the lift',
    endsProcess: true,
    hitsAll: true,
    evidence: ['unsynced_bytes', 'synced_bytes', 'exit_code'],
  },
  'all-killed': {
    label: 'All killed',
    done: 'killed',
    about: 'all nodes are killed at once (SIGKILL), and started again at the lift',
    endsProcess: true,
    hitsAll: true,
    evidence: ['processes_ended'],
  },
  'rolling-restart': {
    label: 'Rolling restart',
    done: 'restarted in turn',
    about: 'each node is stopped and started, the leader last, and the next only when this one is back',
    endsProcess: true,
    hitsAll: true,
    endsByItself: true,
    evidence: ['nodes_restarted'],
  },
  own: {
    label: 'Own fault',
    about:
      'the functions that the stack of a running cluster has for it; its runs have the name that the stack gives it',
    evidence: ['confirmed_by_stack', 'leadership_moved'],
  },
} as const satisfies Record<string, FaultEntry>;

export type FaultKind = keyof typeof FAULT_ENTRIES;

const ALL_KINDS = Object.keys(FAULT_ENTRIES) as FaultKind[];

/** The kinds that scenarios and datasets name. */
export const FAULT_KINDS: FaultKind[] = ALL_KINDS.filter((kind) => kind !== 'own');

export const FAULTS = Object.fromEntries(
  ALL_KINDS.map((kind): [string, FaultDescription] => [
    kind,
    { unit: null, unavailable: 'endsProcess' in FAULT_ENTRIES[kind], ...FAULT_ENTRIES[kind] },
  ]),
) as Record<FaultKind, FaultDescription>;

/** The faults during which the node cannot answer. If such a fault hits the leader, the leader is lost. */
export const UNAVAILABILITY_FAULTS: readonly FaultKind[] = FAULT_KINDS.filter(
  (kind) => FAULTS[kind].unavailable,
);

/** Said of a stack's own fault that nothing confirms. */
export const NO_EFFECT_SEEN = 'as stated, no effect seen';

/** The value of the column `fault` in runs without a fault. */
export const NO_FAULT = 'none';

/** The value of the column `fault` for a healthy cluster that a study treats like a faulty one. */
export const CONTROL_FAULT = 'healthy-control';

export const isFault = (fault: string): boolean => fault !== NO_FAULT && fault !== CONTROL_FAULT;

/**
 * Returns the description of a value in the column `fault`. Undefined for `none`, for several faults (joined by +), and for unknown faults
 * of imported datasets.
 */
export function faultDescription(fault: string): FaultDescription | undefined {
  return Object.hasOwn(FAULTS, fault) ? FAULTS[fault as FaultKind] : undefined;
}

/** Whether any of these faults is injected by a tool that uses CPU time. `faults` is joined by +, as in `crash+network-delay`. */
export function usesCpu(faults: string): boolean {
  return faults.split('+').some((kind) => faultDescription(kind)?.usesCpu ?? false);
}

/** Whether a fault is a limit, which a node that needs less does not notice. */
export const isLimit = (fault: string): boolean => faultDescription(fault)?.worse === 'less';

/** Orders the severities of a fault: the hardest has the largest rank. */
export function severityRank(fault: string, severity: number | null): number {
  return (severity ?? 0) * (faultDescription(fault)?.worse === 'less' ? -1 : 1);
}

interface FaultSeverity {
  readonly fault: string;
  readonly severity: number | null;
  readonly severity_unit: string | null;
  /** The share that a limit is of what the node used. */
  readonly severity_share?: number | null | undefined;
}

/** Names the severity at which a fault's injector runs but has no effect. */
const ZERO_LEVEL_LABEL = 'injector only';

/** Datasets store the zero level as `control` in the column `setting`. */
export const withStoredZeroLevel = (text: string): string => text.replace(ZERO_LEVEL_LABEL, 'control');

/** Returns a severity in words, such as `3 CPU hogs`, or an empty string if the fault has no severity. */
export function severityWords({
  fault,
  severity,
  severity_unit: unit,
  severity_share: share,
}: FaultSeverity): string {
  if (share != null && severity === null) return `${100 * share} %`;
  if (share != null) return `${100 * share} % = ${severityWords({ fault, severity, severity_unit: unit })}`;
  // 2022 gave the time of a crash as its severity
  if (severity === null || unit === null || unit === 's_after_start') return '';
  if (severity === faultDescription(fault)?.zeroLevelSeverity) return ZERO_LEVEL_LABEL;
  const amount = AMOUNT_FORMAT.format(severity);
  if (unit.startsWith('burners')) return `${amount} CPU ${severity === 1 ? 'hog' : 'hogs'}`;
  if (unit === 'bytes_per_s') return `${bytes(severity)}/s`;
  if (unit === 'percent') return `${amount} %`;
  return `${amount} ${unit === 'cpus' ? 'CPU' : unit}`;
}

const AMOUNT_FORMAT = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 15 });

/** How long a flush takes on the emulated disks of a study or of `disk-delay`, unless `nodes.flush_ms` is given. */
export const DEFAULT_FLUSH_MS = 1;
