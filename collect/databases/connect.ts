import { rethrowBugs } from '../../src/common/environment-error.js';
import {
  type DatabaseFolder,
  type DatabaseName,
  databaseDescription,
} from '../../src/vocabulary/databases.js';
import type { Address, LeaderClient, Reachable } from '../model/node.js';
import { DATABASE_FOLDERS } from './index.js';
import type { Database, NodeClient } from './parts/database.js';

export function connectTo(address: Address, timeoutMs: number): NodeClient {
  return databaseByName(address.database ?? 'dqlite').connect(address, timeoutMs);
}

/** Connects to a node of any system, to ask it for the leader. */
export function leaderClientOf(node: Reachable, timeoutMs: number): LeaderClient {
  return node.connect?.(timeoutMs) ?? connectTo(node.address, timeoutMs);
}

export function databaseByName(database: DatabaseName): Database {
  return DATABASE_FOLDERS[folderNameOf(database)];
}

export function folderNameOf(database: DatabaseName): DatabaseFolder {
  return (databaseDescription(database).folder ?? database) as DatabaseFolder;
}

/** Sends a request and closes the client. Returns undefined if the node refuses the request or does not answer. */
export function tryRequest<T, C extends LeaderClient>(client: C, request: (client: C) => Promise<T>) {
  return request(client)
    .catch((error) => void rethrowBugs(error))
    .finally(() => client.close?.());
}
