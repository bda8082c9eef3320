import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Mean } from '../../results/performance/means.js';
import { NOTES } from '../../vocabulary/notes.js';
import { caveats } from './captions.js';

test('a long caption counts many disturbed runs, and does not list them', () => {
  const means = [...'abcdef'].map((setting) => ({
    setting,
    notes: [`${NOTES.disturbed} in 1 of 2 trials`],
    rows: [{ run_id: `${setting}1`, note: NOTES.disturbed }, { run_id: `${setting}2` }],
  })) as unknown as Mean[];
  assert.deepEqual(
    caveats(means, ({ setting }) => setting, true),
    ['Disturbed by other programs (6 of 12 runs).'],
  );
});

test('a note on one system’s client is not said of the others', () => {
  const means = [
    { database: 'dqlite', notes: [NOTES.queued] },
    { database: 'etcd', notes: [] },
  ] as unknown as Mean[];
  assert.deepEqual(
    caveats(means, () => ''),
    [`With dqlite, ${NOTES.queued}.`],
  );
});
