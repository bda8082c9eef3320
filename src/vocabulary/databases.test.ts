import assert from 'node:assert/strict';
import { test } from 'vitest';
import { clientLabel, setupLabel } from './databases.js';

test('a run names the library through which its load connected', () => {
  assert.equal(clientLabel({ debian_release: 'sid', go_dqlite_version: '3.0.4-1+b2' }), 'go-dqlite 3.0.4');
  assert.equal(clientLabel({ database: 'postgres', debian_release: 'trixie' }), 'pgx');
  assert.equal(clientLabel({ database: 'valkey', client_version: 'ioredis 6.2.0' }), 'ioredis 6.2.0');
});

test('the client of an imported run is not guessed from its database', () => {
  assert.equal(clientLabel({ database: 'postgres' }), null);
  assert.equal(clientLabel({ database: 'postgres', client_version: 'pgbench' }), 'pgbench');
});

test('only our own PostgreSQL is known to be run by Patroni', () => {
  assert.equal(setupLabel({ database: 'postgres', debian_release: 'trixie' }), 'pgx; Patroni, asynchronous');
  assert.equal(setupLabel({ database: 'postgres', client_version: 'pgbench' }), 'pgbench');
});
