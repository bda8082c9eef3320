import assert from 'node:assert/strict';
import { test } from 'vitest';
import { AFTER_LOAD, defineHistories, read, write } from '../../test/helpers/data/made-up-histories.js';
import { openDuck } from '../dataset/duck.js';
import type { Row } from '../dataset/schema.js';
import type { RunVerdict } from './judge.js';
import { checkWrites, judgeWrites, type WriteCheck } from './writes.js';

const NO_WRITES = {
  verified_writes: 0,
  lost_writes: 0,
  unverified_writes: 0,
  unreadable_writes: 0,
  abandoned_writes: 0,
};

test('an acknowledged write is unreadable if its key has no answered read after the load', async () => {
  const histories = {
    a_read: { steps: [write(1), read(1, AFTER_LOAD)] },
    b_read_too_early: { steps: [write(1), read(1)] },
    c_not_answered: { steps: [write(1), read(1, { ...AFTER_LOAD, outcome: 'unknown' })] },
    d_not_acknowledged: { steps: [write(1, { outcome: 'unknown' }), ['cas', '[1,2]', 'false', { key: 8 }]] },
    e_three_kinds: {
      steps: [
        ['cas', '[1,2]', 'true'],
        ['append', '1', null, { key: 8 }],
        ['txn', '[["append",9,1],["r",10,null]]', '[["append",9,1],["r",10,[]]]'],
      ],
    },
    f_not_to_be_read: { steps: [write(1)], hasFinalReads: false },
  } satisfies Parameters<typeof defineHistories>[1];
  using duck = await openDuck();
  await defineHistories(duck, histories);
  const checks = await checkWrites(duck, Object.keys(histories));
  assert.deepEqual(
    [...checks.values()].map(({ unreadable_writes }) => unreadable_writes),
    [0, 1, 1, 0, 3, 0],
  );
});

test('known counts are taken only if all runs have them', async () => {
  using duck = await openDuck();
  const steps = [write(1), read(null, AFTER_LOAD)];
  await defineHistories(duck, { a: { steps }, b: { steps } });
  const known = new Map([['a', { ...NO_WRITES, lost_writes: 5 }]]);
  const lostIn = async (...runs: string[]) =>
    [...(await checkWrites(duck, runs, known)).values()].map(({ lost_writes }) => lost_writes);
  assert.deepEqual(await lostIn('a'), [5]);
  assert.deepEqual(await lostIn('a', 'b'), [1, 1]);
});

/** Judges the writes of a run whose history is valid, unless `history` says otherwise. */
function judged(
  writes: Partial<WriteCheck>,
  run: Partial<Row<'runs'>> | null,
  history?: Partial<RunVerdict>,
) {
  const model = 'serializability';
  return judgeWrites(
    { model, expected: model, verdict: 'valid', reason: null, witness: [], ...history },
    { ...NO_WRITES, ...writes },
    run as Row<'runs'> | null,
  );
}

test('a lost write makes a run invalid, unless its system or its scenario allows it', () => {
  const NONE = { expected: 'none' } as const;
  const cases: [Partial<Row<'runs'>> | null, string, Partial<RunVerdict>?][] = [
    [null, 'invalid'],
    [{ database: 'etcd' }, 'invalid'],
    [{ database: 'mine' }, 'invalid'],
    [{ database: 'postgres' }, 'valid'],
    [{ database: 'postgres', may_lose_writes: false }, 'invalid'],
    [{ database: 'mine', may_lose_writes: true }, 'valid'],
    [{ database: 'mine' }, 'valid', NONE],
    [{ database: 'mine', may_lose_writes: false }, 'invalid', NONE],
    [{ database: 'etcd' }, 'invalid', { verdict: 'unknown' }],
  ];
  for (const [run, expected, history] of cases) {
    const { verdict, reason } = judged({ lost_writes: 3 }, run, history);
    assert.equal(verdict, expected, JSON.stringify([run, history]));
    assert.match(reason!, /^lost write: 3 /);
  }
  assert.match(judged({ lost_writes: 1 }, { database: 'postgres' }).reason!, /PostgreSQL allows$/);
});

test('a run that could not read its written keys is not called valid', () => {
  assert.equal(judged({ unverified_writes: 5 }, null).verdict, 'valid');
  const { verdict, reason } = judged({ unreadable_writes: 2, readError: 'stream not found' }, null, {
    reason: 'stale read',
  });
  assert.equal(verdict, 'unknown');
  assert.match(reason!, /2 acknowledged writes are unreadable.*stream not found.*; stale read$/);
});

test('a history that is invalid or unknown keeps its verdict and its reason', () => {
  for (const verdict of ['invalid', 'unknown'] as const) {
    const result = judged({ unreadable_writes: 2 }, null, { verdict, reason: 'its own' });
    assert.equal(result.verdict, verdict);
    assert.match(result.reason!, /its own$/);
  }
});
