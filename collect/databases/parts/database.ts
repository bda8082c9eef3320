import type { Address, LeaderClient } from '../../model/node.js';
import type { MemberRole } from '../../model/node-roles.js';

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
