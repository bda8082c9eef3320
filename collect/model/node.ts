import type { Duplex } from 'node:stream';
import type { Row } from '../../src/dataset/schema.js';
import type { DatabaseName } from '../../src/vocabulary/databases.js';
import { databaseDescription } from '../../src/vocabulary/databases.js';

/** A node, or the client. The address of the client is not used. */
export interface Node extends Reachable {
  readonly name: string;
  /** The IP addresses of a node that is on several networks. Default: only that of `address`. */
  readonly hosts?: readonly string[];
}

/** Whether a node takes dqlite's options and speaks its protocol. */
export const speaksDqlite = ({ address: { database = 'dqlite' } }: Node): boolean =>
  databaseDescription(database).speaksDqlite ?? false;

export const addressOf = ({ address: { host, port } }: Node): string => `${host}:${port}`;

/** Returns all IP addresses of some nodes, as iptables takes them. */
export const hostsOf = (...nodes: readonly Node[]): string =>
  nodes.flatMap(({ hosts, address }) => hosts ?? address.host).join(',');

/** A node's resource usage at one moment: a row of the table `samples`, without run_id, time and node. */
export type Usage = Omit<Row<'samples'>, 'run_id' | 'time_ns' | 'node'>;

export type NodeUsage = Omit<Row<'samples'>, 'run_id'>;

export const CLIENT = 'client';

/** Returns a node of which only the name is known. */
export const nodeNamed = (name: string): Node => ({ name, address: { host: name, port: 0 } });

export const CLIENT_NODE = nodeNamed(CLIENT);

/** Opens a TCP connection from the machine of a node. */
export type Dial = (host: string, port: number) => Duplex;

export interface Address {
  host: string;
  port: number;
  /** Default: the node is reached directly. */
  dial?: Dial | undefined;
  /** The database that the node runs. Default: dqlite. */
  database?: DatabaseName;
}

/** How to reach a node. */
export interface Reachable {
  readonly address: Address;
  /** Connects to a node that runs none of the built-in databases. */
  connect?(timeoutMs: number): LeaderClient;
}

/** A connection to a node. The methods connect when needed, and reject after a timeout. */
export interface LeaderClient {
  /** Returns the address (host:port) of the leader that this node knows; undefined if it knows none. */
  leader(): Promise<string | undefined>;
  /** Whether the node takes writes. Only for a database whose deposed leader may still do so while it names its successor. */
  takesWrites?(): Promise<boolean>;
  /** The address of the follower that each commit waits for. Only for a database that designates one. */
  synchronousFollower?(): Promise<string | undefined>;
  close?(): void;
}
