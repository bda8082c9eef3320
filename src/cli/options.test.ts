import assert from 'node:assert/strict';
import { test } from 'vitest';
import { BUILD, parseCommaList } from './options.js';

test('a list of names may have spaces around its commas, if it is one argument', () => {
  assert.deepEqual(parseCommaList('baseline, errors ,impact'), ['baseline', 'errors', 'impact']);
  assert.throws(() => parseCommaList('baseline,'), /after a comma/);
});

test('the error for a build’s name states the rule that the name breaks', () => {
  const [, , addBuild] = BUILD;
  assert.throws(() => addBuild('2fix=../dqlite'), /must begin with a letter/);
});
