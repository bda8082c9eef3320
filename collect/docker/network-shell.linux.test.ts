import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openShell } from './network-shell.js';

test('concurrent commands run one after the other, and each gets its own output', async () => {
  const shell = await openShell('sh', []);
  const printed = await Promise.all([
    shell.run('sleep 0.05; echo first'),
    shell.run('echo second; echo "<end" of a line'),
    shell.run('printf third'),
  ]);
  assert.deepEqual(printed, ['first\n', 'second\n<end of a line\n', 'third']);
  await shell.close();
});

test('an answer arrives in one piece, in its turn, and the shell stays the same', async () => {
  const shell = await openShell('sh', []);
  const [, asked, after] = await Promise.all([
    shell.run('kept=1'),
    shell.runBuffered('kept=2; echo "$kept"; printf "a\nb\n"'),
    shell.run('echo "$kept"'),
  ]);
  assert.deepEqual([asked, after], ['2\na\nb', '1\n']);
  await assert.rejects(shell.runBuffered('echo no such file; exit 4'), /no such file/);
  await shell.close();
});

test('the error of a failed command has its output, and the next command still runs', async () => {
  const shell = await openShell('sh', []);
  const [failed, next] = await Promise.allSettled([
    shell.run('echo no such rule >&2; false'),
    shell.run('echo fine'),
  ]);
  assert.match(String((failed as PromiseRejectedResult).reason), /false: no such rule/);
  assert.deepEqual(next, { status: 'fulfilled', value: 'fine\n' });
  await shell.close();
});

test('if the shell ends, its pending commands fail', async () => {
  const shell = await openShell('sh', []);
  const commands = await Promise.allSettled([shell.run('exit 3'), shell.run('echo never')]);
  assert.deepEqual(
    commands.map(({ status }) => status),
    ['rejected', 'rejected'],
  );
  await shell.close();
});
