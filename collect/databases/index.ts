import type { DatabaseFolder } from '../../src/vocabulary/databases.js';
import cowsql from './cowsql/index.js';
import dqlite from './dqlite/index.js';
import etcd from './etcd/index.js';
import type { Database } from './parts/database.js';
import postgres from './postgres/index.js';

/** What the collector needs to know about each database, by the name of its folder. */
export const DATABASE_FOLDERS: Readonly<Record<DatabaseFolder, Database>> = {
  cowsql,
  dqlite,
  etcd,
  postgres,
};
