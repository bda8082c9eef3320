import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { ingestInto } from '../../../test/helpers/data/made-up-dataset.js';
import {
  type MadeUpCapture,
  temporaryFolder,
  writeCapture,
} from '../../../test/helpers/data/made-up-runs.js';
import { openDataset } from '../../open/dataset.js';
import { trials } from '../derived/counted-runs.js';
import { keepOneDatabase, mainSetup } from './run-filters.js';

/** A dataset with these runs. */
async function madeOf(runs: readonly MadeUpCapture['run'][], context: TestContext) {
  const folder = temporaryFolder(context);
  runs.forEach((run, i) => {
    writeCapture(join(folder, `in/baseline-${i + 1}`), { run: { ...run, trial: i + 1 } });
  });
  await ingestInto(folder, join(folder, 'data'));
  const data = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => data.close());
  return data;
}

test('figures prefer the runtime compose, even if it has fewer runs', async (t) => {
  const data = await madeOf([{ runtime: 'process' }, { runtime: 'compose' }, { runtime: 'process' }], t);
  assert.deepEqual(
    (await trials(data)).map((trial) => [trial.run_id, trial.runtime]),
    [['baseline-2', 'compose']],
  );
});

test('figures use the runtime process if there is no other', async (t) => {
  const data = await madeOf([{ runtime: 'process' }, { runtime: 'process' }], t);
  assert.equal((await trials(data)).length, 2);
  assert.equal((await mainSetup(data)).runtime, 'process');
});

test('figures use the runtime process if no run of the runtime compose is usable', async (t) => {
  const data = await madeOf([{ runtime: 'compose', repeated: true }, { runtime: 'process' }], t);
  assert.equal((await mainSetup(data)).runtime, 'process');
});

test('without the runtime compose, the order of the runs does not decide the runtime', async (t) => {
  const runs = [{ runtime: 'process' }, { runtime: 'hosts' }] as const;
  for (const ordered of [runs, runs.toReversed()])
    assert.equal((await mainSetup(await madeOf(ordered, t))).runtime, 'hosts');
});

test('figures prefer dqlite, even if another database has more runs', async (t) => {
  const data = await madeOf([{ database: 'etcd' }, { database: 'dqlite' }, { database: 'etcd' }], t);
  assert.equal((await mainSetup(data)).database, 'dqlite');
});

test('without dqlite, figures show one of the other databases', () => {
  const rows = (['postgres', 'etcd', 'postgres'] as const).map((database) => ({ database }));
  assert.deepEqual(keepOneDatabase(rows), [{ database: 'etcd' }]);
  assert.deepEqual(keepOneDatabase([]), []);
});
