import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { readIfThere } from '../common/read-if-there.js';
import { madeUpDataset } from '../tools/testing/made-up-dataset.js';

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
  while (!readIfThere(pidFile) && explorer.exitCode === null) await pause(50);
  const browserPid = Number.parseInt(readIfThere(pidFile) ?? '', 10);
  explorer.kill('SIGINT');
  await explorer;
  assert.doesNotThrow(() => process.kill(browserPid), 'the browser still runs');
});
