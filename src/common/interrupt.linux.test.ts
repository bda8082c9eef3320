import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'vitest';
import { interruptible } from './interrupt.js';

test('after a signal the work can clean up, and the error has the signal’s exit status', async () => {
  let tidied = false;
  const work = interruptible(async (signal) => {
    setImmediate(() => process.kill(process.pid, 'SIGTERM'));
    await sleep(60_000, undefined, { signal }).finally(() => {
      tidied = true;
    });
  });
  await assert.rejects(work, { name: 'Interrupted', message: /SIGTERM/, status: 143 });
  assert.ok(tidied);
});

test('without a signal the result is returned, and the signal handlers are removed', async () => {
  const before = process.listenerCount('SIGINT');
  assert.equal(await interruptible(async () => 42), 42);
  await assert.rejects(
    interruptible(async () => Promise.reject(new Error('broken'))),
    /broken/,
  );
  assert.equal(process.listenerCount('SIGINT'), before);
});
