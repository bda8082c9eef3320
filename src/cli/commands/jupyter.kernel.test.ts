import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test, vi } from 'vitest';
import { freePorts } from '../../../collect/runtimes/parts/free-ports.js';
import { packagePath } from '../../common/paths.js';
import { KERNEL } from '../../notebook/kernel-spec.js';
import { temporaryFolder } from '../../tools/testing/made-up-runs.js';

test('a new notebook gets the project’s kernel, and Ctrl-C stops Jupyter with its kernels', async (context) => {
  const cwd = temporaryFolder(context);
  const [port] = await freePorts('127.0.0.1', 1);
  const args = [packagePath('dist/src/cli/main.js'), 'jupyter', '--no-browser', `--port=${port}`];
  const env = { JUPYTER_TOKEN: 'test', JUPYTER_RUNTIME_DIR: cwd };
  const command = execa(process.execPath, args, { cwd, env, detached: true, reject: false });
  context.onTestFinished(() => void command.kill());
  const start = () => fetch(`http://127.0.0.1:${port}/api/kernels?token=test`, { method: 'POST' });
  const answer = await vi.waitFor(start, { timeout: 120_000, interval: 200 });
  const kernel = (await answer.json()) as { id: string; name: string };
  assert.equal(kernel.name, KERNEL);

  // as a terminal does, to the whole group
  process.kill(-command.pid!, 'SIGINT');
  const { stderr } = await command;
  assert.doesNotMatch(stderr, /Traceback/);
  assert.match(stderr, new RegExp(`Kernel shutdown: ${kernel.id}`));
});
