import { databaseDescription, parseRelease } from '../../src/vocabulary/databases.js';
import { EXPECTED_MODEL, type Model } from '../../src/vocabulary/models.js';
import type { ClientSettings } from './client-settings.js';
import { nodeNames } from './node-roles.js';
import type { PlannedRun } from './planned-run.js';
import type { StackDescription } from './stack.js';

const OF_EVERY_DATABASE = [
  'leader', // a node tells who leads
  'hand-over', // the leader gives its role to another node before it ends
  'data-folder', // the folder of a node's data is known, so it can be put on a file system of its own
  'short-timeouts', // the options that shorten the time-outs of its nodes are known
  'peers', // it has more than one node
  'three-nodes', // it has at least three nodes, so that a partition can cut some links and keep others
  'go-client', // the load comes from the Go client, and takes its settings
  'chosen-requests', // the load is the toolkit's, so a scenario chooses its requests, and its capacity can be measured
  'reads', // the load can read what it writes; that of a queue cannot
  'all-operations', // the load can do more than read and write, such as append to lists
] as const;

const OF_DQLITE = [
  'transfer', // the leader gives its role to another node, and goes on running
  'choose-leader', // a transfer can name the new leader
  'close', // a node shuts down cleanly without handing over
  'membership', // nodes can be added and removed
  'upgrade', // a node can restart with another release
  'traced-writes', // the system calls by which a node writes to its disk are known
  'dqlite-settings', // the nodes and the client take the settings of dqlite and go-dqlite
  'benchmark-2022', // the 2022 benchmark can make the load
  'reuse', // the nodes have recovered when a run ends, so the next run can use them
] as const;

const OF_ETCD = [
  'etcd-settings', // the nodes take the settings of etcd
] as const;

const OF_POSTGRES = [
  'patroni', // Patroni supervises the server, and keeps its lock in an etcd on the same nodes
] as const;

const WITHOUT_PATRONI = [
  'more-voters', // the cluster can have five or more nodes that all vote
] as const;

/** Something that only some systems can do, and that a fault, a target or a setting may require. */
export type Ability = (
  | typeof OF_EVERY_DATABASE
  | typeof OF_DQLITE
  | typeof OF_ETCD
  | typeof OF_POSTGRES
  | typeof WITHOUT_PATRONI
)[number];

/** What a run measures: a built-in database, or a user's stack. */
export interface System {
  /** The value of the column `database`. */
  readonly database: string;
  readonly label: string;
  /** The Debian release of its packages, or the name of the user's own build. Null for a stack. */
  readonly debian: string | null;
  /** The names of the nodes that faults may hit. */
  readonly nodes: readonly string[];
  readonly promises: Model;
  readonly mayLoseWrites: StackDescription['mayLoseWrites'];
  /** A run continues for at least this long after a leader loss. */
  readonly recoversWithinS: number;
  /** Only for a stack: how long it may take to get ready. */
  readonly readyWithinS?: number;
  /** Settings of the client that belong to the system. A scenario may override them. */
  readonly clientDefaults?: Pick<ClientSettings, 'probe_timeout_s'>;
  can(ability: Ability): boolean;
}

export type OfSystem = Pick<PlannedRun, 'release' | 'stack' | 'nodeSettings' | 'combination'>;

/** A combination is part of the label, so that tables and figures show it as a system of its own. */
export function systemOf(run: OfSystem): System {
  const system = run.stack ? stackSystem(run.stack) : builtInSystem(run);
  return run.combination ? { ...system, label: `${system.label}, ${run.combination.label}` } : system;
}

function builtInSystem(run: OfSystem): System {
  const { database, debian } = parseRelease(run.release);
  const { label, promises, mayLoseWrites, recoversWithinS, speaksDqlite, isEtcd, hasPatroni, probeTimeoutS } =
    databaseDescription(database);
  const abilities: readonly Ability[] = [
    ...OF_EVERY_DATABASE,
    ...(speaksDqlite ? OF_DQLITE : []),
    ...(isEtcd ? OF_ETCD : []),
    ...(hasPatroni ? OF_POSTGRES : WITHOUT_PATRONI),
  ];
  return {
    database,
    label,
    debian,
    nodes: nodeNames(run.nodeSettings),
    promises: promises ?? EXPECTED_MODEL,
    mayLoseWrites: mayLoseWrites ?? false,
    // etcd waits for a random time of up to twice its election timeout, and a first election may fail
    recoversWithinS: recoversWithinS ?? Math.ceil((4 * (run.nodeSettings?.election_timeout_ms ?? 0)) / 1000),
    ...(probeTimeoutS && { clientDefaults: { probe_timeout_s: probeTimeoutS } }),
    can: (ability) => abilities.includes(ability),
  };
}

function stackSystem(stack: StackDescription): System {
  const { database, label, nodes, promises, mayLoseWrites, recoversWithinS, readyWithinS } = stack;
  const abilities: Partial<Record<Ability, boolean>> = {
    leader: stack.hasLeader,
    'hand-over': stack.canHandOver,
    transfer: stack.canHandOver && stack.hasLeader,
    'three-nodes': nodes.length > 2,
    peers: nodes.length > 1,
    'chosen-requests': !stack.load,
    reads: !stack.onlyWrites,
    'data-folder': stack.data !== null,
  };
  const can = (ability: Ability) => abilities[ability] ?? false;
  return {
    database,
    label,
    debian: null,
    nodes,
    promises,
    mayLoseWrites,
    recoversWithinS,
    readyWithinS,
    can,
  };
}
