import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'vitest';
import { Interrupted, interruptible } from './interrupt.js';

test('after a signal the work can clean up, and the process ends with the signal’s exit code', async () => {
  let tidied = false;
  const work = interruptible(async (signal) => {
    setImmediate(() => process.kill(process.pid, 'SIGTERM'));
    await sleep(60_000, undefined, { signal }).finally(() => {
      tidied = true;
    });
  });
  await assert.rejects(work, new Interrupted('stopped by SIGTERM'));
  assert.ok(tidied);
  assert.equal(process.exitCode, 143);
  process.exitCode = 0;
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
