import assert from 'node:assert/strict';
import { test } from 'vitest';
import { planOf } from './plan.js';
import { STUDY } from './study.js';

const DQLITE = { names: [], releases: [], files: [], stacks: {} };

test('--full and --today make whole runs, one after the other', () => {
  assert.deepEqual(planOf(DQLITE, { full: true }, ['a']), { durationS: 60, trials: 3, scenarios: ['a'] });
  assert.deepEqual(planOf(DQLITE, { today: true }, ['a']), { durationS: 10, trials: 1, scenarios: ['a'] });
  assert.deepEqual(planOf(DQLITE, { today: true, full: true, trials: 5 }, ['a']), {
    durationS: 60,
    trials: 5,
    scenarios: ['a'],
  });
});

test('a campaign that an earlier release began gets no study, and no runs side by side', () => {
  const { study, jobs, scenarios } = planOf(DQLITE, {}, ['a'], {});
  assert.deepEqual([study, jobs, scenarios], [undefined, undefined, []]);
});

test('a study keeps its number of trials, unless more are asked for', () => {
  const begun = { study: { ...STUDY, trials: 2, without: [] } };
  assert.equal(planOf(DQLITE, {}, [], begun).study?.trials, 2);
  assert.equal(planOf(DQLITE, { trials: 9 }, [], begun).study?.trials, 9);
});
