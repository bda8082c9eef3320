import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { closeCommitted, countRuns, rangeOf, recoveryRange } from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in docs/comparison.md with the data. Settings of clients come from the sources that the page links to.

const PAGE = 'docs/comparison.md';
afterAll(closeCommitted);

const DATA = 'shipped/databases';
const DEFAULTS = `coalesce(node_settings, '') NOT LIKE '%"short"%'`;
const LOSSES = `scenario IN ('killed', 'host-gone', 'cut-off', 'frozen') AND ${DEFAULTS}`;
const POSTGRES = `${LOSSES} AND database LIKE 'postgres%'`;
const IS_SLOW = 'new_leader_s > 30';

const inDoubt = (database: string) =>
  rangeOf(DATA, 'in_doubt', 'impact', `scenario = 'killed' AND database = '${database}' AND ${DEFAULTS}`);
const writeRate = (databases: string) =>
  rangeOf(
    DATA,
    'during / 1000',
    'evidence',
    `scenario = 'slow-disk' AND metric = 'write_rate' AND database IN (${databases})`,
  );

testNumbersOnPage(
  PAGE,
  passagesOf(PAGE).filter((part) => !part.startsWith('|')),
  {
    '**dqlite** elects': async () => ['10 s', '15 s', '5 s'],
    '**etcd** elects': async () => [
      await recoveryRange(DATA, 'back_s', "scenario = 'frozen' AND database = 'etcd'"),
      '10 s',
    ],
    '**Writes in doubt**': async () => [await inDoubt('etcd'), await inDoubt('dqlite')],
    '**PostgreSQL** with': async () => ['30 s', '20 s'],
    '**Do not rank': async () => [
      await recoveryRange(DATA, 'new_leader_s', `${POSTGRES} AND NOT ${IS_SLOW}`),
      await recoveryRange(DATA, 'new_leader_s', `${POSTGRES} AND ${IS_SLOW}`),
      await countRuns(DATA, `${LOSSES} AND database = 'postgres' AND ${IS_SLOW}`),
      await countRuns(DATA, `${LOSSES} AND database = 'postgres'`),
      await countRuns(DATA, `${LOSSES} AND database = 'postgres-sync' AND ${IS_SLOW}`),
    ],
    '**Hardly any CPU time**': async () => ['0.02 CPU'],
    '**The slow disk**': async () => [20, '8 s'],
    '**The disks were not': async () => [
      await writeRate("'etcd', 'postgres', 'postgres-sync'"),
      await writeRate("'dqlite', 'cowsql'"),
    ],
    '**Short time-outs**': async () => ['5 ms', '10 ms'],
    '**The clients**': async () => [50, '10 s'],
  },
);

test('each database has its promise with a source, and only etcd promises strict serializability', () => {
  const [, section] = readFileSync(packagePath(PAGE), 'utf8').split('## What each database promises');
  const rowOf = (label: string) => section!.split('\n').find((line) => line.startsWith(`| ${label} |`)) ?? '';
  // a setting of the client changes no promise
  const labels = Object.values(DATABASES).flatMap((one) => ('probeTimeoutS' in one ? [] : one.label));
  for (const label of labels) assert.match(rowOf(label), /\]\(https:[^|]+\|$/, label);
  assert.deepEqual(
    labels.filter((label) => /strict/.test(rowOf(label))),
    ['etcd'],
  );
  assert.match(rowOf('PostgreSQL, synchronous'), /cancelled .* can be lost/);
});
