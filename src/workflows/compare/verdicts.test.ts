import assert from 'node:assert/strict';
import { test } from 'vitest';
import {
  compareStudies,
  damageRepeatedly,
  drawStudy,
  FORMS,
  falseAlarmRate,
  type MadeUpStudy,
} from '../../../test/helpers/data/made-up-comparison.js';
import { DAMAGES, type MadeUpTrial } from '../../../test/helpers/data/made-up-trials.js';
import { createRandom } from '../../common/random.js';
import { comparisonCsv, comparisonText } from './format.js';

const A = drawStudy(createRandom(1), 7, 0.03);
const B = drawStudy(createRandom(2), 7, 0.03);

/** Changes the first `count` trials of a condition. */
function changed(
  study: MadeUpStudy,
  condition: keyof MadeUpStudy,
  count: number,
  change: Partial<MadeUpTrial>,
) {
  const trials = study[condition].map((trial, i) => (i < count ? { ...trial, ...change } : trial));
  return { ...study, [condition]: trials };
}

function scaled(condition: keyof MadeUpStudy, damage: keyof typeof DAMAGES, factor: number): MadeUpStudy {
  return { ...B, [condition]: B[condition].map((trial) => DAMAGES[damage](trial, factor)) };
}

const ofLogs = (a: MadeUpStudy, b: MadeUpStudy) => compareStudies(a, b, { form: 'log' });
const ofSeries = (a: MadeUpStudy, b: MadeUpStudy) => compareStudies(a, b, { form: 'series' });
const textOf = ({ judgements, failures }: ReturnType<typeof ofLogs>) =>
  comparisonText(['a', 'b'], judgements, 0.1, failures);

test('equal studies pass, and replicate', () => {
  const { worse, conclusion } = ofLogs(A, B);
  assert.deepEqual(worse, []);
  assert.deepEqual(conclusion, [
    "Of A's 1 large effect on throughput: 1 recurs, 0 differ, 0 too noisy, 0 not measured.",
    'Outages: 1 similar or better.',
    'Lost writes: none found.',
    'Latency, relative to the baseline: 1 similar or better.',
    'The findings replicate.',
  ]);
});

test('without a log, the conclusion says what nobody measured', () => {
  assert.deepEqual(compareStudies(A, B, { form: 'totals' }).conclusion.slice(1, 3), [
    'Outages: not compared.',
    'Lost writes: not compared.',
  ]);
});

test('one lost write is worse than none, and has no ratio', () => {
  const result = ofLogs(A, changed(B, 'crash', 1, { lostWrites: 1 }));
  assert.deepEqual([result.worse, result.replicates], [['outage'], false]);
  assert.ok(result.conclusion.includes('Lost writes: 1 worse.'));
  assert.match(textOf(result), /A 0, B 0\.143 per trial +worse: lost writes/);
  assert.match(comparisonCsv(result.judgements, []), /^crash,write,lost_writes,,,,worse,0,0\.14\d+,,7,/m);
});

test('if both sides lose writes, B must lose significantly more', () => {
  const losing = (study: MadeUpStudy, lostWrites: number) => changed(study, 'crash', 7, { lostWrites });
  assert.deepEqual(ofLogs(losing(A, 20), losing(B, 21)).worse, []);
  assert.deepEqual(ofLogs(losing(A, 20), losing(B, 40)).worse, ['outage']);
  assert.match(textOf(ofLogs(losing(A, 20), B)), /A 20, B 0 per trial +better: lost writes/);
});

test('a trial that never recovers does not hide that the others are down twice as long, on either side', () => {
  const longer = scaled('crash', 'longer outage', 2);
  const stuck = (study: MadeUpStudy) => changed(study, 'crash', 1, { recovers: false });
  assert.match(textOf(ofLogs(A, stuck(longer))), /B did not recover +worse/);
  assert.match(textOf(ofLogs(stuck(A), longer)), /A did not recover +worse/);
  assert.ok(ofLogs(A, longer).conclusion.includes('Outages: 1 worse.'));
});

test('one trial that never recovers is no verdict, and no replication', () => {
  const { worse, conclusion, replicates } = ofLogs(A, changed(B, 'crash', 1, { recovers: false }));
  assert.deepEqual([worse, conclusion[1], replicates], [[], 'Outages: 1 inconclusive.', false]);
});

test('missing rows hide no longer gap on either side, and invent none', () => {
  const longer = scaled('crash', 'longer outage', 6);
  const holed = (study: MadeUpStudy) => changed(study, 'crash', 7, { lacksRow: true });
  assert.match(textOf(ofSeries(A, holed(longer))), /rows missing in B +worse/);
  assert.match(textOf(ofSeries(holed(A), longer)), /rows missing in A +worse/);
  assert.deepEqual(ofSeries(holed(A), changed(B, 'crash', 7, { outageS: 5 })).worse, []);
});

test('a stalled trial without the fault does not hide what the fault costs', () => {
  const faster = scaled('healthy', 'slower', 0.5);
  assert.deepEqual(ofLogs(A, changed(faster, 'healthy', 1, { perS: 1 })).worse, ['cost']);
});

test('a stalled trial of B is no replication, unless A has one too', () => {
  const stalled = (study: MadeUpStudy) => changed(study, 'limit', 1, { perS: 200 });
  assert.equal(ofLogs(A, stalled(B)).conclusion.at(-1), 'A trial of B stalled in 1 configuration.');
  assert.ok(ofLogs(stalled(A), stalled(B)).replicates);
});

test('a higher latency under a fault is no replication', () => {
  const { conclusion } = ofLogs(A, scaled('limit', 'higher latency', 1.5));
  assert.equal(conclusion.at(-1), 'Latency, relative to the baseline: 1 worse.');
});

const firstTrials = ({ healthy, limit, crash }: MadeUpStudy, count: number): MadeUpStudy => ({
  healthy: healthy.slice(0, count),
  limit: limit.slice(0, count),
  crash: crash.slice(0, count),
});

test.for([3, 5, 7])('one bad trial of A among %i does not hide a tenfold regression', (trials) => {
  const worseWith = (condition: keyof MadeUpStudy, change: Partial<MadeUpTrial>, b: MadeUpStudy) =>
    ofLogs(changed(firstTrials(A, trials), condition, 1, change), firstTrials(b, trials)).worse;
  assert.ok(worseWith('limit', { crashes: true }, scaled('limit', 'slower', 10)).includes('speed'));
  assert.deepEqual(worseWith('crash', { recovers: false }, scaled('crash', 'longer outage', 10)), ['outage']);
});

test('two trials show that the throughput has halved', () => {
  const { worse } = ofLogs(firstTrials(A, 2), firstTrials(scaled('limit', 'slower', 2), 2));
  assert.ok(worse.includes('speed'));
});

test.for([
  [0, 2, ['outage']],
  [0, 1, []],
  [1, 2, []],
] as const)('of three trials, %i never recover in A and %i in B', ([inA, inB, worse]) => {
  const stuck = (study: MadeUpStudy, count: number) =>
    changed(firstTrials(study, 3), 'crash', count, { recovers: false });
  assert.deepEqual(ofSeries(stuck(A, inA), stuck(B, inB)).worse, worse);
});

test('an outage that is only a lower bound in B is never similar', () => {
  const { conclusion } = ofSeries(A, changed(B, 'crash', 1, { lacksRow: true }));
  assert.equal(conclusion[1], 'Outages: 1 inconclusive.');
});

test('absolute speed counts only on one machine', () => {
  const slower = { ...scaled('healthy', 'slower', 2), limit: scaled('limit', 'slower', 2).limit };
  const on = (isOneMachine: boolean) => compareStudies(A, slower, { form: 'totals', isOneMachine });
  assert.equal(on(true).conclusion.at(-1), 'Absolute speed: 2 worse, 1 similar or better.');
  assert.ok(on(false).replicates);
});

test.for([
  [0, 1, 'inconclusive', false],
  [0, 4, 'worse', false],
  [1, 0, 'similar or better', true],
  [7, 7, 'similar or better', false],
] as const)('%i failed runs in A and %i in B: %s', ([inA, inB, outcome, replicates]) => {
  const result = ofLogs(
    changed(A, 'limit', inA, { crashes: true }),
    changed(B, 'limit', inB, { crashes: true }),
  );
  assert.ok(result.conclusion.includes(`Failed runs: 1 ${outcome}.`), result.conclusion.join('\n'));
  assert.equal(result.replicates, replicates);
});

test.for(FORMS)('damaging a trial never improves the verdict on %s', (form) => {
  const results = Array.from({ length: 15 }, (_, seed) => damageRepeatedly(seed, form));
  assert.ok(results.some(({ failing }) => failing > 0) && results.some(({ doubtful }) => doubtful > 0));
});

test.for(FORMS)('equal studies fail at most one time in twenty: %s', (form) => {
  assert.ok(falseAlarmRate(40, { form, trials: 3, noise: 0.2 }) <= 0.05);
});
