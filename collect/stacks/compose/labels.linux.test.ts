import assert from 'node:assert/strict';
import { test } from 'vitest';
import { isGone, thisOwner } from './labels.js';

const [pid, start, boot, namespace] = thisOwner().split(' ');

test('an owner is gone if another process has its number, or the machine has restarted', () => {
  assert.equal(isGone(thisOwner()), false);
  assert.equal(isGone(`${pid} 1 ${boot} ${namespace}`), true);
  assert.equal(isGone(`${pid} ${start} earlier-boot ${namespace}`), true);
});

test('an owner that cannot be seen from here is not taken for gone', () => {
  assert.equal(isGone(`${pid} 1 ${boot} pid:[1]`), false);
  assert.equal(isGone('unknown form'), false);
});
