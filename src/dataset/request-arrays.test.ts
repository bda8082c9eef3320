import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createTable } from './append.js';
import { openDuck } from './duck.js';
import { REQUEST_OUTCOMES, type RequestArrays, startReadingRequests } from './request-arrays.js';
import { TABLES } from './schema.js';

const OUTCOMES = { first: ['fail', 'fail', 'ok'], shorter: ['ok', 'ok'], longer: ['ok', 'fail', 'ok', 'ok'] };

test('arrays that are used again keep nothing of their earlier run', async () => {
  using duck = await openDuck({ threads: '1' });
  const attempts = Object.entries(OUTCOMES).flatMap(([run_id, outcomes]) =>
    outcomes.map((outcome, operation) => {
      const reason = outcome === 'ok' ? null : 'busy';
      return {
        run_id,
        operation,
        attempt: 1,
        final: true,
        op: 'write',
        intended_ns: operation,
        outcome,
        reason,
      };
    }),
  );
  await createTable(duck, TABLES.attempts, 'attempts', attempts);
  await createTable(duck, TABLES.operations, 'operations');

  let spare: RequestArrays[] = [];
  for (const [run_id, outcomes] of Object.entries(OUTCOMES)) {
    const run = { run_id, start_ns: 0n, end_ns: 100n, capacity: outcomes.length };
    const finishReading = await startReadingRequests(duck, [run], `run_id = '${run_id}'`);
    spare = (await finishReading(spare)).flat();
    const { length, outcome, cause, causes } = spare[0]!;
    assert.deepEqual(
      Array.from({ length }, (_, i) => [REQUEST_OUTCOMES[outcome[i]!], causes[cause[i]!]!.reason]),
      outcomes.map((expected) => [expected, expected === 'ok' ? null : 'busy']),
    );
  }
});
