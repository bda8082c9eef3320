import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { EXAMPLE } from '../../../test/helpers/data/example.js';
import type { MadeUpLoad } from '../../../test/helpers/data/made-up-client.js';
import { fiveLosses } from '../../../test/helpers/data/made-up-stacks.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { withDataset } from '../../open/dataset.js';
import { answerOf } from './answer.js';

const RUNS = fiveLosses({
  valkey: { label: 'Valkey' },
  galera: { label: 'Galera', hasLeader: false },
  etcd: {},
});
const STUCK = { failing: { fromS: 2, toS: 20 } };
const LOSS = { verify: { lost: { fromS: 1, toS: 2 } } };
const SETTINGS = /keep-alive|recoversWithinS|mayLoseWrites|--jobs 1/g;

/** Returns the settings that the answer advises to look at. */
async function advised(t: TestContext, ...loads: MadeUpLoad[]) {
  const data = await openDatasetOfLoads(t, Object.fromEntries(loads.map((load, i) => [`run-${i}`, load])));
  return [...((await answerOf(data, {})).text.match(SETTINGS) ?? [])];
}

test('a single trial points to more', async (t) => {
  const first = RUNS['killed-valkey']!;
  const second = { ...first, run: { ...first.run, trial: 2 } };
  const textOf = async (loads: Record<string, MadeUpLoad>) =>
    (await answerOf(await openDatasetOfLoads(t, loads), {})).text;
  assert.match(await textOf({ first }), /--trials/);
  assert.doesNotMatch(await textOf({ first, second }), /--trials/);
});

test('a run that came back points to no setting', async (t) => {
  assert.deepEqual(await advised(t, RUNS['killed-valkey']!), []);
});

test('“not back” points to the client if another node led, and to a longer wait if it is a stack', async (t) => {
  assert.deepEqual(await advised(t, { ...RUNS['killed-valkey'], ...STUCK }), [
    'keep-alive',
    'recoversWithinS',
  ]);
  assert.deepEqual(await advised(t, { ...RUNS['killed-galera'], ...STUCK }), ['recoversWithinS']);
  assert.deepEqual(await advised(t, { ...RUNS['killed-etcd'], ...STUCK }), ['keep-alive']);
});

test('a stack that breaks a promise learns where promises are set', async (t) => {
  assert.deepEqual(await advised(t, { ...RUNS['killed-valkey'], ...LOSS }), ['mayLoseWrites']);
});

test('runs at the same time point to --jobs 1, unless one was replaced', async (t) => {
  const [crash, freeze] = [RUNS['killed-valkey']!, RUNS['frozen-valkey']!];
  assert.deepEqual(await advised(t, crash, freeze), ['--jobs 1']);
  assert.deepEqual(await advised(t, crash, { ...freeze, run: { ...freeze.run, repeated: true } }), []);
});

test('runs that were made one by one do not', async () => {
  assert.doesNotMatch((await withDataset(EXAMPLE, (data) => answerOf(data, {}))).text, /--jobs/);
});
