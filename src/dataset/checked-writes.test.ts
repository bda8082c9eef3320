import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import {
  AFTER_LOAD,
  defineHistories,
  type MadeUpHistory,
  read,
  type Step,
  write,
} from '../../test/helpers/data/made-up-histories.js';
import { checkedWritesSql, readWriteCounts, writeCountsSql } from './checked-writes.js';
import { openDuck, runSql } from './duck.js';

/** A history, the status of each of its acknowledged writes, its further leaders, and the time of its fault. */
type Case = [Step[], string[], MadeUpHistory['leaders']?, number?];

const CASES: Record<string, Case> = {
  'a write that is read is kept': [[write(1), read(1)], ['kept']],
  'a write that is overwritten, or never read, is unverified': [
    [write(1), write(2), read(2), write(3)],
    ['unverified', 'kept', 'unverified'],
  ],
  'the attempts of a write count once': [
    [write(1, { outcome: 'unknown' }), write(1, { isRetry: true }), read(null, AFTER_LOAD)],
    ['lost'],
  ],
  'a value proves no loss if an unanswered attempt may have written it again': [
    [write(1, { outcome: 'unknown' }), write(1, { isRetry: true }), write(2), read(1, AFTER_LOAD)],
    ['kept', 'unverified'],
  ],
  'an older value proves the loss of all writes since': [
    [write(1), write(2), write(3), read(1, AFTER_LOAD)],
    ['kept', 'lost', 'lost'],
  ],
  'a write is lost even if it was read before it vanished': [
    [write(1), read(1), read(null, AFTER_LOAD)],
    ['lost'],
  ],
  'during the load, a stale read of the leader that took the write is no loss': [
    [write(1), write(2), read(1), write(3), read(3)],
    ['kept', 'unverified', 'kept'],
  ],
  'a stale read is no loss if the write is found again': [[write(1), read(null), read(1)], ['kept']],
  'a read that began before the write ended proves nothing': [
    [write(1), read(null, { sent: 12 })],
    ['unverified'],
  ],
  'a write in doubt may overwrite a later one': [
    [write(1, { outcome: 'unknown' }), write(2), read(1)],
    ['unverified'],
  ],
  'so may a write at the same time': [
    [write(1), write(2, { sent: 12 }), read(1)],
    ['kept', 'unverified'],
  ],
  'a compare-and-set is a write if it took place': [
    [write(1), ['cas', '[1,2]', 'true'], ['cas', '[1,3]', 'false'], read(1, AFTER_LOAD)],
    ['kept', 'lost'],
  ],
  'the deposed leader verifies nothing': [
    [write(1), read(1), read(1)],
    ['unverified'],
    [
      [25, 'b'],
      [26, 'a'],
      [27, 'b'],
    ],
  ],
  'nor does its stale answer prove a loss': [
    [write(1, { node: 'b' }), read(null)],
    ['unverified'],
    [[5, 'b']],
  ],
  'its successor does': [[write(1), read(null, { node: 'b' })], ['lost'], [[18, 'b']]],
  'appends are checked against the last read of their list': [
    [
      ['append', '1', null],
      ['append', '2', null],
      ['read-list', null, '[1]', AFTER_LOAD],
    ],
    ['kept', 'lost'],
  ],
  'an append after the last read is unverified': [
    [
      ['read-list', null, '[]'],
      ['append', '1', null],
    ],
    ['unverified'],
  ],
  'a transaction is lost if one of its appends is': [
    [
      ['txn', '[["append",7,1],["append",8,2]]', '[["append",7,1],["append",8,2]]'],
      ['txn', '[["r",7,null],["r",8,null]]', '[["r",7,[1]],["r",8,[]]]', AFTER_LOAD],
    ],
    ['lost'],
  ],
  'a read from before the election proves no loss, because its node had yet to catch up': [
    [write(1), read(null, { node: 'b' })],
    ['unverified'],
    [[25, 'b']],
  ],
  'nor does it verify a write': [[write(1), read(1, { node: 'b' })], ['unverified'], [[25, 'b']]],
  'a node that leads twice counts from its second election': [
    [write(1), read(null, { node: 'b' })],
    ['unverified'],
    [
      [18, 'b'],
      [22, 'c'],
      [25, 'b'],
    ],
  ],
  'a deposed leader that still calls itself the leader does not put the election off': [
    [write(1), read(null, { node: 'b' })],
    ['lost'],
    [
      [18, 'b'],
      [22, 'a'],
      [25, 'b'],
    ],
  ],
  'a run that ends without a leader is judged by the last one that it had': [
    [write(1), read(1), read(null, { node: 'b' })],
    ['lost'],
    [
      [28, 'b'],
      [50, null],
    ],
  ],
  'a read from before the fault verifies nothing': [[write(1), read(1)], ['unverified'], [], 25],
  'a read counts if the client does not know its node': [[write(1), read(1, { node: null })], ['kept']],
  'after the load, a read of any node counts': [
    [write(1), read(null, { ...AFTER_LOAD, node: 'c' })],
    ['lost'],
  ],
  'a read without a response proves nothing': [
    [write(1), read(null, { ...AFTER_LOAD, outcome: 'unknown' })],
    ['unverified'],
  ],
  'nor does a read of another key': [
    [write(1), write(2, { key: 8 }), read(null, { ...AFTER_LOAD, key: 8 })],
    ['unverified', 'lost'],
  ],
  'the successor’s stale read is no loss if it finds the write later': [
    [write(1), read(null, { node: 'b' }), read(1, { node: 'b' })],
    ['kept'],
    [[18, 'b']],
  ],
  'it is the last read of a value that counts': [
    [write(1), read(1, { node: 'b' }), read(null, { node: 'b' }), read(1, { node: 'b' })],
    ['kept'],
    [[18, 'b']],
  ],
  'the successor’s read proves nothing while the write is under way': [
    [write(1), read(null, { node: 'b', sent: 12 })],
    ['unverified'],
    [[11, 'b']],
  ],
  'a write that is tried again may have taken effect at its first attempt': [
    [write(1), write(2, { outcome: 'unknown', sent: 12 }), write(2, { isRetry: true }), read(1, AFTER_LOAD)],
    ['kept', 'unverified'],
  ],
  'a value proves no loss if another write of it is in doubt': [
    [write(1), write(1, { outcome: 'unknown' }), write(2), read(1, AFTER_LOAD)],
    ['kept', 'unverified'],
  ],
  'a refused write of it hides no loss': [
    [write(1), write(1, { outcome: 'fail' }), write(2), read(1, AFTER_LOAD)],
    ['kept', 'lost'],
  ],
  'a compare-and-set writes its second value': [[['cas', '[1,2]', 'true'], read(2, AFTER_LOAD)], ['kept']],
  'during the load, a stale list of the leader that took the append is no loss': [
    [
      ['append', '1', null],
      ['read-list', null, '[]'],
    ],
    ['unverified'],
  ],
  'a list of the successor proves nothing of a later append': [
    [
      ['read-list', null, '[]', { node: 'b' }],
      ['append', '1', null],
    ],
    ['unverified'],
    [[5, 'b']],
  ],
  'of two reads of a list, the later one counts': [
    [
      ['append', '1', null],
      ['read-list', null, '[1]'],
      ['read-list', null, '[]', AFTER_LOAD],
    ],
    ['lost'],
  ],
};

const duck = await openDuck();
afterFile.onTestFinished(duck.close);
await defineHistories(
  duck,
  Object.fromEntries(
    Object.entries(CASES).map(([name, [steps, , leaders, faultAt]]) => [
      name,
      { steps, leaders, faultAt, hasFinalReads: false },
    ]),
  ),
);
const checked = await runSql<{ run_id: string; status: string }>(
  duck,
  `FROM (${checkedWritesSql()}) ORDER BY operation`,
);

for (const [name, [, expected]] of Object.entries(CASES)) {
  const statuses = checked.filter(({ run_id }) => run_id === name).map(({ status }) => status);
  test(name, () => assert.deepEqual(statuses, expected));
}

test('the writes of each run are counted by their status', async () => {
  const counts = await readWriteCounts(duck, writeCountsSql());
  for (const [name, [, statuses]] of Object.entries(CASES)) {
    const count = (status: string) => statuses.filter((one) => one === status).length;
    assert.deepEqual(
      counts.get(name),
      {
        verified_writes: count('kept'),
        lost_writes: count('lost'),
        unverified_writes: count('unverified'),
        unreadable_writes: 0,
        abandoned_writes: 0,
      },
      name,
    );
  }
});

test('a value that nobody wrote is a loss, and a key without a final read is unreadable, even if it was seen before', async () => {
  using own = await openDuck();
  await defineHistories(own, {
    damaged: { steps: [write(1), ['read', null, '"garbage"', AFTER_LOAD]] },
    'of another key': { steps: [write(1), read(2, AFTER_LOAD)] },
    'of a write in doubt': { steps: [write(1), write(2, { outcome: 'unknown' }), read(2, AFTER_LOAD)] },
    unreadable: { steps: [write(1), read(1), read(1, { ...AFTER_LOAD, outcome: 'unknown' })] },
  });
  const rows = await runSql<{ status: string }>(own, `FROM (${checkedWritesSql()}) ORDER BY run_id`);
  assert.deepEqual(
    rows.map(({ status }) => status),
    ['lost', 'unverified', 'lost', 'unreadable'],
  );
});
