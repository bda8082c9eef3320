import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { createDataset } from '../../src/dataset/create.js';
import { readDataPackage } from '../../src/dataset/datapackage.js';
import { describeRuns } from '../../src/dataset/describe-runs.js';
import { ingest } from '../../src/ingest/ingest.js';
import { changeDescription } from '../../src/sharing/describe.js';
import { pack } from '../../src/sharing/pack.js';
import { rewrite } from '../../src/sharing/rewrite/rewrite.js';
import { writeFiles } from '../helpers/data/logs.js';
import { runCli } from '../helpers/run-cli.js';

async function workplace(context: TestContext) {
  const cwd = writeFiles(context, {
    'runs.csv': 'fault,ops_per_sec\nnone,1000\n',
    'corrected.csv': 'fault,ops_per_sec\nnone,2000\n',
  });
  const data = join(cwd, 'data');
  await ingest({ paths: [join(cwd, 'runs.csv')], out: data });
  return { cwd, data };
}

test.for(['describe data --title New', 'page data'])(
  'dataset %s refuses a dataset that is being replaced',
  async (line, context) => {
    const { cwd, data } = await workplace(context);
    const before = readFileSync(join(data, 'datapackage.json'));
    const replacing = createDataset(data, async () => {
      throw new Error((await runCli(['dataset', ...line.split(' ')], { cwd })).stderr);
    });
    await assert.rejects(replacing, /is being written by another process/);
    assert.deepEqual(readFileSync(join(data, 'datapackage.json')), before);
  },
);

test('no package has the tables of one version and the README of the next', async (context) => {
  const { cwd, data } = await workplace(context);
  const ingestMeanwhile = async () => {
    await ingest({ paths: [join(cwd, 'corrected.csv')], out: data, force: true });
    return '# Data\n';
  };
  await assert.rejects(pack(data, join(cwd, 'sent.tar'), ingestMeanwhile), /changed by another command/);
  assert.ok(!existsSync(join(cwd, 'sent.tar')));
});

test('a title that is set while a dataset is rewritten stays', async (context) => {
  const { data } = await workplace(context);
  const rewriting = rewrite([data], data, {
    replace: true,
    describe: (_, runs) => describeRuns(runs),
    copyOtherFiles: async () => void (await changeDescription(data, { title: 'New' })),
  });
  await assert.rejects(rewriting, /changed by another command/);
  assert.equal((await readDataPackage(data)).title, 'New');
});
