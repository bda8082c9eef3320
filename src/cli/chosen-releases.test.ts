import assert from 'node:assert/strict';
import { test } from 'vitest';
import { hostRelease } from '../../collect/runtimes/process.js';
import { chosenReleases } from './chosen-releases.js';

test('--databases names the same systems as --releases', () => {
  const databases = ['dqlite', 'etcd', 'postgres-sync', 'dqlite-sid', 'etcd-sid', 'dqlite-bookworm'];
  assert.deepEqual(chosenReleases({ databases }), [
    'trixie',
    'etcd',
    'postgres-sync',
    'sid',
    'etcd-sid',
    'bookworm',
  ]);
  assert.deepEqual(chosenReleases({ databases: ['etcd', 'etcd-trixie'] }), ['etcd']);
  assert.deepEqual(chosenReleases({ databases: ['dqlite'] }, 'process'), [hostRelease()]);
  assert.deepEqual(chosenReleases({ releases: ['sid', 'etcd'] }), ['sid', 'etcd']);
  assert.equal(chosenReleases({}), undefined);
});

test('every build is measured beside --databases, which may give its place', () => {
  const build = { old: '../a', new: '../b' };
  assert.deepEqual(chosenReleases({ databases: ['new', 'etcd'], build }), ['new', 'etcd', 'old']);
});

test('a wrong choice of databases is refused, with what to type', () => {
  const choosing =
    (...databases: string[]) =>
    () =>
      chosenReleases({ databases });
  assert.throws(choosing('postgresql'), /unknown database: postgresql \(did you mean postgres\?\)/);
  assert.throws(choosing('sid'), /type: --databases dqlite-sid/);
  assert.throws(choosing('mine/valkey.ts'), /type: --stack mine\/valkey\.ts/);
  assert.throws(choosing(), /expected at least one name/);
  assert.throws(
    () => chosenReleases({ databases: ['etcd'], releases: ['sid'] }),
    /cannot be combined.*etcd-sid/,
  );
  assert.throws(
    () => chosenReleases({ databases: ['etcd'] }, 'process'),
    /process can only run dqlite, and not etcd/,
  );
});
