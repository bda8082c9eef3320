import assert from 'node:assert/strict';
import { test } from 'vitest';
import { runUnbroken } from './unbroken-run.js';

async function countedSeconds(perSecond: number, seconds = 6) {
  const parts = await runUnbroken(async (ms) => ({ ok: (perSecond * ms) / 1000 }) as never, 'write', seconds);
  return parts.reduce((sum, { ms, warmUpMs }) => sum + ms - warmUpMs, 0) / 1000;
}

test('a run lasts for at least 6 s, or as long as the user asks', async () => {
  assert.deepEqual(
    [await countedSeconds(500, 2), await countedSeconds(500, 30), await countedSeconds(1, 30)],
    [6, 30, 30],
  );
});

test('a slow run continues until it has 1,000 writes, or 15 s have passed', async () => {
  assert.equal(Math.round(await countedSeconds(100)), 11);
  assert.deepEqual([await countedSeconds(40), await countedSeconds(0)], [15, 15]);
});
