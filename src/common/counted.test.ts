import assert from 'node:assert/strict';
import { test } from 'vitest';
import { counted } from './counted.js';

test('a single thing has no plural', () => {
  assert.deepEqual(
    [counted(0, 'run'), counted(1, 'run'), counted(1234, 'run')],
    ['0 runs', '1 run', '1,234 runs'],
  );
  assert.equal(counted(2, 'query', 'queries'), '2 queries');
});
