import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Row } from './schema.js';
import { defaultTitle, isDefaultTitle, parseTitle } from './title.js';

const run = (columns: Partial<Row<'runs'>>) =>
  ({ campaign: 'monday', fault: 'pause', ...columns }) as Row<'runs'>;
const titleOf = (...databases: string[]) => defaultTitle(databases.map((database) => run({ database })));

test('a title names one system or a few, and counts many', () => {
  assert.equal(titleOf('dqlite'), 'dqlite under faults: monday');
  assert.equal(
    titleOf('dqlite', 'cowsql', 'etcd', 'postgres', 'postgres-sync'),
    'cowsql, dqlite, etcd and PostgreSQL under faults: monday',
  );
  assert.equal(titleOf('MongoDB (w=1)', 'MongoDB, majority'), 'MongoDB under faults: monday');
  assert.equal(
    titleOf(...Array.from({ length: 12 }, (_, i) => `Store ${i}`)),
    '12 systems under faults: monday',
  );
});

test('a title claims neither a system nor a fault that nobody has stated', () => {
  assert.equal(
    defaultTitle([run({ database: 'unknown', fault: 'unknown' })]),
    'An unnamed system under load: monday',
  );
  assert.equal(defaultTitle([run({ database: 'MySQL 8', fault: 'none' })]), 'MySQL 8 under load: monday');
  assert.equal(titleOf('unknown', 'etcd'), 'etcd and an unnamed system under faults: monday');
});

test('a title names campaigns as long as they are few', () => {
  const title = (...names: string[]) => defaultTitle(names.map((campaign) => run({ campaign })));
  assert.equal(title('tuesday', 'imported', 'monday'), 'dqlite under faults: monday, tuesday');
  assert.equal(title(...Array.from({ length: 11 }, (_, i) => `silent-loss-${i}`)), 'dqlite under faults');
});

test('a title of the user is told from a derived one, even if it looks like one', () => {
  const isDefault = (title: string) => isDefaultTitle(title, [run({ campaign: 'campaign' })], 'mine');
  assert.ok(isDefault('dqlite under faults: mine'));
  assert.ok(isDefault('Operations on a dqlite cluster under faults: mine'));
  assert.ok(!isDefault('dqlite under faults: a study'));
});

test('a title is one line, and is not empty', () => {
  assert.equal(parseTitle(' A paused\r\n  leader\n'), 'A paused leader');
  assert.throws(() => parseTitle(' '), /--title: expected a text/);
});
