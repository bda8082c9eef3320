import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { RunDetails } from '../../../results/runs/run.js';
import { leadersIn } from './run.js';

function leaders(...changes: [time_s: number, node: string | null][]) {
  const marks = changes.map(([time_s, node]) => ({ time_s, event: 'leader_changed', node }));
  return leadersIn({ marks, duration_s: 10 } as RunDetails).map(({ time_s, node }) => [time_s, node]);
}

test('a run begins with the last leader before its load, and leaders after its end are left out', () => {
  assert.deepEqual(leaders([-2, 'n3'], [-1, 'n1'], [5, null], [6, 'n2'], [11, 'n1']), [
    [0, 'n1'],
    [5, null],
    [6, 'n2'],
  ]);
});

test('a leader that was detected just after the start leads from the start, even if none was seen before it', () => {
  assert.deepEqual(leaders([0.01, null], [0.05, 'n1']), [[0, 'n1']]);
});
