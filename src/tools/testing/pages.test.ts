import assert from 'node:assert/strict';
import { test } from 'vitest';
import { isAllowed, passagesOf } from './pages.js';

test('a number is compared with all of its digits, and a range with both of its ends', () => {
  const allowed = new Set([0.5, 1, 4, 2000]);
  for (const number of ['1', '0.5 to 4 s', '2,000 ms']) assert.ok(isAllowed(number, allowed), number);
  for (const number of ['1,382', '4 to 10 s', '3 to 4']) assert.ok(!isAllowed(number, allowed), number);
});

test('a heading that the page lacks is an error', () => {
  assert.throws(() => passagesOf('README.md', 'No such heading'), /README.md has no heading/);
});
