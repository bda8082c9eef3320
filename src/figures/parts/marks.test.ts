import assert from 'node:assert/strict';
import { test } from 'vitest';
import { NOTES } from '../../vocabulary/notes.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { noteSentences, signsNote, signsOf } from './marks.js';

const notes = [`${NOTES.disturbed} in 2 of 5 trials`, NOTES.idle];

test('a disturbed run gets a sign', () => {
  assert.equal(signsOf([{ notes, workload: 'registers' }]), '‡°');
});

test('settings that took turns were disturbed alike, which is told once and marks none', () => {
  const marks = ['a', 'b'].map((label) => ({ label, notes, workload: SLICED_WORKLOAD }) as const);
  assert.equal(signsOf(marks), '°');
  assert.equal(
    signsNote(marks),
    '°\u00a0no writes to replicate; disturbed by other programs in 2 of 5 trials',
  );
  assert.deepEqual(noteSentences(marks).slice(1), ['Disturbed by other programs in 2 of 5 trials.']);
});
