import assert from 'node:assert/strict';
import { test } from 'vitest';
import { splitTable } from './split-table.js';

test('a column that does not fit continues below, and is wrapped if it is too wide by itself', () => {
  const rows = [{ fault: 'crash', runs: 3, why: 'a read returned a value that nobody wrote' }];
  assert.equal(
    splitTable(['fault', 'runs', 'why'], rows, { width: 30 }),
    `fault  runs
crash     3

fault  why
crash  a read returned a value
       that nobody wrote
`,
  );
});
