import type { Model } from '../../src/vocabulary/models.js';
import type { Occasion } from '../../src/vocabulary/node-losses.js';

/** What all stacks have. For `Connected`, a queue has `Writer`, and a load of its own `Reader`. */
interface StackBase<Connected> {
  /** The name of the system in tables and figures, such as `Valkey with Sentinel`. Default: the name of the file. */
  readonly name?: string;
  /** The consistency model that the system promises; `none` if reads may be stale. Default: strict serializability. */
  readonly promises?: Model;
  /**
   * Whether its documentation allows acknowledged writes to be lost, or on which occasions, such as `['power-cut']`. Default: false, so a run
   * that loses one is invalid.
   */
  readonly mayLoseWrites?: boolean | readonly Occasion[];
  /** The longest time that the system needs to replace a lost node. After the loss, a run continues for at least this long and 5 s. Default: 30. */
  readonly recoversWithinS?: number;
  /** The longest time that the stack may need from its start until it is ready. Default: 90. */
  readonly readyWithinS?: number;
  /** Creates tables, and throws while the cluster could not survive the loss of a node. It is called again until it succeeds. */
  setUp?(): Promise<unknown>;
  /** Connects as the application does. It is called for the load, and again for the reads that verify the writes. */
  connect?(): Promise<Connected>;
  /** Connects for the reads that verify the writes. Needed if a replica that lags behind can answer a read. Default: `connect`. */
  connectToVerify?(): Promise<Connected>;
  /**
   * For a queue, whose connection only writes: lists the keys of the writes that it has. It may take them out of the queue, because the keys
   * of all calls count together.
   */
  survivors?(): Promise<Iterable<string>> | AsyncIterable<string>;
  /** Asks this one node who leads. Returns a host name or an IP address, with or without a port. Left out for a system without a leader. */
  leader?(node: string): Promise<string | null | undefined>;
  /** Asks this node for the version of its server, which each run records. Default: the runs record the names of the images. */
  version?(node: string): Promise<string | null | undefined>;
}

/** The default export of a stack's TypeScript file. Its functions run in a container on the stack's networks, where services have their names. */
export interface Stack<Connected = Connection> extends StackBase<Connected> {
  /** The Compose file, relative to this file. Later files of a list override earlier ones. Default: what Compose finds beside this file. */
  readonly compose?: string | readonly string[];
  /** The profiles of the Compose file to start. Default: those that the nodes have. */
  readonly profiles?: readonly string[];
  /** The services that faults may hit. Other services, such as sentinels, run beside them. */
  readonly nodes: readonly string[];
  /** The services through which clients reach the nodes, such as HAProxy. A node that is cut off from its peers still reaches them. */
  readonly proxies?: readonly string[];
  /** The folder in which a node keeps its data. Only disk-full and disk-read-only need it. */
  readonly data?: string;
  /** A service that makes the load, such as pgbench. A stack has either this or `connect`. */
  readonly load?: OwnLoad;
  /** Makes this node, the leader, hand its role to another. Only the faults shutdown and transfer need it. */
  handOver?(node: string): Promise<unknown>;
  /** Asks this one node whether it has caught up, and throws or returns false until then. A rolling restart waits for it. Default: its health check. */
  isReady?(node: string): Promise<unknown>;
  /** Does what an operator would do if the system has not come back from a fault on all nodes. It is called after the load. */
  rescue?(operator: Operator): Promise<unknown>;
}

/** The stack of a cluster that its owner runs. Its functions run on this machine, with the user's rights and environment. */
export interface ClusterStack<Connected = Connection> extends StackBase<Connected> {
  /** The name of the cluster. Nothing is called unless `--hit` has this name. */
  readonly cluster: string;
  /** The faults, by their names. */
  readonly faults: Readonly<Record<string, OwnFault>>;
  connect(): Promise<Connected>;
  /** Returns the name of the node that leads now, as from a label; nothing while there is none. Or give `nodes` and `leader`. */
  primary?(): Promise<string | null | undefined>;
  /** The nodes that `leader` asks. */
  readonly nodes?: readonly string[];
  /** Removes all keys that begin with this prefix. Default: the keys of each run stay. */
  removeKeys?(prefix: string): Promise<unknown>;
}

/** `node` is the one that led when the fault began. Without a leader, it is the first of `nodes`, or else the name of the cluster. */
export interface OwnFault {
  /** The fault counts from the call. */
  inject(node: string): Promise<unknown>;
  /** Ends the fault after the load, also after an interrupt. It may be called twice, and after an `inject` that failed. */
  lift?(node: string): Promise<unknown>;
  /** Returns true once the fault has taken effect. It is asked from the call of `inject` on. A new leader confirms a fault too. */
  confirm?(node: string): Promise<boolean>;
}

/** A stack of either kind, as its agent calls it. */
export type AnyStack = Stack & Partial<Pick<ClusterStack, 'faults' | 'primary' | 'removeKeys'>>;

/** What `rescue` can do with a node. */
export interface Operator {
  /** Kills the node, if it runs. */
  stop(node: string): Promise<unknown>;
  start(node: string): Promise<unknown>;
  /** Runs a command of `sh` in a new container with the node's image, volumes and network. Returns its output, or throws if it fails. */
  shell(node: string, command: string): Promise<string>;
}

/** A service of the Compose file that starts when the stack is ready, with the variables LOAD_DURATION_S, LOAD_RATE and LOAD_WORKERS. */
export interface OwnLoad {
  readonly service: string;
  /** Where it records its requests, in its container: a file, a folder, or a pattern such as `/results/log.*`. */
  readonly file: string;
  /** What the columns of a plain table mean, as `ingest --columns` takes it. */
  readonly columns?: string | undefined;
  /** What the outcomes and kinds in a plain table mean, as `ingest --values` takes it. */
  readonly values?: string | undefined;
}

/** Reads the files in a folder as `ingest` will. @throws UserError if they cannot be read, or no request succeeded */
export type TryResults = (folder: string, load: OwnLoad) => Promise<void>;

/** Returns the keys of the acknowledged writes in the files of a folder; none if they have no keys. */
export type ReadKeys = (folder: string, load: OwnLoad) => Promise<string[]>;

/** One call is one request. A request that throws, or misses its deadline, may have happened. */
export interface Connection {
  /** Returns the value of the key; null or undefined if it has none. */
  read(key: string): Promise<string | null | undefined>;
  write(key: string, value: string): Promise<unknown>;
}

/** The connection to a queue. */
export type Writer = Pick<Connection, 'write'>;

/** The connection that verifies the writes of a stack's own load. */
export type Reader = Pick<Connection, 'read'>;

/** What a plan knows of a stack: the plain fields of its file, with their defaults. It has no path, so it is the same on all machines. */
export interface StackDescription {
  /** The value of the column `database`, and the stack's `release` in a plan: its file's name, such as `valkey`. */
  readonly database: string;
  readonly label: string;
  /** Relative to the stack's file. Empty if Compose is to find the files. */
  readonly compose: readonly string[];
  readonly profiles: readonly string[];
  readonly nodes: readonly string[];
  readonly proxies: readonly string[];
  readonly data: string | null;
  readonly promises: Model;
  readonly mayLoseWrites: boolean | readonly Occasion[];
  readonly recoversWithinS: number;
  readonly readyWithinS: number;
  readonly hasLeader: boolean;
  readonly canHandOver: boolean;
  /** Set if it has `isReady`, and if it has `rescue`. */
  readonly canTellReady?: true;
  readonly canRescue?: true;
  /** Set if the stack brings its own load. Without `setUp`, that load waits for all health checks. */
  readonly load?: OwnLoad & { readonly hasSetUp: boolean; readonly canVerify?: true };
  /** Set if it has `survivors`. */
  readonly onlyWrites?: true;
  /** Set if its owner runs the cluster. */
  readonly cluster?: ClusterDescription;
}

export interface ClusterDescription {
  readonly name: string;
  readonly hasPrimary: boolean;
  readonly removesKeys: boolean;
  /** `scenario` is the label as it is typed. */
  readonly faults: readonly { scenario: string; label: string; hasLift: boolean; hasConfirm: boolean }[];
}

/** A stack on this machine. */
export interface StackFile {
  /** The absolute path of its TypeScript file. */
  readonly path: string;
  readonly description: StackDescription;
}

/** How long the function `inject` of a stack may take. */
export const MAX_INJECT_S = 600;
