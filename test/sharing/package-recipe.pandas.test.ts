import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { copyForSharing } from '../../src/sharing/copy-for-sharing.js';
import { pack } from '../../src/sharing/pack.js';
import { STUDY } from '../../src/vocabulary/shipped-data.js';
import { closeCommitted, studyMean } from '../helpers/data/committed-datasets.js';
import { ingestLogs } from '../helpers/data/logs.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { SLOW_DISK } from '../helpers/data/slow-disk.js';
import { pythonWithPandas } from '../helpers/python.js';

test('the recipe of a package prints the bars, in three lines of pandas', async (context) => {
  const cwd = temporaryFolder(context);
  const { folder } = await openDatasetOfLoads(context, SLOW_DISK);
  await pack(folder, join(cwd, 'a.tar'), async () => '# A slow disk\n');
  await execa('tar', ['-xf', 'a.tar', '--strip-components=1'], { cwd });
  for (const page of ['README.md', 'DICTIONARY.md']) {
    const [, recipe = ''] = /```python\n(.*?)\n```/s.exec(readFileSync(join(cwd, page), 'utf8')) ?? [];
    assert.equal(recipe.split('\n').length, 3);
    const { stdout } = await execa(await pythonWithPandas(), ['-c', recipe], { cwd });
    assert.match(stdout, /No fault +read .*\n +write +50\.0 +5\.0 +5\.0/);
    assert.match(stdout, /leader, 5 ms +read .*\n +write +25\.0 +15\.0 +15\.0/);
  }
});

test.for(['the shipped study', 'unpaired totals'])(
  'SciPy reproduces performance_summary of %s',
  async (name, context) => {
    const cwd = temporaryFolder(context);
    const totals =
      'fault,role,ops_per_sec\nnone,,90\nnone,,104\nnone,,99\nbackup,leader,50\nbackup,leader,53\n';
    const folder =
      name === 'the shipped study' ? packagePath(STUDY) : await ingestLogs(context, { 'a.csv': totals });
    await copyForSharing(folder, cwd);
    const { stdout } = await execa(
      await pythonWithPandas(),
      [packagePath('test/sharing/performance-summary.py')],
      { cwd },
    );
    assert.ok(Number(stdout) >= 2, stdout);
  },
);

test('three lines of pandas in the sharing guide give the README’s ratio from a clone', async () => {
  const [, recipe = ''] =
    /```python\n(.*?)\n```/s.exec(readFileSync(packagePath('docs/datasets.md'), 'utf8')) ?? [];
  assert.equal(recipe.split('\n').length, 3);
  const { stdout } = await execa(await pythonWithPandas(), ['-c', recipe], { cwd: packagePath() });
  assert.match(stdout, /CPU limit, 0\.1 CPU +0\.0977/);
});

test('the README’s three lines of pandas print the bars of its picture', async () => {
  const [, recipe = ''] = /```python\n(.*?)\n```/s.exec(readFileSync(packagePath('README.md'), 'utf8')) ?? [];
  const { stdout } = await execa(await pythonWithPandas(), ['-c', recipe], { cwd: packagePath() });
  const baseline = await studyMean('no-fault-writes-w09', 'sum(ok) / sum(seconds)', 'write').finally(
    closeCommitted,
  );
  assert.match(stdout, new RegExp(`No fault[^]* 9 +${Math.floor(baseline)}\\.`));
});
