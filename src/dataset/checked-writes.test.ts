import assert from 'node:assert/strict';
import { test } from 'vitest';
import { checkedWritesSql } from './checked-writes.js';
import { literal, openDuck, runSql } from './duck.js';

type Step = [
  op: string,
  argument: string | null,
  result: string | null,
  more?: { outcome?: string; node?: string; sent?: number; isRetry?: boolean },
];

/** Judges the writes of a history on the key 7. Step i is sent at 10 × (i + 1), and takes 5. `leaders` has the time at which each began. */
async function statusesOf(
  steps: readonly Step[],
  leaders: readonly [number, string][] = [],
): Promise<string[]> {
  using duck = await openDuck();
  const text = (one: string | null) => (one === null ? 'NULL::VARCHAR' : literal(one));
  const attempts = steps.map(
    ([op, argument, result, { outcome = 'ok', node = 'a', sent: early, isRetry } = {}], i) => {
      const [sent, done] = [early ?? 10 * (i + 1), outcome === 'ok' ? 10 * (i + 1) + 5 : 'NULL'];
      const [operation, attempt, final] = [isRetry ? i - 1 : i, isRetry ? 2 : 1, !steps[i + 1]?.[3]?.isRetry];
      return `('run', ${operation}, ${attempt}, ${final}, '${op}', 7, ${text(argument)}, ${text(result)}, ${sent}, ${sent}, ${done}, '${outcome}', '${node}')`;
    },
  );
  const events = [[0, 'a'], ...leaders].map(([at, node]) => `('run', 'leader_changed', ${at}, '${node}')`);
  await duck.connection.run(`
    CREATE TABLE attempts AS FROM (VALUES ${attempts}) AS _(run_id, operation, attempt, final, op, key, argument, result, intended_ns, sent_ns, done_ns, outcome, node);
    CREATE TABLE events AS FROM (VALUES ${events}) AS _(run_id, event, time_ns, node);
    CREATE TABLE load_times AS SELECT 'run' AS run_id, 1 AS start_ns, 1000 AS end_ns, 2 AS fault_ns`);
  return (await runSql<{ status: string }>(duck, `FROM (${checkedWritesSql()}) ORDER BY operation`)).map(
    ({ status }) => status,
  );
}

const write = (value: number, more?: Step[3]): Step => ['write', String(value), null, more];
const read = (value: number | null, more?: Step[3]): Step => ['read', null, String(value), more];

const AFTER_LOAD = { sent: 1000 };

const CASES: Record<string, [Step[], string[], [number, string][]?]> = {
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
};

for (const [name, [steps, expected, leaders]] of Object.entries(CASES))
  test(name, async () => assert.deepEqual(await statusesOf(steps, leaders), expected));
