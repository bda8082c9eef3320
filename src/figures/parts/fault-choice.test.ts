import assert from 'node:assert/strict';
import { test } from 'vitest';
import { published } from '../../results/derived/published.js';
import type { Mean } from '../../results/performance/means.js';
import { chooseFaults, type Question } from './fault-choice.js';

const RATE = { throughput_per_s: { value: 1 } };
const trials = (length: number) => ({ trials: Array.from({ length }) });
const baseline = (setting: string) => ({ baseline: { setting, rows: [], means: RATE } });
const USUAL = {
  fault: 'memory-limit',
  severity: 50,
  severity_unit: 'MB',
  target_role: 'leader',
  database: 'dqlite',
  workload: 'registers',
  workers: 1,
  kind: 'read',
  scenario: 'study',
  sitting: 'monday',
  rows: [],
  means: RATE,
  shares: RATE,
  ...trials(1),
  ...baseline('healthy'),
};
const [OPEN, OF_2022, SCAN] = [{ arrivals: 'open' }, { workload: 'reads' }, { fault: 'Scan' }];

/** Returns the names of the settings that get a bar. */
function drawn(settings: Record<string, object>, question: Partial<Question> = {}) {
  const means = Object.entries(settings).map(
    ([setting, own]) => ({ ...USUAL, setting, ...own }) as unknown as Mean,
  );
  return chooseFaults(
    { means, outages: [] },
    { choices: {}, role: 'leader', measures: ['throughput'], published: published(), ...question },
  )?.means.map(({ setting }) => setting);
}

test.for<[string, object, object]>([
  ['has a baseline, before a harder one', { baseline: null, severity: 10 }, {}],
  ['2022 published, before a harder one', { ...OF_2022, severity: 10 }, OF_2022],
  ['is the hardest, under another load than that of 2022', { workers: 9 }, { severity: 10 }],
  ['has the most workers', { workers: 2, ...trials(3) }, { workers: 9 }],
  ['has the most trials', {}, trials(2)],
])('of the settings of a fault, the plot shows the one that %s', ([, other, chosen]) => {
  assert.deepEqual(drawn({ other, chosen }), ['chosen']);
});

test('a fault is shown with the baseline, and from the session, that other faults have', () => {
  for (const apart of [{ ...baseline('small'), workers: 9 }, { sitting: 'tuesday' }])
    assert.deepEqual(drawn({ apart, limit: {}, scan: SCAN }), ['limit', 'scan']);
});

test('settings of a user’s own load that only differ in their names are all shown', () => {
  const own = { workload: 'own' };
  assert.deepEqual(drawn({ a: own, b: own }), ['a', 'b']);
});

test('the load with any baseline is shown, or else the one that 2022 had, although another has more trials', () => {
  const alone = { baseline: null };
  const open = { ...OPEN, ...trials(9) };
  assert.deepEqual(drawn({ open: { ...open, ...alone }, a: {}, b: { ...SCAN, ...alone } }), ['a', 'b']);
  assert.deepEqual(drawn({ open, a: OF_2022, b: { ...OF_2022, database: 'etcd' } }), ['a', 'b']);
});

test('a plot of levels shows the load that has several', () => {
  const settings = { open: { ...OPEN, ...trials(9) }, a: {}, b: { severity: 10 } };
  assert.deepEqual(drawn(settings, { levelsOf: 'memory-limit' }), ['a', 'b']);
  assert.deepEqual(drawn(settings), ['open']);
});

test('there is no plot without two bars to compare', () => {
  const own = { workload: 'own', baseline: null };
  assert.equal(drawn({ a: own }), undefined);
  assert.equal(drawn({ a: { baseline: null }, b: { ...SCAN, baseline: null } }), undefined);
  assert.equal(drawn({ a: { means: {} } }), undefined);
  assert.deepEqual(drawn({ a: own, b: { ...own, ...SCAN } }), ['a', 'b']);
});
