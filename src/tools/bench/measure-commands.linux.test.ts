import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { compareCommands, measureCommand } from './measure-commands.js';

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

test('CPU time is that which the command counts itself, without its waiting', async (t) => {
  const file = join(temporaryFolder(t), 'cpu');
  const script = `
    const cpuS = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
    while (cpuS() < 0.5);
    setTimeout(() => fs.writeFileSync(process.argv[1], String(cpuS())), 500);`;
  const { cpu_s } = await measureCommand([process.execPath, '--eval', script, file]);
  const expected = Number(readFileSync(file, 'utf8'));
  assert.ok(Math.abs(cpu_s - expected) < 0.1, `${cpu_s} s, expected ${expected}`);
});

test('a peer that fails in any round is left out, and is named', async (t) => {
  const marker = join(temporaryFolder(t), 'marker');
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  await compareCommands(['true'], {
    early: ['sh', '-c', '[ -e "$0" ] || { touch "$0"; exit 1; }', `${marker}-early`],
    late: ['mkdir', `${marker}-late`],
    sound: ['true'],
  });
  const output = log.mock.calls.map(([text]) => text).join('\n');
  assert.deepEqual(output.match(/^\w+(?= is left out)/gm), ['early', 'late']);
  assert.deepEqual(output.match(/^time\/\w+/gm), ['time/sound']);
});
