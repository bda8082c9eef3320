import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { closeCommitted, recoveryRange } from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in docs/comparison.md with the data. Settings of clients come from the sources that the page links to.

const PAGE = 'docs/comparison.md';
afterAll(closeCommitted);

const killed = (database: string, timeouts: 'default' | 'short', digits = 0) =>
  recoveryRange(
    'shipped/databases',
    'new_leader_s',
    `scenario = 'killed' AND database = '${database}' AND node_settings LIKE '%"${timeouts}"%'`,
    digits,
  );

testNumbersOnPage(
  PAGE,
  passagesOf(PAGE).filter((part) => !/^(\||<img)/.test(part)),
  {
    '**dqlite** has': async () => [
      await killed('dqlite', 'default'),
      '15 s',
      '5 ms',
      await killed('dqlite', 'short', 1),
    ],
    '**etcd** has': async () => [
      await killed('etcd', 'default'),
      await recoveryRange('shipped/databases', 'back_s', "scenario = 'frozen' AND database = 'etcd'"),
      '10 s',
    ],
    '**PostgreSQL** with': async () => ['30 s', '20 s'],
    'Downtime adds up': async () => ['1 s'],
    '**Defaults**': async () => ['10 ms'],
    '**The client that': async () => ['10 s'],
  },
);

test('each database has its promise with a source, and only etcd promises strict serializability', () => {
  const [, section] = readFileSync(packagePath(PAGE), 'utf8').split('## What each database promises');
  const rowOf = (label: string) => section!.split('\n').find((line) => line.startsWith(`| ${label} |`)) ?? '';
  const labels = Object.values(DATABASES).map(({ label }) => label);
  for (const label of labels) assert.match(rowOf(label), /\]\(https:[^|]+\|$/, label);
  assert.deepEqual(
    labels.filter((label) => /strict/.test(rowOf(label))),
    ['etcd'],
  );
  assert.match(rowOf('PostgreSQL, synchronous'), /cancelled .* can be lost/);
});
