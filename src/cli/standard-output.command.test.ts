import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../common/paths.js';

const LIST = [process.execPath, packagePath('dist/src/cli/main.js'), 'figures', '--list'];

/** Limits files to 512 bytes, like a disk that is nearly full. */
const NEARLY_FULL = `trap '' XFSZ; ulimit -f 1; "$0" "$@"`;

test('output that does not fit into a file ends with an error', async (context) => {
  const file = join(temporaryFolder(context), 'list.txt');
  const { exitCode, stderr } = await execa('sh', ['-c', `${NEARLY_FULL} > '${file}'`, ...LIST], {
    reject: false,
  });
  assert.equal(exitCode, 1);
  assert.match(stderr, /^error: .*cannot write: /);
  assert.equal(readFileSync(file).length, 512);
});

test('output to a full disk ends with an error', async () => {
  const { exitCode, stderr } = await execa('sh', ['-c', '"$0" "$@" > /dev/full', ...LIST], { reject: false });
  assert.equal(exitCode, 1);
  assert.match(stderr, /^error: .*no space is left on the disk$/);
});
