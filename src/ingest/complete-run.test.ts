import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Row } from '../dataset/schema.js';
import { describeClockOffset } from '../vocabulary/clock-offset.js';
import { completeRun } from './complete-run.js';

const run = {
  run_id: 'crash-1',
  status: 'complete',
  fault: 'crash',
  faults: null,
  inject_at_s: 5,
  lift_at_s: 8.5,
  rows_found: 12,
  other_cpu_fraction: 0.01,
  acknowledged_writes: null,
  run_flags: null,
} as Row<'runs'>;
const started = {
  run_id: 'crash-1',
  time_s: null,
  event: 'workload_started',
  fault_no: null,
  node: 'raft2',
  detail: null,
} as const;
const facts = { firstStartNs: 1_000_000_000n, acknowledgedWrites: 10, uncertainWrites: 2 };

test('time counts from the first operation', () => {
  const { events } = completeRun(run, [{ ...started, time_ns: 1_040_000_000n }], facts);
  assert.deepEqual(
    events.map(({ event, detail, time_ns }) => [event, detail, time_ns]),
    [
      ['workload_started', null, 1_000_000_000n],
      ['fault_planned', 'inject', 6_000_000_000n],
      ['fault_planned', 'lift', 9_500_000_000n],
    ],
  );
  assert.equal(
    completeRun(run, events, facts).events.length,
    3,
    'what is planned already is not planned twice',
  );
});

test('each of several faults has events for its plan', () => {
  const faults = JSON.stringify([
    { inject_at_s: 1, lift_at_s: 2 },
    { inject_at_s: 3, lift_at_s: null },
  ]);
  const { events } = completeRun({ ...run, faults }, [{ ...started, time_ns: 1n }], facts);
  const planned = events.map(({ fault_no, detail, time_ns }) => [fault_no, detail, time_ns]);
  assert.deepEqual(planned.slice(1), [
    [1, 'inject', 2_000_000_000n],
    [1, 'lift', 3_000_000_000n],
    [2, 'inject', 4_000_000_000n],
  ]);
  assert.equal(completeRun({ ...run, faults }, events, facts).events.length, 4);
});

test('a number of rows that fits the writes is not flagged', () => {
  const flagsWith = (rows_found: number | null) =>
    completeRun({ ...run, rows_found }, [], facts).run.run_flags;
  assert.deepEqual([10, 12, null].map(flagsWith), [null, null, null]);
  assert.deepEqual([9, 13].map(flagsWith), ['writes_disagree', 'writes_disagree']);
});

test('a disturbed run gets a flag, and keeps its others', () => {
  const disturbed = { ...run, other_cpu_fraction: 0.06, run_flags: 'clock_stepped_back' };
  assert.equal(completeRun(disturbed, [], facts).run.run_flags, 'clock_stepped_back;other_cpu');
  const traced = { ...disturbed, fault: 'disk-slow' };
  assert.equal(
    completeRun(traced, [], facts).run.run_flags,
    'clock_stepped_back',
    'the tracer is of the fault',
  );
  assert.equal(
    completeRun({ ...disturbed, status: 'failed' }, [], facts).run.run_flags,
    'clock_stepped_back',
  );
});

test('a run is flagged if the error of a host’s clock exceeds 10 ms', () => {
  const clock = (errorNs: bigint) => ({
    ...{ run_id: run.run_id, time_ns: 1n, time_s: null, fault_no: null, node: 'raft1' },
    event: 'clock_measured' as const,
    detail: describeClockOffset(2_000_000_000n, errorNs),
  });
  assert.equal(completeRun(run, [clock(9_000_000n)], facts).run.run_flags, null);
  assert.equal(completeRun(run, [clock(11_000_000n)], facts).run.run_flags, 'clock_error');
});

test('acknowledged writes are counted unless the run failed', () => {
  assert.equal(completeRun(run, [], facts).run.acknowledged_writes, 10);
  assert.equal(completeRun({ ...run, status: 'failed' }, [], facts).run.acknowledged_writes, null);
});

test('the tool of a fault does not excuse a host that is full', () => {
  const delayed = { ...run, fault: 'network-delay', other_cpu_fraction: 0.95 };
  assert.equal(completeRun(delayed, [], facts).run.run_flags, 'other_cpu');
});
