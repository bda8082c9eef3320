import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { measureCommand } from './compared.js';
import { temporaryFolder } from './made-up-runs.js';

test('peak memory is in MB of 2^20 bytes, like memory limits', async (t) => {
  const file = join(temporaryFolder(t), 'peak');
  const script = `
    const memory = Buffer.alloc(200 * 2 ** 20, 1);
    fs.writeFileSync(process.argv[1], String(process.resourceUsage().maxRSS));
    setTimeout(() => memory, 500);`;
  const { peak_MB } = await measureCommand([process.execPath, '--eval', script, file]);
  const expected = Number(readFileSync(file, 'utf8')) / 1024;
  assert.ok(Math.abs(peak_MB - expected) < 3, `${peak_MB} MB, expected ${expected}`);
});
