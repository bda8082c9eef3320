import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Estimates } from '../../results/derived/estimates.js';
import type { FaultRow } from '../../results/derived/hardest-effects.js';
import { layoutAt } from '../../tools/testing/text-boxes.js';
import { type FaultPlot, faultCaption, faultSpec, hasBars } from './fault-plot.js';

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
  test(`${measure}: the axis has room for an interval, but not for a very long one`, () => {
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

test('the loss of the leader is told beside the bars of other faults, but is no bar itself', () => {
  const runs = [
    { disruption_s: 5.4, recovered: true, lost_writes: 7, verified_writes: 0, unverified_writes: 0 },
  ];
  const estimates = { disruption_s: { value: 5.4, lower_bound: false } };
  const loss = { ...ROW, fault: 'crash', runs, estimates } as unknown as NonNullable<FaultRow['loss']>;
  const lossRow = { configuration: loss, effects: [], loss, published: null };
  const plot: FaultPlot = { role: 'leader', measure: 'throughput', rows: [lossRow, row(0.5, 0.4, 0.6)] };
  assert.match(JSON.stringify(faultSpec(plot)), /7 writes lost\\ndown for 5\.4 s/);
  assert.match(
    faultCaption(plot),
    /^Crash of the leader: 7 writes lost, down for 5\.4 s \(one run\)\. .* 50 %/,
  );
  assert.deepEqual([hasBars(plot), hasBars({ ...plot, rows: [lossRow] })], [true, false]);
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
  assert.match(caption(notMeasured, failed), /^Network delay.* over 1 %.* failed/);
  assert.match(caption(notMeasured), /^CPU limit.* not measured/);
});

const textsOf = async (plot: FaultPlot) => (await layoutAt(faultSpec(plot))).texts.map(({ text }) => text);

/** Returns a row whose reads differ from those of `row` in some fields. */
function changed(fields: object, published: object | null = null): FaultRow {
  const effect = { ...row(2, 1.9, 2.1).effects[0]!, ...fields };
  return { configuration: effect, effects: [effect], loss: null, published } as FaultRow;
}

test('an interval that leaves the frame ends in an arrow', () => {
  const arrows = (high: number) =>
    marksIn(faultSpec({ role: 'leader', measure: 'latency', rows: [row(1.3, 1.1, high)] }), 'triangle-right');
  assert.deepEqual([arrows(1.6), arrows(40)], [0, 1]);
});

test('the heading names the role', async () => {
  const texts = await textsOf({ role: 'follower', measure: 'latency', rows: [row(1.3, 1.1, 1.5)] });
  assert.ok(texts.includes('Faults on a follower: latency'), texts.join());
});

test('if the mean latency is not known, the 99th percentile is drawn, and if neither is, the row says so', async () => {
  const { p99_ms } = row(2, 1.9, 2.1).effects[0]!.estimates;
  const plot = (fields: object) => textsOf({ role: 'leader', measure: 'latency', rows: [changed(fields)] });
  assert.ok((await plot({ estimates: { p99_ms } })).includes('99th percentile'));
  assert.ok((await plot({ estimates: {}, baselineValues: {} })).includes('not measured'));
});

test('a mark of 2022 only stands on a row of the same severity', () => {
  const limit = { fault: 'memory-limit', target_role: 'leader', severity: 50, severity_unit: 'MB' };
  const marks = (severity: number) => {
    const rows = [changed({ ...limit, severity }, { ...limit, ratio: 0.88 })];
    return marksIn(faultSpec({ role: 'leader', measure: 'throughput', rows }), 'diamond');
  };
  assert.deepEqual([marks(50), marks(6)], [1, 0]);
});

test('writes are left out if the load is nearly all reads, but not if the fault stopped them', () => {
  const plot = (writes_per_s: number): FaultPlot => {
    const runs = {
      trials: [{ reads_per_s: 20_000, writes_per_s: 0 }],
      baseline: { trials: [{ reads_per_s: 20_000, writes_per_s }] },
    };
    const reads = changed(runs);
    const writes = { ...row(0.1, 0.1, 0.1).effects[0]!, ...runs, kind: 'write' } as Estimates;
    return {
      role: 'leader',
      measure: 'throughput',
      rows: [{ ...reads, effects: [...reads.effects, writes] }],
    };
  };
  assert.doesNotMatch(JSON.stringify([faultSpec(plot(40)), faultCaption(plot(40))]), /write/i);
  assert.match(faultCaption(plot(2000)), /throughput of writes/);
});

test('the caption tells no effect if every interval includes the value without a fault', () => {
  const caption = (high: number) =>
    faultCaption({ role: 'follower', measure: 'throughput', rows: [row(0.89, 0.6, high)] });
  assert.match(caption(1.2), /^No fault on a follower has a clear effect on throughput/);
  assert.match(caption(0.95), /89 %/);
});
