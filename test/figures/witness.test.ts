import assert from 'node:assert/strict';
import { test } from 'vitest';
import { formatOperation } from '../../src/figures/parts/single-run/witness-bars.js';
import type { WitnessOperation } from '../../src/results/runs/witness.js';

const words = (changes: Partial<WitnessOperation>) =>
  formatOperation({
    ...{ operation: '1', client: 1, op: 'read', key: 3, argument: null, result: null },
    ...{ outcome: 'ok', node: 'raft1', sent_s: 0, done_s: 1, ...changes },
  });

test('an operation is described with its values and its answer', () => {
  assert.equal(words({ result: '4' }), 'read 3: 4');
  assert.equal(words({ result: 'null' }), 'read 3: nothing');
  assert.equal(words({ outcome: 'unknown' }), 'read 3');
  assert.equal(words({ op: 'write', argument: '5' }), 'write 5 to 3');
  assert.equal(
    words({ op: 'cas', argument: '[null,5]', result: 'false' }),
    'set 3 from nothing to 5: refused',
  );
  assert.equal(words({ op: 'append', argument: '5' }), 'append 5 to 3');
});

test('long lists are shortened to their end, and transactions to their first steps', () => {
  assert.equal(words({ op: 'read-list', result: '[]' }), 'read 3: nothing');
  assert.equal(words({ op: 'read-list', result: '[1,2,3,4,5]' }), 'read 3: … 2 3 4 5');
  const steps = '[["append",3,7],["r",4,[1]]]';
  assert.equal(words({ op: 'txn', key: null, result: steps }), 'append 7 to 3; read 4: 1');
  assert.equal(words({ op: 'txn', key: null, argument: '[["r",4,null]]' }), 'read 4');
});
