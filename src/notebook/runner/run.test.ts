import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { writeTestNotebook } from '../../../test/helpers/jupyter/write-notebook.js';
import { UserError } from '../../common/errors.js';
import { packagePath } from '../../common/paths.js';
import { mergeStreams, readNotebook, sourceOf } from './ipynb.js';
import { chooseNotebooks } from './run.js';

test('the notebooks are small enough for GitHub to show them', () => {
  for (const path of chooseNotebooks([])) assert.ok(statSync(path).size < 1_000_000, path);
});

test('an error for an unknown notebook lists those that exist', () => {
  assert.throws(() => chooseNotebooks(['99']), UserError);
  assert.deepEqual(chooseNotebooks(['notebooks/02-baseline.ipynb']), [
    packagePath('notebooks/02-baseline.ipynb'),
  ]);
});

test('joins neighbouring outputs of one stream', () => {
  const write = (name: 'stdout' | 'stderr', text: string) => ({ output_type: 'stream' as const, name, text });
  assert.deepEqual(mergeStreams([write('stdout', 'a'), write('stdout', 'b'), write('stderr', 'c')]), [
    write('stdout', 'ab'),
    write('stderr', 'c'),
  ]);
});

test('reads notebooks in the encodings of other programs', async (context) => {
  const path = await writeTestNotebook(temporaryFolder(context), ['const size = "Größe";']);
  const text = readFileSync(path, 'utf8');
  writeFileSync(path, `\ufeff${text}`, 'utf16le');
  assert.equal(sourceOf(readNotebook(path).cells[0]!), 'const size = "Größe";');
  writeFileSync(path, text, 'latin1');
  assert.throws(() => readNotebook(path), /line \d+: expected text in UTF-8/);
});

test('texts in the notebooks contain no numbers from the data', async () => {
  const typed: string[] = [];
  for (const path of chooseNotebooks([])) {
    for (const cell of readNotebook(path).cells.filter((one) => one.cell_type === 'markdown')) {
      // 2022, p99 and 95% are no results, backquotes contain code, and a link's target is not shown
      const text = sourceOf(cell)
        .replace(/`[^`]*`|\]\([^)]*\)/g, '')
        .replace(/2022|p99|95% confidence/g, '');
      typed.push(...(text.match(/.*\d.*/g) ?? []));
    }
  }
  assert.deepEqual(typed, []);
});

test('the code of the notebooks fits on a page', async () => {
  const cells = chooseNotebooks([]).flatMap((path) => readNotebook(path).cells);
  const lines = cells
    .filter((cell) => cell.cell_type === 'code')
    .flatMap((cell) => sourceOf(cell).split('\n'));
  assert.deepEqual(
    lines.filter((line) => line.length > 90),
    [],
  );
});
