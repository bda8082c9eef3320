import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test, vi } from 'vitest';
import { freePorts } from '../../../collect/runtimes/parts/free-ports.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../../common/paths.js';
import { KERNEL } from '../../notebook/kernel/kernel-spec.js';

test('Jupyter opens on the user’s plots, and serves the project’s kernel and the linked manual, until Ctrl-C stops it with its kernels', async (context) => {
  const cwd = temporaryFolder(context);
  writeFileSync(join(cwd, 'results.csv'), 'fault,role,ops_per_sec\nnone,,4400\ncpu-limit,leader,1100\n');
  const [port] = await freePorts('127.0.0.1', 1);
  const args = [
    packagePath('dist/src/cli/main.js'),
    'jupyter',
    '--no-browser',
    '--data=results.csv',
    `--port=${port}`,
  ];
  const env = { JUPYTER_TOKEN: 'test', JUPYTER_RUNTIME_DIR: cwd };
  const command = execa(process.execPath, args, { cwd, env, detached: true, reject: false });
  context.onTestFinished(() => void command.kill());
  const start = () => fetch(`http://127.0.0.1:${port}/api/kernels?token=test`, { method: 'POST' });
  const answer = await vi.waitFor(start, { timeout: 120_000, interval: 200 });
  const kernel = (await answer.json()) as { id: string; name: string };
  assert.equal(kernel.name, KERNEL);

  const startPage = await fetch(`http://127.0.0.1:${port}/?token=test`, { redirect: 'manual' });
  assert.match(startPage.headers.get('location') ?? '', /notebooks\/results\.plots\.ipynb/);
  const opened = readFileSync(join(cwd, 'notebooks/results.plots.ipynb'), 'utf8');
  assert.match(opened, /Dataset results.*CPU limit\W+text\W+25%.*image\/png/s);

  const notebook = readFileSync(join(cwd, 'notebooks/01-tour.ipynb'), 'utf8');
  const [, link] = /\[data dictionary\]\(([^)#]+)/.exec(notebook) ?? [];
  const page = await fetch(`http://127.0.0.1:${port}/api/contents/notebooks/${link}?token=test`);
  assert.match(await page.text(), /performance_summary/);

  // as a terminal does, to the whole group
  process.kill(-command.pid!, 'SIGINT');
  const { stderr } = await command;
  assert.doesNotMatch(stderr, /Traceback/);
  assert.match(stderr, new RegExp(`Kernel shutdown: ${kernel.id}`));
});
