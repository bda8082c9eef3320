import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertTells } from '../../test/helpers/facts.js';
import { closestName, unknownName } from './errors.js';

test('the closest name is the one with the fewest edits', () => {
  assert.equal(closestName('bseline', ['baseline', 'crash-leader']), 'baseline');
  assert.equal(closestName('xyzzy', ['baseline', 'crash-leader']), undefined);
});

test('an error with very many known names lists only the nearest', () => {
  const runs = Array.from({ length: 249 }, (_, i) => `crash-leader-w07-t${i + 1}`);
  const { message } = unknownName('run', 'crash-leder-w07-t9', runs);
  assert.match(
    message,
    /did you mean crash-leader-w07-t9\?\)\nThe most similar of 249 names: crash-leader-w07-t9, /,
  );
  assert.equal(message.split(',').length, 5);
});

test('the error for an unknown name lists the known ones', () => {
  const error = unknownName('scenario', 'crash-leder', ['baseline', 'crash-leader']);
  assertTells(
    error.message,
    'scenario',
    'crash-leder',
    'did you mean crash-leader',
    'baseline, crash-leader',
  );
});
