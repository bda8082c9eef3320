import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test, vi } from 'vitest';
import { freePorts } from '../../../collect/runtimes/parts/free-ports.js';
import { packagePath } from '../../common/paths.js';
import { KERNEL } from '../../notebook/kernel-spec.js';
import { temporaryFolder } from '../../tools/testing/made-up-runs.js';

test('a new notebook gets the project’s kernel, and not Python', async (context) => {
  const cwd = temporaryFolder(context);
  const [port] = await freePorts('127.0.0.1', 1);
  const args = [packagePath('dist/src/cli/main.js'), 'jupyter', '--no-browser', `--port=${port}`];
  const env = { JUPYTER_TOKEN: 'test', JUPYTER_RUNTIME_DIR: cwd };
  // in a group of its own, so that the signal reaches Jupyter too
  const server = execa(process.execPath, args, { cwd, env, detached: true, reject: false });
  context.onTestFinished(async () => {
    process.kill(-server.pid!, 'SIGTERM');
    await server;
  });
  const ask = () => fetch(`http://127.0.0.1:${port}/api/kernelspecs?token=test`);
  const answer = await vi.waitFor(ask, { timeout: 120_000, interval: 200 });
  assert.equal(((await answer.json()) as { default: string }).default, KERNEL);
});
