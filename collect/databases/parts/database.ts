import type { DatabaseName } from '../../../src/vocabulary/databases.js';

export interface Address {
  host: string;
  port: number;
  /** For a node on another host: the local Unix socket that ssh forwards to the node. */
  socket?: string;
  /** The database that the node runs. Default: dqlite. */
  database?: DatabaseName;
}

/** How to reach a node. */
export interface Reachable {
  readonly address: Address;
  /** Connects to a node that runs none of the built-in databases. */
  connect?(timeoutMs: number): LeaderClient;
}

/** A voter has a copy of the log, and votes. A standby has a copy but no vote, and can become a voter. A spare has neither. */
export type MemberRole = (typeof MEMBER_ROLES)[number];

/** The index of a role is dqlite's number for the role, so 0 is `voter`. */
export const MEMBER_ROLES = ['voter', 'standby', 'spare'] as const;

/** A connection to a node. The methods connect when needed, and reject after a timeout. */
export interface LeaderClient {
  /** Returns the address (host:port) of the leader that this node knows; undefined if it knows none. */
  leader(): Promise<string | undefined>;
  /** Whether the node takes writes. Only for a database whose deposed leader may still do so while it names its successor. */
  takesWrites?(): Promise<boolean>;
  close?(): void;
}

/** A connection to a node of a built-in database. */
export interface NodeClient extends LeaderClient {
  /** Each key is the address of a member (host:port). */
  members(): Promise<ReadonlyMap<string, { readonly role: MemberRole }>>;
}

/** How to build and query a database. Each has a folder, such as `../etcd/`, with this object. Its Go code is in `collect/client/`. */
export interface Database {
  /** The arguments for `collect/databases/Dockerfile`. dqlite leaves them out, because it has images of its own. */
  readonly image?: {
    /** The Debian packages that are needed to build the client. */
    readonly build: string;
    /** The Debian packages that are needed to run a node. */
    readonly run: string;
    /** Go package that the client imports. */
    readonly imports: string;
  };
  connect(address: Address, timeoutMs: number): NodeClient;
}
