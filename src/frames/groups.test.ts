import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

test('groups stay apart if their keys begin or end with a hyphen', () => {
  const frame = new (danfojs().DataFrame)({ first: ['a-', 'a'], second: ['b', '-b'], ms: [1, 2] });
  const groups = frame.groupby(['first', 'second']);
  assert.equal(groups.ngroups, 2);
  assert.deepEqual(groups.getGroup(['a', '-b']).column('ms').values, [2]);
});
