import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { basename } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { CLIENT_FOLDER } from './build.js';

test('the client’s own tests pass (go vet, go test)', async () => {
  const { exitCode, all } = await execa('sh', ['test.sh'], { cwd: CLIENT_FOLDER, reject: false, all: true });
  assert.equal(exitCode, 0, all);
});

test('after vendor.sh, go understands the client’s folder as a module, without the network', async (t) => {
  const cwd = temporaryFolder(t);
  cpSync(CLIENT_FOLDER, cwd, { recursive: true, filter: (path) => basename(path) !== 'vendor' });
  const env = { GO111MODULE: 'on', GOPROXY: 'off' };
  const { exitCode, all } = await execa('sh', ['-c', 'sh vendor.sh && go vet'], {
    cwd,
    env,
    reject: false,
    all: true,
  });
  assert.equal(exitCode, 0, all);
});
