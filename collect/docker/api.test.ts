import assert from 'node:assert/strict';
import { test } from 'vitest';
import { mockEngine } from '../../test/helpers/fakes/mock-engine.js';
import { isContainerWait } from './api.js';

test('a call that waits for the end of a container has no time-out', () => {
  assert.ok(isContainerWait('/containers/abc/wait'));
  assert.ok(isContainerWait('/containers/abc/wait?condition=next-exit'));
  assert.ok(!isContainerWait('/containers/await/json'));
  assert.ok(!isContainerWait('/containers/abc/waiter'));
});

test('an engine without API 1.41 is called in its oldest version, which is asked for once', async (t) => {
  const { engine, requests } = await mockEngine(
    t,
    { '/info': { NCPU: 2 } },
    { minVersion: '1.44', maxVersion: '1.52' },
  );
  assert.deepEqual(await engine.call('GET', '/info'), { NCPU: 2 });
  await engine.call('GET', '/info');
  assert.deepEqual(requests, ['GET /version', 'GET /v1.44/info', 'GET /v1.44/info']);
});

test('an engine without a supported version is refused, and the error says which ones it has', async (t) => {
  for (const [least, most] of [
    ['1.12', '1.40'],
    ['1.45', '1.60'],
  ] as const) {
    const { engine } = await mockEngine(t, {}, { minVersion: least, maxVersion: most });
    await assert.rejects(engine.call('GET', '/info'), {
      name: 'UserError',
      message: new RegExp(` ${least} to ${most}, expected one of 1.41 to 1.44`),
    });
  }
});
