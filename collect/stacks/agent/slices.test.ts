import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { loadConfig, memoryStack, runInProcess } from '../../../test/helpers/fakes/memory-stack.js';
import { fill } from './slices.js';
import { sleep } from './time.js';

test('storing keys tells its progress once a second', async (t) => {
  vi.useFakeTimers();
  t.onTestFinished(() => void vi.useRealTimers());
  const stack = memoryStack((store) => ({
    write: (key, value) => sleep(500).then(() => store.set(key, value)),
  }));
  const events: object[] = [];
  const config = loadConfig({ settings: { keys: 160 } });
  const filled = fill(await stack.connect(), config, (event) => events.push(event));
  await vi.advanceTimersByTimeAsync(2500);
  await filled;
  // 32 writes end every half second, and the first of them tells the progress
  assert.deepEqual(events, [
    { event: 'storing', stored: 33, keys: 160 },
    { event: 'storing', stored: 97, keys: 160 },
  ]);
  assert.equal(stack.store.size, 160);
});

test.for([
  [false, 50],
  [true, 0],
] as const)(
  'with skipsPreload: %s, a sliced load stores %i keys first',
  async ([skipsPreload, stored], t) => {
    const stack = memoryStack();
    const config = loadConfig({ ratePerS: null, isSliced: true, skipsPreload, settings: { keys: 50 } });
    await runInProcess(stack, config, temporaryFolder(t), { slices: Readable.from([]) });
    assert.equal(stack.store.size, stored);
  },
);
