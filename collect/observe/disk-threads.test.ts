import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { diskThreadClock } from './disk-threads.js';

test('only disk threads count, even after they have ended', (context) => {
  const proc = temporaryFolder(context);
  const threads = { 'kworker/1:1H-kblockd': 500, 'jbd2/vda-8': 40, 'kworker/0:2-events': 3, firefox: 9000 };
  for (const [pid, [name, ticks]] of Object.entries(threads).entries()) {
    mkdirSync(join(proc, `${pid}`));
    writeFileSync(
      join(proc, `${pid}/stat`),
      `${pid} (${name}) I 2 0 0 0 -1 69238880 0 0 0 0 0 ${ticks} 0 0 0 -20 1 0`,
    );
  }
  const readTicks = diskThreadClock(proc);
  assert.equal(readTicks(), 540);
  rmSync(join(proc, '0'), { recursive: true });
  assert.equal(readTicks(), 540);
});
