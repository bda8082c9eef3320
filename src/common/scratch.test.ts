import assert from 'node:assert/strict';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { scratchFolder } from './files.js';

test('the next command removes the folder of one that was killed, and not that of one that still runs', async () => {
  const ended = execa(process.execPath, ['--version']);
  await ended;
  const left = join(tmpdir(), `dqlite-reliability.${ended.pid}-0a1b2c3d.tmp`);
  mkdirSync(left);
  writeFileSync(join(left, 'requests.csv'), '');
  using running = await scratchFolder();
  const next = await scratchFolder();
  next[Symbol.dispose]();
  assert.deepEqual([left, running.path, next.path].map(existsSync), [false, true, false]);
});
