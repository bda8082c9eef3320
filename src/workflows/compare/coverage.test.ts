import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { MeasuredValues } from '../../results/performance/run-measures.js';
import { formatConclusion } from './conclusion.js';
import { countUnmatchedLosses, countUnmeasured, formatCoverage, formatUnmatched } from './coverage.js';
import { compareEffects } from './effects.js';
import { judgeFailures } from './failures.js';
import { judge } from './judge.js';
import { commonConditions, ofDataset, pointsUnder } from './sides.js';
import { findUntested, formatUntested } from './untested.js';

type Trials = readonly Partial<MeasuredValues>[];

/** Each key is a fault, and `none` is the baseline of the others. */
function side(name: string, faults: Record<string, Trials>, leftOut: readonly string[] = []) {
  const summaryOf = (fault: string) => ({
    fault,
    setting: fault,
    target_role: fault === 'crash' ? 'leader' : undefined,
    kind: 'write',
    rows: [],
    excluded: [],
    baselineRows: [],
  });
  const baseline = summaryOf('none');
  const runs = Object.entries(faults).flatMap(([fault, trials]) => {
    const configuration = fault === 'none' ? baseline : { ...summaryOf(fault), baseline };
    return trials.map((trial, i) => ({
      configuration,
      kind: 'write',
      run_id: fault + i,
      block: `${i}`,
      onTime: null,
      ...trial,
    }));
  });
  return { ...ofDataset(name, runs as unknown as MeasuredValues[]), leftOut };
}

const around = (served: number, more: Partial<MeasuredValues> = {}): Trials =>
  [0.99, 1, 1.01].map((factor) => ({ served: factor * served, ...more }));
const FAULTS = {
  none: around(100),
  backup: around(50),
  vacuum: around(99),
  reboot: around(80, { disruption_s: 4, lost_writes: 0 }),
};
const A = side('ours', FAULTS);

function judged(b: ReturnType<typeof side>) {
  const conditions = commonConditions(A, b);
  const points = pointsUnder(conditions);
  return { conditions, judgements: judge(points, 0.1), failures: judgeFailures(points) };
}

const failed = (failure: 'system' | 'toolkit'): Trials => [{ failure }, { failure }, { failure }];

test.for<[string, Record<string, Trials>, number, number]>([
  ['everything', FAULTS, 0, 0],
  ['only the baseline', { none: FAULTS.none }, 3, 0],
  ['a single trial', { ...FAULTS, backup: [{ served: 1 }] }, 0, 1],
  ['a single trial that did not crash', { ...FAULTS, backup: [{ served: 50 }, { failure: 'system' }] }, 0, 1],
  ['only crashes, which are worse', { ...FAULTS, backup: failed('system') }, 0, 0],
  ['only failures of the toolkit', { ...FAULTS, backup: failed('toolkit') }, 0, 1],
  ['writes that it did not verify', { ...FAULTS, reboot: around(80, { disruption_s: 4 }) }, 0, 1],
  [
    'only a lower bound',
    { ...FAULTS, reboot: around(80, { disruption_s: 3, lost_writes: 0, censored: ['disruption_s'] }) },
    0,
    1,
  ],
])('the last line counts what is missing or untestable if B has %s', ([, faults, missing, untestable]) => {
  assert.equal(
    formatCoverage(A, judged(side('theirs', faults))),
    `Of A's 4 configurations (by operation type): ${missing} missing in B, ${untestable} not fully testable.\n`,
  );
});

const reboot = (more: Partial<MeasuredValues> & { hasUnreadableWrites?: true }) => ({
  ...FAULTS,
  reboot: around(80, { disruption_s: 4, lost_writes: 0, ...more }),
});

test.for<[string, Record<string, Trials>, RegExp]>([
  ['everything', FAULTS, /^0 configurations/],
  ['only the baseline', { none: FAULTS.none }, /^3 .*no runs of its own.*backup.*vacuum.*reboot/s],
  ['a single trial', { ...FAULTS, backup: [{ served: 50 }] }, /^1 .*Run more:\n +backup/s],
  ['a trial and a crash', { ...FAULTS, backup: [{ served: 50 }, { failure: 'system' }] }, /^1 .*Run more/s],
  ['only failures of the toolkit', { ...FAULTS, backup: failed('toolkit') }, /^1 .*Run more/s],
  ['no throughput', reboot({ served: null }), /^1 .*"throughput".*reboot/s],
  ['only lower bounds', reboot({ censored: ['disruption_s'] }), /^1 .*"outage".*lower bound.*reboot/s],
  [
    'unreadable writes',
    reboot({ lost_writes: null, hasUnreadableWrites: true }),
    /^1 .*lost writes.*reboot/s,
  ],
])('what could not be tested is named if B has %s', ([, faults, message]) => {
  assert.match(formatUntested(findUntested(A, commonConditions(A, side('theirs', faults)))), message);
});

test('beside an outage, a latency that is not known outside it is not tested', () => {
  const crash = around(0.8, { disruption_s: 4, downtime_s: 4, median_ms: 5 }).map((run) => ({
    ...run,
    hasLatency: true,
  }));
  const [a, b] = [side('ours', { crash }), side('theirs', { crash })];
  assert.match(
    formatUntested(findUntested(a, commonConditions(a, b))),
    /^1 .*outside the outage is not known/s,
  );
});

test('a configuration of which A has one trial asks nothing of B', () => {
  const a = side('ours', { ...FAULTS, upgrade: [{ served: 50 }] });
  assert.deepEqual(findUntested(a, commonConditions(a, side('theirs', FAULTS))), []);
});

test('only large effects and outages count as findings that B did not measure', () => {
  const unmeasured = (faults: Record<string, Trials>) =>
    countUnmeasured(A, judged(side('theirs', faults)), 0.1);
  assert.deepEqual(unmeasured(FAULTS), { effects: 0, outages: 0 });
  assert.deepEqual(unmeasured({ none: FAULTS.none }), { effects: 2, outages: 1 });
  assert.deepEqual(unmeasured({ ...FAULTS, backup: failed('system') }), { effects: 1, outages: 0 });
});

test('configurations without a partner, and runs that do not count, are listed', () => {
  const { vacuum, ...common } = FAULTS;
  const b = side('theirs', { ...common, upgrade: vacuum }, ['Left out, 1 run (a copy of another run): t2']);
  assert.equal(
    formatUnmatched([A, b], judged(b)),
    `
Only in ours, so not compared:
  vacuum (writes)

Only in theirs, so not compared:
  upgrade (writes)

Runs of theirs that do not count:
  Left out, 1 run (a copy of another run): t2
`,
  );
});

test('writes that B loses where A has no runs are reported, and are no replication', () => {
  const b = side('theirs', { ...FAULTS, crash: around(80, { lost_writes: 90 }) });
  const { conditions, judgements, failures } = judged(b);
  const unmatchedLosses = countUnmatchedLosses(b, conditions);
  const conclusion = formatConclusion(compareEffects(judgements, 0.1), {
    ...{ judgements, failures, baselines: [], margin: 0.1, unmeasured: { effects: 0, outages: 0 } },
    ...{ isOneMachine: false, hasCheckedWrites: true, unmatchedLosses },
  });
  assert.deepEqual(conclusion.slice(2), [
    'Lost writes: not compared.',
    'B lost 270 acknowledged writes in configurations that A lacks.',
    'Where A has no large effect: 1 agrees.',
  ]);
});

test('a configuration in which half of A’s runs failed is not fully testable', () => {
  const a = side('ours', { ...FAULTS, backup: [...around(50), ...failed('system')] });
  const conditions = commonConditions(a, side('theirs', FAULTS));
  const points = pointsUnder(conditions);
  const text = formatCoverage(a, {
    conditions,
    judgements: judge(points, 0.1),
    failures: judgeFailures(points),
  });
  assert.match(text, /1 not fully testable/);
});
