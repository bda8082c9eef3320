import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { scratchFolder } from './files.js';

test('the next command removes the folder of one that was killed, and not that of one that still runs', async () => {
  const left = join(tmpdir(), `dqlite-reliability.${spawnSync('true').pid}-0a1b2c3d.tmp`);
  mkdirSync(left);
  writeFileSync(join(left, 'requests.csv'), '');
  using running = await scratchFolder();
  const next = await scratchFolder();
  next[Symbol.dispose]();
  assert.deepEqual([left, running.path, next.path].map(existsSync), [false, true, false]);
});
