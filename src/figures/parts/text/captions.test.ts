import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { NOTES } from '../../../vocabulary/notes.js';
import type { DrawnStatistic } from '../statistic.js';
import { captionsFrom, caveats } from './captions.js';

test('many disturbed runs are counted, also if two sources have the same run IDs', () => {
  const means = [...'abcabc'].map((setting, i) => ({
    setting,
    means: {},
    origin: i < 3 ? 'ours' : 'theirs',
    notes: [`${NOTES.disturbed} in 1 of 2 trials`],
    rows: [{ run_id: `${setting}1`, note: NOTES.disturbed }, { run_id: `${setting}2` }],
  })) as unknown as ConfigurationSummary[];
  assert.deepEqual(
    caveats(means, ({ setting }) => setting, true),
    ['Other programs competed for the CPU in 6 of 12 runs.'],
  );
});

test('a note on one system’s client is not said of the others', () => {
  const means = [
    { database: 'dqlite', means: {}, notes: [NOTES.queued] },
    { database: 'etcd', means: {}, notes: [] },
  ] as unknown as ConfigurationSummary[];
  assert.deepEqual(
    caveats(means, () => ''),
    [`With dqlite, ${NOTES.queued}.`],
  );
});

test.for<[DrawnStatistic, RegExp]>([
  ['throughput_per_s', /^Over 5% [^.]*\.$/],
  ['mean_ms', /^Write latency [^.]*\.$/],
  ['p99_ms', /^Write latency .* fewer than 1,000 requests \(Scan\)\.$/],
  ['p50_ms', /^Write latency [^.]*\. No median latency was recorded \(Scan in 1 of 3 trials\)\.$/],
])('a plot of %s has only the caveats that concern it', ([statistic, expected]) => {
  const notes = [NOTES.late, NOTES.queued, NOTES.fewRequests, 'no p50_ms in 1 of 3 trials'];
  assert.match(
    caveats([{ notes, means: {} } as ConfigurationSummary], () => 'Scan', false, [statistic]).join(' '),
    expected,
  );
});

test('each caption has a caveat once: the short one counts its configurations, and the long one names them', () => {
  const means = [...'abc'].map(
    (setting) => ({ setting, means: {}, notes: [NOTES.loadIsLimit] }) as ConfigurationSummary,
  );
  const { short, caption } = captionsFrom<void>(() => ({
    subject: 'Throughput.',
    method: { full: '', brief: '' },
    findings: [],
    notes: caveats(means, ({ setting }) => setting),
    details: caveats(means, ({ setting }) => setting, true),
    choices: {},
  }));
  assert.equal(short(), 'Throughput. The load generator was the bottleneck (3 configurations).');
  assert.equal(caption(), 'Throughput. The load generator was the bottleneck (a; b; c).');
});

test('a short caption gives up the setup and the reasons before it gives up a serious caveat', () => {
  const means = [NOTES.queued, NOTES.outage, NOTES.disturbed].map(
    (note, i) => ({ setting: `Fault ${i}`, means: {}, notes: [note] }) as ConfigurationSummary,
  );
  const trials = 'Means of 20 trials; error bars: 95% confidence intervals.';
  const { short } = captionsFrom<void>(() => ({
    subject: 'Mean latency with a fault on the leader, compared with no fault.',
    method: { full: `System: dqlite 1.18.1; load: 9 workers. ${trials}`, trials, brief: '20 trials.' },
    findings: ['Fault 1: mean latency is 2× the baseline.'],
    notes: caveats(means, ({ setting }) => setting),
    choices: {},
  }));
  assert.equal(
    short(),
    `Mean latency with a fault on the leader, compared with no fault. ${trials} Write latency is mostly queueing in the client. The mean includes an outage (Fault 1).`,
  );
});

test.for([
  [NOTES.otherMachine, true],
  [NOTES.baselineFailed, true],
  [NOTES.behind, true],
  [NOTES.withdrawn, true],
  [NOTES.disturbed, false],
  [NOTES.idle, false],
] as const)('the caveat “%s” is in the short caption: %s', ([note, isShown]) => {
  const notes = caveats(
    [{ notes: [note], rows: [], means: {} } as unknown as ConfigurationSummary],
    () => 'Scan',
    true,
  );
  const { short } = captionsFrom<void>(() => ({
    subject: 'Throughput.',
    method: { full: '', brief: '' },
    findings: [],
    notes,
    choices: {},
  }));
  assert.equal(short() !== 'Throughput.', isShown);
});

test('a short caption without room for the disks keeps its trials and its warning', () => {
  const summary = { notes: [NOTES.behind], rows: [], means: {} } as unknown as ConfigurationSummary;
  const subject = `${'word '.repeat(34)}end.`;
  const { short } = captionsFrom<void>(() => ({
    subject,
    method: {
      full: '3 trials.',
      brief: '3 trials.',
      disks: { full: '', brief: 'Disks: shared by all nodes.' },
    },
    findings: [],
    notes: caveats([summary], () => 'Scan', true),
    choices: {},
  }));
  assert.equal(short(), `${subject} 3 trials. Caveats apply.`);
});
