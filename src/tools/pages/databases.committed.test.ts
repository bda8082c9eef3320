import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { downtimeMatrix } from '../../format/matrix/matrix.js';
import { USABLE } from '../../results/core/run-filters.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { closeCommitted, countRuns, openCommitted, rangeOf } from '../testing/committed-datasets.js';
import { passagesOf, QUOTED, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in data/DATABASES.md with the data. Settings of clients come from the sources that the page links to.

const PAGE = 'data/DATABASES.md';
afterAll(closeCommitted);

const DATA = 'shipped/failover';
const RESTARTS = 'shipped/restarts';
const LOST_PRIMARY = "database LIKE 'postgres%' AND scenario NOT IN ('handed-over', 'server-killed')";

const inDoubt = (database: string) =>
  rangeOf(DATA, 'in_doubt', 'impact', `scenario = 'killed' AND database = '${database}'`);
const writeRate = (databases: string) =>
  rangeOf(
    'shipped/databases',
    'during / 1000',
    'evidence',
    `scenario = 'slow-disk' AND metric = 'write_rate' AND database IN (${databases})`,
  );

async function settingOf(scenario: string, sql: string): Promise<string> {
  const rows = await (await openCommitted('shipped/databases')).query<{ value: number }>(
    `SELECT DISTINCT ${sql} AS value FROM runs WHERE scenario = '${scenario}'`,
  );
  return rows.map(({ value }) => value).join();
}

testNumbersOnPage(
  PAGE,
  passagesOf(PAGE).filter((part) => !part.startsWith('|')),
  {
    '**Some means hide': async () => {
      const groups = await (await openCommitted(DATA)).query<{ mean: number }>(
        `SELECT round(avg(disruption_s)) AS mean FROM impact JOIN runs USING (run_id) WHERE database = 'postgres' AND scenario = 'killed'
         GROUP BY store_leader = target_node ORDER BY store_leader = target_node`,
      );
      return groups.map(({ mean }) => `${mean} s`);
    },
    'all nodes lose power': async () => {
      const planned = (sql: string) => rangeOf(RESTARTS, sql, 'impact', "fault = 'power-cut'");
      return [`${await planned('inject_at_s')} s`, `${await planned('lift_at_s - inject_at_s')} s`];
    },
    '**dqlite** elects': QUOTED,
    '**etcd** elects': QUOTED,
    '**Writes in doubt**': async () => [await inDoubt('etcd'), await inDoubt('dqlite')],
    '**PostgreSQL** with': QUOTED,
    '**Where Patroni': async () => {
      const [together, apart] = ['=', '<>'].map((is) => `${LOST_PRIMARY} AND store_leader ${is} target_node`);
      assert.equal(await countRuns(DATA, together!), await countRuns(DATA, apart!));
      return Promise.all(
        [together!, apart!].map(async (where) => `${await rangeOf(DATA, 'failover_s', 'impact', where)} s`),
      );
    },
    '**Valkey**': QUOTED,
    '**MongoDB** elects': QUOTED,
    '**NATS** lets': QUOTED,
    '**Galera** commits': QUOTED,
    '**Hardly any CPU time**': async () => [`${await settingOf('cpu-starved', 'severity')} CPU`],
    '**The slow disk**': async () => [
      await settingOf('slow-disk', 'severity / 1000'),
      `${await settingOf('slow-disk', 'lift_at_s - inject_at_s')} s`,
    ],
    '**The disks were not': async () => [
      await writeRate("'etcd', 'postgres', 'postgres-sync'"),
      await writeRate("'dqlite', 'cowsql'"),
    ],
    'the shortest timeouts': QUOTED,
    '**The load**': async () => [
      await rangeOf(DATA, 'offered_per_s', '(SELECT run_id FROM runs)', 'true'),
      `${await rangeOf(DATA, `regexp_extract(client_settings, '"operation_timeout_s":(\\d+)', 1)`, '(SELECT run_id FROM runs)', 'true')} s`,
    ],
  },
);

test('each database has its promise with a source, and only etcd promises strict serializability', () => {
  const [, section] = readFileSync(packagePath(PAGE), 'utf8').split('## What each system promises');
  const rowOf = (label: string) => section!.split('\n').find((line) => line.startsWith(`| ${label} |`)) ?? '';
  // a setting of the client changes no promise
  const labels = Object.values(DATABASES).flatMap((one) =>
    'probeTimeoutS' in one || 'followsLeader' in one ? [] : one.label,
  );
  for (const label of labels) assert.match(rowOf(label), /\]\(https:[^|]+\|$/, label);
  assert.deepEqual(
    labels.filter((label) => /strict/.test(rowOf(label))),
    ['etcd'],
  );
  assert.match(rowOf('PostgreSQL, synchronous'), /cancelled .* can be lost/);
});

test.each([DATA, RESTARTS])(
  'each cell of %s has ten trials, in which every acknowledged write was read again',
  async (dataset) => {
    const cells = await (await openCommitted(dataset)).query(
      `SELECT DISTINCT count(*)::INTEGER AS trials, sum(unverified_writes)::INTEGER AS unverified
     FROM impact JOIN runs USING (run_id) WHERE ${USABLE} GROUP BY database, scenario`,
    );
    assert.deepEqual(cells, [{ trials: 10, unverified: 0 }]);
  },
);

type Loss = Record<'logged' | 'lost' | 'verified' | 'in_doubt', number> & { run_id: string; unit: string };

const KEYS_BEFORE_LOAD = 2;
const WAL_BYTES_PER_WRITE = 226;
const isBetween = (value: number, low: number, high: number) => value >= low && value <= high;

/** A write in doubt may be on either side of a failover. */
const AGREES: Readonly<Record<string, (run: Loss) => boolean>> = {
  'writes rolled back': ({ logged, lost, in_doubt }) => isBetween(logged, lost, lost + in_doubt),
  'keys kept': ({ logged, verified, in_doubt }) =>
    isBetween(logged - KEYS_BEFORE_LOAD, verified, verified + in_doubt),
  'bytes of WAL given up': ({ logged, lost }) =>
    isBetween(logged / WAL_BYTES_PER_WRITE, 0.95 * lost, 1.05 * lost),
};

test('the log of the old leader confirms each loss', async () => {
  const runs = await (await openCommitted(DATA)).query<Loss>(
    `SELECT run_id, unit, logged::DOUBLE AS logged, lost_writes::DOUBLE AS lost, verified_writes::DOUBLE AS verified, in_doubt::DOUBLE AS in_doubt
     FROM (FROM impact WHERE lost_writes > 0) FULL JOIN read_csv($path) USING (run_id)`,
    { path: packagePath('data', DATA, 'losses-in-logs.csv') },
  );
  assert.deepEqual(new Set(runs.map(({ unit }) => unit)), new Set(Object.keys(AGREES)));
  assert.deepEqual(
    runs.filter((run) => !AGREES[run.unit]!(run)),
    [],
  );
});

test('no label of the matrix is cut', async () => {
  const { rows } = await downtimeMatrix(await openCommitted(DATA));
  assert.deepEqual(
    rows.map(({ system }) => system).filter((label) => label.includes('…')),
    [],
  );
});
