import assert from 'node:assert/strict';
import { test } from 'vitest';
import { candidateOf } from './candidate-of-run.js';
import { type Candidate, reduce } from './reduce.js';

/** No run is made here: a function stands for the cluster. */
const FIRST: Candidate = {
  durationS: 32,
  scenario: {
    ...{
      title: 'a',
      question: 'b',
      workload: 'registers',
      workers: 8,
      consistency: 'strict serializability',
    },
    client: { rate: 160, keys: 10, policy: 'bare' },
    faults: [
      { kind: 'crash', target: 'leader', inject_at: 8, lift_at: 16 },
      { kind: 'pause', target: 'follower', inject_at: 20 },
    ],
  },
};
const options = { tries: 1, maxRuns: 100 };

test('only the parts that the error needs remain', async () => {
  const seen: Candidate[] = [];
  const { smallest, runCount, isFinished } = await reduce(
    FIRST,
    async (tried) => {
      seen.push(tried);
      const { faults, client, workers } = tried.scenario;
      const crash = faults?.some(({ kind }) => kind === 'crash');
      return Boolean(crash) && tried.durationS >= 8 && Number(client['rate']) >= 40 && workers >= 2;
    },
    options,
  );
  assert.deepEqual(smallest, {
    durationS: 8,
    scenario: {
      ...FIRST.scenario,
      workers: 2,
      client: { rate: 40, keys: 1, policy: 'bare' },
      faults: [{ kind: 'crash', target: 'leader', inject_at: 2, lift_at: 4 }],
    },
  });
  assert.equal(isFinished, true);
  assert.equal(runCount, seen.length);
  assert.deepEqual(seen[0], FIRST, 'it is first seen to show again');
});

test('a run whose error needs no fault loses all faults', async () => {
  const { smallest } = await reduce(FIRST, async () => true, options);
  assert.ok(smallest && !('faults' in smallest.scenario));
  assert.deepEqual(
    [smallest.durationS, smallest.scenario.workers, smallest.scenario.client['keys']],
    [2, 1, 1],
  );
});

test('an error that shows by chance is tried several times', async () => {
  let runs = 0;
  const sometimes = async () => ++runs % 3 === 0;
  assert.equal((await reduce(FIRST, sometimes, { ...options, tries: 2 })).smallest, null);
  runs = 0;
  const found = await reduce(FIRST, sometimes, { ...options, tries: 3 });
  assert.equal(found.smallest!.durationS, 2);
});

test('after the maximum number of runs, the smallest one so far is returned', async () => {
  const { smallest, runCount, isFinished } = await reduce(FIRST, async () => true, { tries: 1, maxRuns: 3 });
  assert.equal(runCount, 3);
  assert.equal(isFinished, false);
  assert.equal(smallest!.scenario.faults, undefined);
  assert.equal(smallest!.durationS, 32);
});

test('a search that never sees the error is finished if the first run got all of its tries', async () => {
  const neverInvalid = async () => false;
  assert.equal((await reduce(FIRST, neverInvalid, { tries: 3, maxRuns: 3 })).isFinished, true);
  assert.equal((await reduce(FIRST, neverInvalid, { tries: 4, maxRuns: 3 })).isFinished, false);
});

test('a fault aimed at the same node as another does not remain alone', async () => {
  const [crash, pause] = FIRST.scenario.faults!;
  const faults = [crash!, { ...pause!, target: 'same' }];
  const first = { ...FIRST, scenario: { ...FIRST.scenario, faults } };
  const tried: (string | undefined)[] = [];
  await reduce(
    first,
    async ({ scenario }) => {
      tried.push(scenario.faults?.[0]?.target);
      return scenario.faults?.length === 2;
    },
    options,
  );
  assert.ok(!tried.includes('same'));
});

test('a run becomes smaller even if there are more tries than runs', async () => {
  const { smallest } = await reduce(FIRST, async () => true, { tries: 50, maxRuns: 40 });
  assert.equal(smallest!.durationS, 2);
});

const stored = (fault: string, target_role: string) =>
  ({
    ...{ run_id: 'power-cut-t1', workload: 'registers', workers: 8, duration_s: 20, client_settings: '{}' },
    ...{ fault, target_role, faults: null, severity: null, inject_at_s: 5, lift_at_s: 10 },
    ...{ offered_per_s: null, node_settings: null },
  }) as unknown as Parameters<typeof candidateOf>[0];

test('a fault is repeated on the nodes that it hit', () => {
  const target = (run: ReturnType<typeof stored>) => candidateOf(run).scenario.faults?.[0]?.target;
  assert.equal(target(stored('power-cut', 'leader')), 'all');
  assert.equal(target(stored('crash', 'several')), 'another');
  assert.equal(target({ ...stored('pause', 'node'), target_node: 'raft2' }), 'raft2');
  const faults = JSON.stringify([{ kind: 'crash', target: 'node', node: 'raft3' }]);
  assert.equal(target({ ...stored('crash', 'several'), faults }), 'raft3');
});

test('a run with one fault is tried only once without it', async () => {
  const original = { ...FIRST, scenario: { ...FIRST.scenario, faults: FIRST.scenario.faults!.slice(0, 1) } };
  const tried: Candidate[] = [];
  const onlyOriginalIsInvalid = async (candidate: Candidate) => tried.push(candidate) === 1;
  await reduce(original, onlyOriginalIsInvalid, options);
  assert.equal(tried.filter(({ scenario }) => !scenario.faults).length, 1);
});
