import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readSystems } from './systems.js';

test('built-in databases have the names of --databases, and those of --releases', async () => {
  const { releases } = await readSystems(['dqlite', 'dqlite-sid', 'etcd-sid', 'bookworm']);
  assert.deepEqual(releases, ['trixie', 'sid', 'etcd-sid', 'bookworm']);
});
