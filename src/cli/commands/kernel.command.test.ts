import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../../common/paths.js';

test('the kernel is installed for VS Code, even where Jupyter cannot be', async (t) => {
  const folder = temporaryFolder(t);
  const env = { PATH: folder, JUPYTER_DATA_DIR: folder, XDG_CACHE_HOME: folder, LOCALAPPDATA: folder };
  const { stderr } = await execa(
    process.execPath,
    [packagePath('dist/src/cli/main.js'), 'kernel', 'install'],
    { env },
  );
  assert.ok(existsSync(join(folder, 'kernels/dqlite-reliability/kernel.json')));
  assert.match(stderr, /warning: .*VS Code.*Jupyter\s+not found/s);
});
