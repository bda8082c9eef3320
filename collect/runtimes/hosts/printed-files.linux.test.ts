import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../../src/tools/testing/made-up-runs.js';
import { parsePrintedFiles, printFilesCommand } from './printed-files.js';

test('files are returned by their paths, without those that cannot be read', async (t) => {
  const folder = temporaryFolder(t);
  const [one, two] = [join(folder, 'one'), join(folder, 'two')];
  writeFileSync(one, '17\n');
  writeFileSync(two, 'a 1\nb 2\n');
  // a folder can be opened but not read, like the files of a control group that is just being removed
  const { all } = await execa('sh', ['-c', printFilesCommand([one, folder, join(folder, 'none'), two])], {
    all: true,
  });
  assert.deepEqual(
    [...parsePrintedFiles(`${all}\n`)],
    [
      [one, '17\n'],
      [two, 'a 1\nb 2\n'],
    ],
  );
});
