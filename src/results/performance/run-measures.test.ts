import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../tools/testing/after-file.js';
import { openClientDataset } from '../../tools/testing/open-client.js';
import { measures } from './run-measures.js';

const all = await measures(await openClientDataset(afterFile));

/** The measures of the first trial of a scenario. */
function of(scenario: string, kind: 'read' | 'write') {
  const { served, onTime, median_ms, p99_ms, first_write_s, back_s } = all.find(
    (one) => one.run_id === `${scenario}-t1` && one.kind === kind,
  )!;
  return { served: onTime ?? served!, median_ms, p99_ms, first_write_s, back_s };
}

test('a run without a fault is measured as a whole', () => {
  assert.deepEqual(of('baseline', 'write'), {
    ...{ served: 1, median_ms: 5, p99_ms: 5 },
    ...{ first_write_s: null, back_s: null },
  });
});

test('the loss of the leader has its disruption, also in a closed loop', () => {
  for (const run of ['pause-leader-t1', 'pause-leader-closed-t1']) {
    const { disruption_s } = all.find((one) => one.run_id === run && one.kind === 'write')!;
    assert.equal(disruption_s?.toFixed(1), '4.0', run);
  }
});

test('a closed loop is measured by successful requests per second', () => {
  assert.equal(of('baseline-closed', 'read').served, 50);
});

test('a run with a fault is measured during the fault, and requests without an answer wait until its end', () => {
  const { served, first_write_s } = of('pause-leader', 'write');
  // from 5 to 11 s; of the first 4, only who is due in the last second is served in time
  assert.ok(Math.abs(served - 1 / 2) < 0.01, `${served}`);
  assert.equal(first_write_s, 4.005);
  assert.deepEqual(of('quorum-lost', 'write').median_ms, 4000);
});
