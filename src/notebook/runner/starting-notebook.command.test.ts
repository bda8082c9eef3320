import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { writeTestNotebook } from '../../../test/helpers/jupyter/write-notebook.js';
import { recording, runCli } from '../../../test/helpers/run-cli.js';
import { startingNotebook } from './starting-notebook.js';

test('the starting notebook follows the data until its cells are changed, and other runs leave it alone', async (context) => {
  const cwd = temporaryFolder(context);
  const folder = join(cwd, 'notebooks');
  mkdirSync(folder);
  const template = await writeTestNotebook(folder, ['console.log(process.env.DATASET)']);
  renameSync(template, join(folder, '08-your-plots.ipynb'));
  const copy = join(folder, 'results.plots.ipynb');
  const start = (dataset: string) => recording(() => startingNotebook(folder, dataset));

  await start('/a/results');
  await start('/b/results');
  assert.match(readFileSync(copy, 'utf8'), /\/b\/results/);

  const edited = readFileSync(copy, 'utf8').replace('console.log', 'console.info');
  writeFileSync(copy, edited);
  assert.match((await start('/c/results')).stderr, /has your changes/);
  assert.equal((await runCli(['notebooks', '--write'], { cwd })).exitCode, 0);
  assert.equal(readFileSync(copy, 'utf8'), edited);
});

test('a project’s own folder of notebooks needs no template', async (context) => {
  const folder = temporaryFolder(context);
  renameSync(await writeTestNotebook(folder, ['1']), join(folder, 'results.plots.ipynb'));
  assert.match((await recording(() => startingNotebook(folder, '/a/results'))).stderr, /has your changes/);
});
