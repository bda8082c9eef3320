import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { afterAll, test } from 'vitest';
import { EXAMPLE } from '../../../test/helpers/data/example.js';
import { writeTestNotebook } from '../../../test/helpers/jupyter/write-notebook.js';
import { packagePath } from '../../common/paths.js';
import type { Notebook } from './ipynb.js';
import { runNotebook } from './run.js';

// within the package, so that a cell can import it by its name
mkdirSync(packagePath('.cache'), { recursive: true });
const folder = mkdtempSync(packagePath('.cache', 'notebooks-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('every error names its cell', async () => {
  const fails = async (...cells: string[]) =>
    (await runNotebook(await writeTestNotebook(folder, cells), {})).problem;
  assert.match((await fails('1 + 1', 'throw new Error("out of luck")'))!, /^code cell 2 .*out of luck/s);
  assert.match((await fails('Promise.reject(new Error("nobody waits"));', '1'))!, /nobody waits/);
  assert.match((await fails('const n: number = "one";', '1'))!, /code cell 1 .*\n1:7 - Type 'string'/);
  assert.match((await fails('process.exit(3)'))!, /ended early/);
});

test('a mistake in SQL is one line, and fails its own cell, also without await', async () => {
  const open = `import { openDataset } from 'dqlite-reliability';\nconst data = await openDataset();`;
  for (const cell of [
    `data.sql('select fualt from runs')`,
    `const rows = data.frame('select fualt from runs');`,
  ]) {
    const path = await writeTestNotebook(folder, [open, cell, '1']);
    const { problem } = await runNotebook(path, { dataset: EXAMPLE });
    assert.equal(problem, `code cell 2 (${cell}):\nno such column: fualt (did you mean fault?)`);
  }
});

test('an error in a callback ends the cell that waits for the callback', async () => {
  const never = `new Promise((done) => { setInterval(() => done(JSON.parse('{')), 1); })`;
  for (const cell of [never, `const parsed = await ${never};`]) {
    const { problem } = await runNotebook(await writeTestNotebook(folder, [cell]), {});
    assert.match(problem!, /^code cell 1 .*\nSyntaxError: .*JSON/);
  }
});

test('writes outputs only on request, and compares them with those in the file', async () => {
  const path = await writeTestNotebook(folder, [`console.log('one');\nconsole.log('two');`, '6 * 7']);
  const before = await readFile(path, 'utf8');
  assert.match((await runNotebook(path, { check: true })).problem!, /code cell 1/);
  assert.equal(await readFile(path, 'utf8'), before);
  await runNotebook(path, { write: true });
  const { cells } = JSON.parse(await readFile(path, 'utf8')) as Notebook;
  assert.deepEqual(cells[0]!.outputs, [{ output_type: 'stream', name: 'stdout', text: ['one\n', 'two\n'] }]);
  assert.deepEqual(cells[1]!.outputs, [{ output_type: 'stream', name: 'stdout', text: ['42\n'] }]);
});

test('a cell can wait until its text is written', async () => {
  const cell = `const isWritten = await new Promise((done) => {
    process.stdout.write('x', () => done(true));
    setTimeout(done, 1000, false);
  });
  if (!isWritten) throw new Error('the callback was not called');`;
  assert.equal((await runNotebook(await writeTestNotebook(folder, [cell]), {})).problem, undefined);
});
