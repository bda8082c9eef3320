import assert from 'node:assert/strict';
import { test } from 'vitest';
import { formatFault } from './fault-labels.js';

test('a plus joins kinds of fault, and stays in a name of the user', () => {
  assert.deepEqual(['crash+pause', 'kill+split', '3+3', 'C++ upgrade'].map(formatFault), [
    'Crash and freeze',
    'kill and split',
    '3+3',
    'C++ upgrade',
  ]);
});
