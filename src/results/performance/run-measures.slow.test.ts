import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openClientDataset } from '../../../test/helpers/data/open-client.js';
import { runMetrics } from './run-measures.js';

const entries = await runMetrics(await openClientDataset(afterFile));

/** The measures of the first trial of a scenario. */
function firstTrial(scenario: string, kind: 'read' | 'write') {
  const { served, onTime, median_ms, p99_ms, first_write_s, back_s } = entries.find(
    (entry) => entry.run_id === `${scenario}-t1` && entry.kind === kind,
  )!;
  return { served: onTime ?? served!, median_ms, p99_ms, first_write_s, back_s };
}

test('a run without a fault is measured as a whole', () => {
  assert.deepEqual(firstTrial('baseline', 'write'), {
    served: 1,
    median_ms: 5,
    p99_ms: 5,
    first_write_s: null,
    back_s: null,
  });
});

test('the outage after a leader loss is measured in both open and closed loops', () => {
  for (const run of ['pause-leader-t1', 'pause-leader-closed-t1']) {
    const { disruption_s } = entries.find((entry) => entry.run_id === run && entry.kind === 'write')!;
    assert.equal(disruption_s?.toFixed(1), '4.0', run);
  }
});

test('a closed loop is measured by successful requests per second', () => {
  assert.equal(firstTrial('baseline-closed', 'read').served, 50);
});

test('a run with a fault is measured during the fault', () => {
  const { served, first_write_s } = firstTrial('pause-leader', 'write');
  // The fault lasts from 5 to 11 s. In its first 4 s, only the requests of the last second are on time.
  assert.ok(Math.abs(served - 1 / 2) < 0.01, `${served}`);
  assert.equal(first_write_s, 4.005);
});

test('requests without a response count as waiting for the whole fault', () => {
  assert.deepEqual(firstTrial('quorum-lost', 'write').median_ms, 4000);
});
