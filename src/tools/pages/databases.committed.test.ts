import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { closeCommitted, countRuns, openCommitted } from '../../../test/helpers/data/committed-datasets.js';
import { packagePath } from '../../common/paths.js';
import { downtimeMatrix } from '../../format/matrix/matrix.js';
import { USABLE } from '../../results/core/run-filters.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { LOST_WITH_ETCD_LEADER, LOST_WITHOUT_ETCD_LEADER } from './numbers/databases.js';

// Checks the claims of data/DATABASES.md that are not generated.

const PAGE = 'data/DATABASES.md';
afterAll(closeCommitted);

const DATA = 'shipped/failover';
const RESTARTS = 'shipped/restarts';

test('Patroni’s etcd had its leader on the lost primary in half of the trials', async () => {
  assert.equal(await countRuns(DATA, LOST_WITH_ETCD_LEADER), await countRuns(DATA, LOST_WITHOUT_ETCD_LEADER));
});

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
