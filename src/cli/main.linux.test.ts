import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { pollUntil } from '../../collect/observe/clock.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../common/paths.js';
import { readIfThere } from '../common/read-if-there.js';

test('a command whose terminal is closed ends with the status of a hangup', async (t) => {
  const ended = join(temporaryFolder(t), 'ended');
  const command = `"${process.execPath}" "${packagePath('dist/src/cli/main.js')}" explore --no-open`;
  // a shell passes the hangup on to its commands
  const shell = `trap 'kill -HUP $!' HUP; ${command} & wait; wait $!; echo $? >"${ended}"`;
  const terminal = execa('script', ['-qfc', shell, '/dev/null'], { reject: false });
  await once(terminal.stdout, 'data');
  terminal.kill('SIGKILL');
  const status = await pollUntil(() => readIfThere(ended) || undefined, { everyMs: 20, forMs: 20_000 });
  assert.equal(status, '129\n');
});
