import type { Row } from '../../src/dataset/schema.js';
import type { HostColumns } from '../../src/vocabulary/machines.js';
import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import type { Cluster, ClusterSpec } from './cluster.js';
import type { ReadKeys, StackFile, TryResults } from './stack.js';

/** A feature of a runtime that a fault or a setting of the nodes can require. */
export type Capability =
  | 'signals'
  | 'members'
  | 'releases'
  | 'cpu-hogs'
  | 'host-hogs'
  | 'freezer'
  | 'pinning'
  | 'cpu-limit'
  | 'memory-limit'
  | 'disk-limit'
  | 'network'
  | 'delay'
  | 'packet-queue'
  | 'rate'
  | 'volumes'
  | 'fuse'
  | 'power'
  | 'tracing'
  | 'own-address'
  | 'tcp-settings'
  | 'own-faults';

/** The versions that a run records. */
export type RuntimeProvenance = Pick<
  Row<'runs'>,
  | 'database'
  | 'database_label'
  | 'database_version'
  | 'client_version'
  | 'may_lose_writes'
  | 'dqlite_version'
  | 'go_dqlite_version'
  | 'image_id'
  | 'docker_version'
  | 'compose_version'
>;

export interface RuntimeOptions {
  readonly hosts?: string | undefined;
  /** Whether the nodes on hosts get a network of their own. Default: they use that of their hosts. */
  readonly hasOverlay?: boolean | undefined;
  readonly network?: string | undefined;
  /** Confines everything that a cluster runs to these CPUs, such as `0,2`. Another machine uses as many of its own. Default: all. */
  readonly cpus?: string | undefined;
  readonly builds?: Readonly<Record<string, OwnBuild>> | undefined;
  /** The user's stacks, by release. */
  readonly stacks?: Readonly<Record<string, StackFile>> | undefined;
  /** Where to keep the logs of a stack that does not pass its trial start. */
  readonly logFolder?: string | undefined;
  /** Where to keep the Compose files that start built-in databases by hand. Default: none are written. */
  readonly clustersFolder?: string | undefined;
  /** Whether a run cuts the power. The trial start of a stack then finds out where it writes. Default: false. */
  readonly cutsPower?: boolean | undefined;
  /** Whether a run gives the nodes volumes. The trial start of a stack then checks its `data` folder. Default: false. */
  readonly hasVolumes?: boolean | undefined;
  /** Reads what a stack's own load writes in its trial start. */
  readonly tryResults?: TryResults | undefined;
  /** Reads the keys that a stack's own load has written, for the final reads. */
  readonly readKeys?: ReadKeys | undefined;
}

export interface MachineFacts {
  readonly name: string;
  /** Docker's virtual machine runs all nodes and the client. */
  readonly role: 'node' | 'client' | 'docker-vm';
  readonly columns: HostColumns;
  readonly freeMemoryBytes: number;
  /** The CPUs to which clusters are confined. Default: all. */
  readonly cpuset: string | undefined;
}

/** A kind of runtime, such as containers. Its name is in `src/vocabulary/runtimes.ts`. */
export interface RuntimeKind {
  open(campaign: string, say: (text: string) => void, options?: RuntimeOptions): Runtime;
  /** Returns the requested releases, or the default. @throws UserError for a release that this runtime cannot run */
  releases(requested: readonly string[] | undefined): readonly string[];
}

export interface Runtime {
  readonly name: RuntimeName;
  /** Whether all runs hit the same nodes, so that none may follow a run that failed. Default: false, so such a run is repeated. */
  readonly stopsAtFailure?: boolean;
  prepare(
    release: string,
    workloads: ReadonlySet<ClusterSpec['workload']>,
    signal?: AbortSignal,
  ): Promise<RuntimeProvenance>;
  /** Returns why a capability is unavailable on this machine; undefined if it is available. */
  whyUnavailable(capability: Capability): Promise<string | undefined>;
  /** Returns why a cluster cannot have this many nodes; undefined if it can. A runtime without a limit leaves this out. */
  whyTooManyNodes?(count: number): string | undefined;
  /** Whether clusters of a release can run side by side, each with its own `job`. Default: they cannot. */
  allowsJobs?(release: string): boolean;
  /** Describes the machines that run the containers. Missing or empty if that is the collector's own. */
  remoteMachines?(): Promise<readonly MachineFacts[]>;
  up(spec: ClusterSpec): Promise<Cluster>;
  /** Removes what an earlier campaign of the same name has left behind. Returns what was removed, for example `process 123`. */
  removeLeftovers(): Promise<string[]>;
  /** Closes connections that are shared by all runs. */
  close?(): Promise<void>;
}

/** The user's own dqlite: a source tree, or a folder with Debian packages. `content` is a digest of its files. */
export interface OwnBuild {
  readonly path: string;
  readonly content: string;
}
