import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join } from 'node:path';
import { type TestContext, test, vi } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { cachePath } from '../common/cache-path.js';
import { loadWithCache } from './code-cache.js';

function workplace(context: TestContext) {
  const folder = temporaryFolder(context);
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  const file = join(folder, 'answer.cjs');
  writeFileSync(file, 'module.exports = () => 41 + extra;');
  const run = (use = 'test') => {
    const { exports, wasCached, storeCache } = loadWithCache(file, use, { extra: 1 });
    const answer = (exports as () => number)();
    storeCache();
    return { answer, wasCached };
  };
  return { folder, file, run };
}

test('the second run has the bytecode of the first', (context) => {
  const { run } = workplace(context);
  assert.deepEqual(
    [run(), run()],
    [
      { answer: 42, wasCached: false },
      { answer: 42, wasCached: true },
    ],
  );
});

test('a cache of other code with the same length is not used', (context) => {
  const { file, run } = workplace(context);
  run();
  writeFileSync(file, 'module.exports = () => 51 + extra;');
  assert.deepEqual(run(), { answer: 52, wasCached: false });
});

test.for([
  ['one changed byte', (bytes: Buffer) => bytes.with(-9, ~(bytes.at(-9) ?? 0))],
  ['its end cut off', (bytes: Buffer) => bytes.subarray(0, -9)],
  ['nothing in it', () => ''],
] as const)('a cache with %s is replaced', ([, damage], context) => {
  const { run } = workplace(context);
  run();
  const cacheFile = cachePath('code', ...readdirSync(cachePath('code')));
  writeFileSync(cacheFile, damage(readFileSync(cacheFile)));
  assert.deepEqual([run(), run().wasCached], [{ answer: 42, wasCached: false }, true]);
});

test('another version of Node has its own cache', (context) => {
  const { run } = workplace(context);
  run();
  vi.stubGlobal('process', Object.create(process, { version: { value: 'v99.0.0' } }));
  assert.equal(run().wasCached, false);
});

test('a cache folder that cannot be written only costs time', (context) => {
  const { file, run } = workplace(context);
  vi.stubEnv('XDG_CACHE_HOME', file);
  assert.deepEqual([run(), run()], Array(2).fill({ answer: 42, wasCached: false }));
});

test('so does a user without a home folder', (context) => {
  const { run } = workplace(context);
  vi.stubEnv('XDG_CACHE_HOME', '');
  vi.spyOn(os, 'homedir').mockImplementation(() => assert.fail('no home'));
  syncBuiltinESMExports();
  context.onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
  assert.deepEqual([run(), run()], Array(2).fill({ answer: 42, wasCached: false }));
});

test('the number of caches is limited', (context) => {
  const { run } = workplace(context);
  for (let use = 0; use < 20; use++) run(String(use));
  assert.equal(readdirSync(cachePath('code')).length, 16);
});
