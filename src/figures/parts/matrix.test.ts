import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { manySystems } from '../../tools/testing/made-up-stacks.js';
import { openDatasetOfLoads } from '../../tools/testing/open-client.js';
import { downtimeMatrix, isCell, type MatrixRow } from './matrix.js';

const SYSTEMS = manySystems({
  dqlite: { slowness: 2 },
  postgres: { slowness: 3, losesWrites: true },
  'valkey-detector': { label: 'Valkey with failoverDetector', slowness: 0.2 },
  valkey: { label: 'Valkey with Sentinel', slowness: 4.5 },
  galera: { label: 'MariaDB Galera', hasLeader: false },
});

const matrixOf = async (context: TestContext) => downtimeMatrix(await openDatasetOfLoads(context, SYSTEMS));
const textsOf = ({ cells }: MatrixRow) => cells.map((one) => (isCell(one) ? one.words.mean : one.missing));

test('the handover and the five faults stand in a fixed order, though each system has settings of its own', async (context) => {
  const { columns } = await matrixOf(context);
  assert.deepEqual(
    columns.map(({ heading }) => heading),
    ['Shutdown after handover', 'Crash', 'Host failure', 'Network cut', 'Freeze', 'Cut off from its peers'],
  );
});

test('a row names its client, and a variant follows its default however fast it is', async (context) => {
  const rows = (await matrixOf(context)).rows.filter(({ specialFault }) => !specialFault);
  assert.deepEqual(
    rows.map(({ system }) => system),
    ['MariaDB Galera', 'dqlite', 'Valkey with Sentinel', 'Valkey with failoverDetector', 'PostgreSQL'],
  );
  assert.deepEqual([rows[1]!.client, rows[2]!.client], ['go-dqlite 3.0.4', 'ioredis 6.2.0']);
});

test('a fault of one system is a further row in the column of the crash, and an empty place says why', async (context) => {
  const { rows } = await matrixOf(context);
  const [usual, special] = rows.slice(-2) as [MatrixRow, MatrixRow];
  assert.deepEqual([usual.specialFault, special.system], [undefined, 'PostgreSQL']);
  assert.deepEqual(textsOf(special), ['', '2.6 s', '', '', '', '']);
  assert.equal(textsOf(rows[0]!)[0], 'no leader');
});

test('a cell tells how many writes were lost, and in how many trials', async (context) => {
  const cells = (await matrixOf(context)).rows.flatMap(({ cells }) => cells.filter(isCell));
  assert.deepEqual(
    cells.filter(({ words }) => words.lost).map(({ words }) => words),
    [{ mean: '16 s', range: '15–16', lost: '10 lost in 1 of 2' }],
  );
});
