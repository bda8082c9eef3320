import assert from 'node:assert/strict';
import { test } from 'vitest';
import { appendRows, createTable } from './append.js';
import { openDuck, runSql } from './duck.js';
import { CLIENT_REQUESTS_SQL } from './requests.js';
import { TABLES } from './schema.js';

test('all attempts are one request, which succeeded if one did, and is unknown if one may have', async (context) => {
  const duck = await openDuck();
  context.onTestFinished(() => duck.close());
  const tried = (
    operation: number,
    attempt: number,
    outcome: string,
    reason: string | null,
    final: boolean,
  ) => {
    const sent_ns = attempt > 0 ? 100 * operation + 10 * attempt : null;
    const times = { intended_ns: 100 * operation, sent_ns, done_ns: sent_ns && sent_ns + 5 };
    return { run_id: 'a', operation, attempt, client: 0, op: 'write', ...times, outcome, reason, final };
  };
  await createTable(duck, TABLES.attempts, 'attempts');
  await appendRows(duck, TABLES.attempts, 'attempts', [
    tried(0, 1, 'ok', null, true),
    tried(1, 1, 'fail', 'busy', false),
    tried(1, 2, 'ok', null, true),
    tried(2, 1, 'unknown', 'lost', false),
    tried(2, 2, 'fail', 'busy', true),
    tried(3, 1, 'fail', 'busy', true),
    tried(4, 0, 'dropped', null, true),
  ]);
  const rows = await runSql(
    duck,
    `SELECT number::INTEGER AS number, due_ns::INTEGER AS due, sent_ns::INTEGER AS sent, done_ns::INTEGER AS done,
       attempts::INTEGER AS attempts, outcome, reason FROM (${CLIENT_REQUESTS_SQL}) ORDER BY number`,
  );
  assert.deepEqual(rows, [
    { number: 0, due: 0, sent: 10, done: 15, attempts: 1, outcome: 'ok', reason: null },
    { number: 1, due: 100, sent: 110, done: 125, attempts: 2, outcome: 'ok', reason: null },
    { number: 2, due: 200, sent: 210, done: 225, attempts: 2, outcome: 'unknown', reason: 'lost' },
    { number: 3, due: 300, sent: 310, done: 315, attempts: 1, outcome: 'fail', reason: 'busy' },
    { number: 4, due: 400, sent: null, done: null, attempts: 0, outcome: 'dropped', reason: null },
  ]);
});
