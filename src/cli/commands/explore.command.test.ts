import assert from 'node:assert/strict';
import { once } from 'node:events';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { packagePath } from '../../common/paths.js';

test('the terminal and the page warn of a dataset that was changed', async (context) => {
  const { data } = await madeUpDataset(context);
  await appendFile(join(data, 'events.csv'), '\n');
  const main = packagePath('dist/src/cli/main.js');
  const explorer = execa(process.execPath, [main, 'explore', '--data', data, '--no-open'], { reject: false });
  try {
    const [address] = await once(explorer.stdout, 'data');
    const page = await (await fetch(String(address).trim())).text();
    assert.match(page, /<p role="alert">warning: .*data was changed.*events\.csv has/s);
  } finally {
    explorer.kill('SIGINT');
  }
  assert.match((await explorer).stderr, /^warning: .*data was changed/m);
});
