import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Estimates } from '../../results/derived/estimates.js';
import type { FaultRow } from '../../results/derived/hardest-effects.js';
import type { TrialRecovery } from '../../results/derived/leader-losses.js';
import { faultCaption, faultSpec } from './fault-plot.js';

const ROW = {
  fault: 'pause',
  target_role: 'leader',
  workload: 'reads',
  severity: null,
  severity_unit: null,
  trials: [{}],
};

/** Returns a fault whose ratio has this interval. */
function row(value: number, low: number, high: number): FaultRow {
  const ratio = { value, low, high, trials: 5, method: 'within blocks' };
  const estimates = { served: ratio, mean_ms: ratio, p99_ms: ratio };
  const baselineValues = { served: 100, mean_ms: 2, p99_ms: 5 };
  const effect = { ...ROW, kind: 'read', estimates, baselineValues } as unknown as Estimates;
  return { configuration: effect, effects: [effect], loss: null, published: null };
}

/** Counts the rows that a spec draws with a mark. */
function marksIn(spec: object, mark: string): number {
  const found = JSON.stringify(spec, (_, one) => {
    const isMark = one?.mark?.type === mark || one?.mark?.shape === mark;
    return isMark ? { count: one.data?.values?.length ?? 1 } : one;
  });
  return [...found.matchAll(/"count":(\d+)/g)].reduce((sum, [, n]) => sum + Number(n), 0);
}

for (const measure of ['throughput', 'latency'] as const)
  test(`${measure}: the axis has room for an interval, and cuts off a very long one`, () => {
    const end = (high: number) => {
      const spec = faultSpec({ role: 'leader', measure, rows: [row(1.3, 1.1, high)] });
      const ends = [...JSON.stringify(spec).matchAll(/"domainMax":([\d.]+)/g)].map(([, most]) =>
        Number(most),
      );
      return Math.max(...ends) / (measure === 'throughput' ? 100 : 2);
    };
    assert.ok(end(1.6) > 1.6 && end(1.6) < 1.8, String(end(1.6)));
    assert.ok(end(40) < 2.5, String(end(40)));
  });

test('the loss of the leader is shown in seconds', () => {
  const waits = [5.2, 5.4, 9].map((time) => ({ time, censored: false }));
  const recovered = waits.map(
    (wait): TrialRecovery => ({
      run: 'a',
      newLeader: wait,
      firstWrite: wait,
      read: wait,
      back: null,
      leader_survived_s: 0,
    }),
  );
  const loss = { ...ROW, fault: 'crash', recovered } as unknown as NonNullable<FaultRow['loss']>;
  const spec = faultSpec({
    ...{ role: 'leader', measure: 'throughput' },
    rows: [{ configuration: loss, effects: [], loss, published: null }],
  });
  assert.match(JSON.stringify(spec), /no answer for 5\.4 s/);
  assert.equal(marksIn(spec, 'bar'), 0);
});

test('the caption blames failed requests only on a fault whose requests failed', () => {
  const withoutRatio = (fault: string, estimates: Estimates['estimates']): FaultRow => {
    const effect: Estimates = { ...row(1, 1, 1).effects[0]!, workload: 'registers', fault, estimates };
    return { configuration: effect, effects: [effect], loss: null, published: null };
  };
  const [notMeasured, failed] = [
    withoutRatio('cpu-limit', {}),
    withoutRatio('network-delay', { p99_ms: null }),
  ];
  const caption = (...rows: FaultRow[]) => faultCaption({ role: 'leader', measure: 'latency', rows });
  assert.equal(caption(notMeasured, failed), 'Network delay on the leader: over 1 % of the requests failed.');
  assert.equal(caption(notMeasured), 'CPU limit on the leader: not measured.');
});
