import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { pythonWithPandas } from '../../setup/pandas.js';
import { pack } from '../../sharing/pack.js';
import { temporaryFolder } from '../testing/made-up-runs.js';
import { openDatasetOfLoads } from '../testing/open-client.js';
import { SLOW_DISK } from '../testing/slow-disk.js';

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
