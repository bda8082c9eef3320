import assert from 'node:assert/strict';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { replaceInFile } from '../../../test/helpers/replace-in.js';
import { packagePath } from '../../common/paths.js';

test('an error is one line without a stack trace', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/run'));
  replaceInFile(join(folder, 'in/run/results/0-exec-1700000060'), 'n 3', 'n 4');
  const args = ['ingest', join(folder, 'in'), '--out', join(folder, 'data')];
  const { exitCode, stderr } = await execa(process.execPath, [packagePath('dist/src/cli/main.js'), ...args], {
    reject: false,
  });
  assert.equal(exitCode, 1);
  assert.match(stderr, /^error: .*0-exec-1700000060, line 1: the header says n is 4[^\n]*$/);
});
