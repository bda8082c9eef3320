import assert from 'node:assert/strict';
import { test } from 'vitest';
import { NOTES } from '../../vocabulary/notes.js';
import { captionWithMarks, tableWithMarks } from './footnotes.js';

const footnotes = [NOTES.disturbed, NOTES.belowLimit];

test('a row shows the number of a shared note, and keeps its trial count and its own notes', () => {
  const rows = [['disturbed by other programs in 2 of 20 trials; the mean leaves out 1 failed run'], [null]];
  assert.deepEqual(tableWithMarks({ names: ['note'], rows }, footnotes), {
    names: ['note'],
    rows,
    texts: { note: ['[1] in 2 of 20 trials; the mean leaves out 1 failed run', ''] },
  });
});

test('a caption refers to the notes that it would repeat', () => {
  assert.equal(
    captionWithMarks('Throughput. The node never reached this limit (0.1 CPU). 3 trials.', footnotes),
    'Throughput. 3 trials. See note [2].',
  );
});
