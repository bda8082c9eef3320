import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { execa } from 'execa';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { packagePath } from '../../common/paths.js';
import { readIfThere } from '../../common/read-if-there.js';

test('a browser that runs in the foreground is neither awaited nor ended', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const pidFile = join(folder, 'browser.pid');
  for (const opener of ['xdg-open', 'open'])
    writeFileSync(join(folder, opener), `#!/bin/sh\necho $$ > '${pidFile}'\nexec sleep 60\n`, {
      mode: 0o755,
    });
  const explorer = execa(process.execPath, [packagePath('dist/src/cli/main.js'), 'explore', '--data', data], {
    env: { PATH: `${folder}${delimiter}${process.env['PATH']}` },
    reject: false,
    forceKillAfterDelay: false,
  });
  while (!readIfThere(pidFile) && explorer.nodeChildProcess.exitCode === null) await pause(50);
  const browserPid = Number.parseInt(readIfThere(pidFile) ?? '', 10);
  explorer.kill('SIGINT');
  await explorer;
  assert.doesNotThrow(() => process.kill(browserPid), 'the browser still runs');
});

test('a query ends with its request, and Ctrl-C ends the explorer without a stack trace', async (context) => {
  const { data } = await madeUpDataset(context);
  const args = [packagePath('dist/src/cli/main.js'), 'explore', '--data', data, '--no-open'];
  const explorer = execa(process.execPath, args, { reject: false });
  context.onTestFinished(() => void explorer.kill('SIGKILL'));
  const url = new URL(String(await once(explorer.stdout, 'data')));
  const headers = { authorization: `Bearer ${url.searchParams.get('token')}` };
  const ask = (sql: string, signal?: AbortSignal) =>
    fetch(new URL('/csv', url), { method: 'POST', headers, body: JSON.stringify({ sql }), signal });
  const slow = 'SELECT count(*) FROM range(1_000_000_000_000) t(i) WHERE i % 7 = 3';
  await assert.rejects(ask(slow, AbortSignal.timeout(500)));
  assert.equal(await (await ask('SELECT 1 AS one')).text(), 'one\n1\n');
  const unanswered = [1, 2].map(() => assert.rejects(ask(slow)));
  await pause(500);
  explorer.kill('SIGINT');
  assert.match((await explorer).stderr, /Ctrl-C ends the explorer\.\nerror: stopped by SIGINT$/);
  await Promise.all(unanswered);
});
