import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { move } from './move.js';

test('only Windows waits for a file that another program has open', async (t) => {
  const folder = temporaryFolder(t);
  const [from, to] = [join(folder, 'old'), join(folder, 'new')];
  writeFileSync(from, '');
  const failsOnce = (code: string) => vi.fn(rename).mockRejectedValueOnce({ code });
  await assert.rejects(move(from, to, 'linux', failsOnce('EPERM')), { code: 'EPERM' });
  await assert.rejects(move(from, to, 'win32', failsOnce('ENOSPC')), { code: 'ENOSPC' });
  await move(from, to, 'win32', failsOnce('EPERM'));
  assert.deepEqual(readdirSync(folder), ['new']);
});
