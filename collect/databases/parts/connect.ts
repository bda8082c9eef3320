import {
  type DatabaseFolder,
  type DatabaseName,
  databaseDescription,
} from '../../../src/vocabulary/databases.js';
import { DATABASE_FOLDERS } from '../index.js';
import type { Address, Database, NodeClient } from './database.js';

export function connectTo(address: Address, timeoutMs: number): NodeClient {
  return databaseByName(address.database ?? 'dqlite').connect(address, timeoutMs);
}

export function databaseByName(database: DatabaseName): Database {
  return DATABASE_FOLDERS[folderNameOf(database)];
}

export function folderNameOf(database: DatabaseName): DatabaseFolder {
  return (databaseDescription(database).folder ?? database) as DatabaseFolder;
}
