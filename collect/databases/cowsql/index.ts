import dqlite from '../dqlite/index.js';
import type { Database } from '../parts/database.js';

/** A fork of dqlite with the same interface and protocol. */
export default {
  image: {
    build: 'libcowsql-dev libsqlite3-dev golang-github-cowsql-go-cowsql-dev',
    run: 'libcowsql0',
    imports: 'github.com/cowsql/go-cowsql/app',
  },
  connect: dqlite.connect,
} satisfies Database;
