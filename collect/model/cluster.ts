import type { Readable, Writable } from 'node:stream';
import type { WorkloadName } from '../../src/vocabulary/workloads.js';
import type { DiskSpec, Disks, Volume } from './disks.js';
import type { Load } from './load.js';
import type { Node, NodeUsage } from './node.js';
import type { NodeSettings } from './node-settings.js';

export interface ClusterSpec extends DiskSpec {
  readonly release: string;
  /** Names the fault, for a stack that has its own. */
  readonly scenario?: string;
  readonly workload: WorkloadName;
  readonly workers: number;
  readonly durationS: number;
  /** {@link CLIENT}, or the name of the node that runs the workers: `raft1` (the first leader) or `raft2` (a follower). */
  readonly driver: string;
  /** Default: the database's own settings. */
  readonly nodeSettings?: NodeSettings;
  readonly load?: Load | null;
  /** The addresses to which the client connects, in the order of the nodes. Default: the nodes' own addresses. */
  readonly clientAddresses?: readonly string[];
  /** Tells the clusters apart that run side by side. Default: 0. */
  readonly job?: number;
  /** Ends a start that takes long. */
  readonly signal?: AbortSignal;
}

/** Whether a node's IP address disappears when the node exits. With the 2022 benchmark, it always does. */
export function losesAddress({ load, nodeSettings }: Pick<ClusterSpec, 'load' | 'nodeSettings'>): boolean {
  const hasClient = Boolean(load);
  return !hasClient || nodeSettings?.address === 'goes';
}

/** Runs commands in a node's network namespace, and returns their output. */
export interface NetworkShell {
  run(command: string): Promise<string>;
  close(): Promise<void>;
  /** Whether the node has moved to a new network namespace since the shell was opened, out of the shell's reach. Default: false. */
  isStale?(): boolean;
}

/** CPU hogs start out paused, so that `run` takes effect at once. */
export interface CpuHogs {
  /** Runs them on the machine of a node. */
  run(target: Node): Promise<void>;
  pause(): Promise<void>;
  cpuNs(): Promise<readonly number[]>;
  end(): Promise<void>;
}

/**
 * SIGHUP shuts a node down cleanly. SIGUSR1 does the same, but the node first hands over its roles as leader and as voter.
 * What SIGTERM does depends on the node's program. The client begins its final reads on SIGUSR1.
 */
export type EndingSignal = 'SIGKILL' | 'SIGTERM' | 'SIGHUP' | 'SIGUSR1';

/** A shell that can trace the processes of a node. In a container, `close` also ends the shell's background commands. */
export interface TraceShell extends NetworkShell {
  /** Returns the id of the node's process, as the shell sees it. A restart of the node changes the id. */
  pid(): Promise<number>;
  /** A folder in which the shell can write. */
  readonly folder: string;
}

/** What a power cut hits. */
export interface Power {
  readonly disks: readonly Disks[];
  /** The services beside the nodes that use these disks, such as sentinels. Default: none. */
  readonly services?: readonly Node[];
  /** Names a file that was written since that time and is on none of the disks. Left out if there can be none. */
  findSurvivor?(sinceMs: number): Promise<string | undefined>;
}

/** How to tell that nodes are back after their start, apart from the client of the load. */
export interface Signs {
  /** What `whyNotBack` waits for. */
  readonly name: string;
  /** Returns undefined once the next node may be taken away. */
  whyNotBack(node: Node): Promise<string | undefined>;
  areServersBack(): Promise<boolean>;
  /** Set if the nodes cannot be seen. After a lift, one may take so long to return, although the others already answer. */
  readonly returnMs?: number;
}

export interface NodeState {
  readonly running: boolean;
  /** Null while the process is running. */
  readonly exitCode: number | null;
  readonly killedForMemory: boolean;
  /** When the process died, as Unix time. Left out while it is running. */
  readonly endedAtMs?: number | undefined;
}

/** Thrown by the lift of a CPU or memory limit that was not in place any more. */
export class LimitRemoved extends Error {
  constructor(node: Node, resource: 'CPU' | 'memory') {
    super(
      `another program removed the ${resource} limit of ${node.name} during the run. systemd does so after a daemon-reload: pause package upgrades while you measure`,
    );
  }
}

/** The nodes of a cluster, as faults see them. Most methods also accept the client. In methods such as `limitCpu`, null lifts the limit. */
export interface Nodes {
  readonly nodes: readonly Node[];
  /** The CPUs to which the cluster is confined, such as `0,2`. Default: all. */
  readonly cpus?: string | undefined;
  /** The cores that each node may use without a fault. Default: there is no budget. */
  readonly cpuBudget?: number | undefined;
  /** Other services that take part in choosing a leader, such as sentinels. Default: none. */
  readonly peers?: readonly Node[];
  /** Makes the leader hand its role to another node. Only for nodes that are told so by a client of their own, not by a signal. */
  handOver?(leader: Node): Promise<void>;
  /** Only a stack has its own. For all systems, use `signsOf`. */
  readonly signs?: Signs;
  /** Lets the engine restart a node that ends by itself, as the stack's Compose file says, until the next signal. */
  restoreRestartPolicies?(): Promise<void>;
  /** Does what an operator would do, if the system is still down. Returns whether it was. */
  rescue?(): Promise<boolean>;
  state(node: Node): Promise<NodeState>;
  /**
   * After SIGKILL, the node does nothing more, although `state` may take a moment to tell.
   * @returns when the signal was sent, as Unix time in ms, if that is known more exactly than by the return
   */
  signal(node: Node, signal: EndingSignal): Promise<number | undefined>;
  start(node: Node): Promise<void>;
  /** Restarts a node that has ended: either `empty`, so that it joins again without data, or with its data and another `release`. */
  restartWith?(node: Node, change: { empty: true } | { release: string }): Promise<void>;
  freeze(node: Node, frozen: boolean): Promise<void>;
  /** Asks the kernel whether all of the node's processes have stopped. Waits briefly for those that are about to. */
  isFrozen(node: Node): Promise<boolean>;
  /** `cpu` is a core, or a list such as `0-1`. */
  pin(node: Node, cpu: number | string | null): Promise<void>;
  limitCpu(node: Node, cpus: number | null, periodMs?: number): Promise<void>;
  limitMemory(node: Node, bytes: number | null): Promise<void>;
  limitDisk(node: Node, bytesPerS: number | null): Promise<void>;
  /** Reads the node's current limit from the kernel, in bytes per second; null if there is none. */
  diskLimit(node: Node): Promise<number | null>;
  /** Starts paused CPU hogs. If possible, each has the CPU weight of a node. With `cpu`, they are all pinned to that core. */
  startCpuHogs(count: number, cpu?: number): Promise<CpuHogs>;
  /** Reads a file in /proc or /sys of a node's machine. Default: the nodes run on this machine. */
  readKernelFile?(node: Node, path: string): Promise<string | undefined>;
  networkShell(node: Node): Promise<NetworkShell>;
  traceShell(node: Node): Promise<TraceShell>;
  /** Returns the node's own file system. Only `volumeMB` in the cluster's spec makes sure that it has one. */
  volume(node: Node): Volume;
  /** It has disks only if the cluster's spec sets `cutsPower` or `volumeMB`. */
  readonly power: Power;
  /** Returns the usage of all running nodes and the client. It is called four times per second. */
  usage(): Promise<readonly NodeUsage[]>;
  log(node: Node): Promise<string>;
}

/** The process that makes the load. */
export interface DriverProcess {
  /** The client, or the node that runs the 2022 benchmark. */
  readonly node: Node;
  /** Resolves to the exit code when the process ends. */
  readonly exit: Promise<number>;
  copyOutput(folder: string): Promise<void>;
  /** Only for a load in slices that has been started: its input, and its output from now on. */
  attach?(): { readonly stdin: Writable; readonly stdout: Readable };
  /** Only for a stack's own load, which does not tell when it begins, and may not know when to end. */
  readonly own?: {
    hasBegun(): Promise<boolean>;
    /** How long it may go on after the workload, before it is stopped. */
    readonly patienceMs: number;
    /** Sends its stop signal, and SIGKILL after its grace period. */
    stop(): Promise<void>;
    /** Adds the final reads to the load's files in a folder. Only if the stack can make them. */
    readonly verify?: ((folder: string) => Promise<unknown>) | undefined;
  };
}

/** The nodes and the driver of one run. The client is not started yet. */
export interface Cluster extends Nodes {
  readonly driver: DriverProcess;
  /** Prepares the same nodes for another run, with a new client. */
  withLoad?(load: Load): Promise<Cluster>;
  /** Replaces all nodes with new ones without data. A runtime leaves this out if it can start another cluster just as fast. */
  renew?(): Promise<void>;
  /** Calls `onChange` with each new leader, until the returned function is called. Default: `nodes` are asked. */
  watchLeader?(
    onChange: (leader: Node | null, isSilent?: boolean) => void,
    onBug: (error: unknown) => void,
  ): () => void;
  /** Returns the logs of what is neither a node nor the driver, by name. */
  otherLogs?(): Promise<ReadonlyMap<string, string>>;
  /** Returns which host was lost, and why; undefined while all hosts answer. */
  whyHostLost?(): string | undefined;
  /**
   * Returns how far the clock of each host is ahead of this machine's clock. Only a cluster on other machines has this method. Callers need
   * the offsets for times in logs; all other times are already converted to this machine's clock.
   */
  clocks?(): readonly { node: string; offsetNs: bigint; errorNs: bigint }[];
  /** Returns the busy CPU time (`usedNs`) and the busy plus idle time (`totalNs`), each summed over all hosts. Absent on this machine. */
  hostCpu?(): Promise<{ usedNs: number; totalNs: number }>;
  /** Removes the cluster. `isReusable` says that the nodes are intact, so that the cluster can be kept for another run instead. */
  down(isReusable?: boolean): Promise<void>;
}

export async function usageOf(cluster: Pick<Nodes, 'usage'>, node: Node): Promise<NodeUsage | undefined> {
  return (await cluster.usage()).find((usage) => usage.node === node.name);
}

export async function runningNodes(cluster: Pick<Nodes, 'nodes' | 'state'>): Promise<readonly Node[]> {
  const states = await Promise.all(cluster.nodes.map((node) => cluster.state(node)));
  return cluster.nodes.filter((_, i) => states[i]!.running);
}

/**
 * How long before the planned end of the workload the driver may exit. The run loop notices the start of the workload with a delay, so
 * the end time that the run loop computes is slightly later than the real end.
 */
export const MAX_EARLY_EXIT_MS = 2000;
