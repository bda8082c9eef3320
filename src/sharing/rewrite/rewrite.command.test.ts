import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpClient } from '../../../test/helpers/data/made-up-client.js';
import { contentsByFileName, ingestInto, madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { replaceInFile } from '../../../test/helpers/replace-in.js';
import { readTable } from '../../common/read-table.js';
import { toCsv } from '../../dataset/csv.js';
import { writeDataPackage } from '../../dataset/datapackage.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import type { Row } from '../../dataset/schema.js';
import { openDataset } from '../../open/dataset.js';
import { STORED_TABLES } from '../../open/tables.js';
import { changeDescription } from '../describe.js';
import { verify } from '../verify/verify.js';
import { merge } from './merge.js';
import { subset } from './subset.js';
import { upgrade } from './upgrade.js';

test('a dataset has the same bytes after another ingest, and after a split and a merge', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  await ingestInto(folder, join(folder, 'again'));
  assert.deepEqual(contentsByFileName(join(folder, 'again')), contentsByFileName(data));
  assert.equal(await subset(data, join(folder, 'crash'), { scenario: ['crash-leader'] }), 1);
  assert.equal(
    await subset(data, join(folder, 'rest'), { run: ['large-1', 'baseline-1'], status: ['complete'] }),
    2,
  );
  assert.equal(await merge([join(folder, 'rest'), join(folder, 'crash')], join(folder, 'whole')), 3);
  assert.deepEqual(contentsByFileName(join(folder, 'whole')), contentsByFileName(data));
});

test('two campaigns whose runs have the same names are merged under the names of the campaigns', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const other = { campaign: 'tuesday', started_at: '2023-11-15T22:13:20.000Z' };
  writeCapture(join(folder, 'more/in/baseline-1'), { run: other });
  await ingestInto(join(folder, 'more'), join(folder, 'tuesday'));
  await subset(data, join(folder, 'small'), { operationsOfTrials: 0 });
  assert.equal(await merge([join(folder, 'small'), join(folder, 'tuesday')], join(folder, 'both')), 4);
  assert.deepEqual(await verify(join(folder, 'both')), []);
  const dataset = await openDataset(join(folder, 'both'));
  context.onTestFinished(() => dataset.close());
  const runs = await dataset.query(
    `select run_id, campaign, (select count(*) from operations o where o.run_id = r.run_id) as operations,
       (select count(*) from errors o where o.run_id = r.run_id) as outcomes,
       (select count(*) from events e where e.run_id = r.run_id) as events
     from runs r where run_id like '%/baseline-1' order by run_id`,
  );
  assert.deepEqual(runs, [
    { run_id: 'made-up/baseline-1', campaign: 'made-up', operations: 0, outcomes: 4, events: 2 },
    { run_id: 'tuesday/baseline-1', campaign: 'tuesday', operations: 19, outcomes: 4, events: 2 },
  ]);
});

test('a subset can keep the operations of some runs, and the results of all', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  await subset(data, join(folder, 'small'), { operationsOfRuns: ['crash-1'] });
  assert.deepEqual(await verify(join(folder, 'small')), []);
  const dataset = await openDataset(join(folder, 'small'));
  context.onTestFinished(() => dataset.close());
  const rows = await dataset.query<{ scenario: string; operations: number; outcomes: number }>(
    `select scenario, sum((select count(*) from operations o where o.run_id = r.run_id))::double as operations,
       sum((select count(*) from errors o where o.run_id = r.run_id))::double as outcomes
     from runs r where status = 'complete' group by scenario order by scenario`,
  );
  for (const { scenario, operations, outcomes } of rows) {
    assert.equal(operations > 0, scenario === 'crash-leader', scenario);
    assert.ok(outcomes > 0, scenario);
  }
  const unknown = { operationsOfRuns: ['crash-11'] };
  await assertUserError(subset(data, join(folder, 'none'), unknown), /did you mean crash-1\?/);
});

test('parts of one campaign are merged under its name', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  await merge([data], join(folder, 'one'), 'whole');
  const runs = readTable(join(folder, 'one/runs.csv'), ['campaign']);
  assert.deepEqual(
    runs.map(({ fields }) => fields['campaign']),
    ['whole', 'whole', 'whole'],
  );
});

test('merge and subset explain what they cannot do', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const out = join(folder, 'out');
  await assertUserError(merge([data, data], out), /the run baseline-1 is in both/);
  await assertUserError(subset(data, out, { scenario: ['crash-leder'] }), /did you mean crash-leader\?/);
  await assertUserError(subset(data, out, { scenario: ['baseline'], run: ['crash-1'] }), /no run matches/);
  assert.equal(existsSync(out), false);
});

test('an upgrade keeps the title, authors and version, and other files', async (context) => {
  const { data } = await madeUpDataset(context);
  await changeDescription(data, { title: 'A crash', dataVersion: '2.1.0', doi: '10.5281/zenodo.1234567' });
  writeFileSync(join(data, 'README.md'), 'notes');
  mkdirSync(join(data, 'mine'));
  writeFileSync(join(data, 'mine/notes.txt'), 'by hand');
  const { 'datapackage.json': described, ...before } = contentsByFileName(data);
  writeFileSync(join(data, 'SHA256SUMS'), 'of the tables before');
  assert.equal(await upgrade(data), 3);
  const { 'datapackage.json': after, ...files } = contentsByFileName(data);
  assert.deepEqual(files, before);
  assert.deepEqual(read(after!), read(described!));
});

test('an upgrade judges runs again, and keeps the verdicts of runs without operations', async (context) => {
  const folder = temporaryFolder(context);
  const load = { durationS: 5, stale: 200, outage: { fromS: 3, toS: 4 } };
  for (const trial of [1, 2])
    writeCapture(join(folder, `in/run-t${trial}`), madeUpClient({ ...load, run: { trial } }));
  await ingestInto(folder, join(folder, 'whole'));
  const data = join(folder, 'data');
  await subset(join(folder, 'whole'), data, { operationsOfTrials: 1 });
  // as it was when the checker found nothing
  const before = await openDataset(data);
  const runs = await before.query<Row<'runs'>>('select * from runs order by run_id');
  before.close();
  const found = { consistency: 'valid', consistency_reason: null, consistency_witness: null } as const;
  writeFileSync(
    join(data, 'runs.csv'),
    toCsv(
      'runs',
      runs.map((run) => ({ ...run, ...found })),
    ),
  );
  await writeDataPackage(data, describeRuns(runs), STORED_TABLES);
  await upgrade(data);
  assert.deepEqual(await verify(data), []);
  const dataset = await openDataset(data);
  context.onTestFinished(() => dataset.close());
  assert.deepEqual(
    await dataset.query(
      'select run_id, consistency, consistency_witness is not null as shown from runs order by run_id',
    ),
    [
      { run_id: 'run-t1', consistency: 'invalid', shown: true },
      { run_id: 'run-t2', consistency: 'valid', shown: false },
    ],
  );
});

test('an existing dataset is replaced only with --force', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const other = join(folder, 'other');
  cpSync(data, other, { recursive: true });
  writeFileSync(join(other, 'README.md'), 'notes');
  const before = [contentsByFileName(data), contentsByFileName(other)];
  const there = /has a dataset already.* --force/;
  await assertUserError(subset(data, data, { run: ['crash-1'] }), there);
  await assertUserError(subset(data, other, {}), there);
  await assertUserError(merge([data], other), there);
  await assertUserError(upgrade(data, other), there);
  assert.deepEqual([contentsByFileName(data), contentsByFileName(other)], before);
  await merge([data], other, undefined, true);
  assert.deepEqual(contentsByFileName(other), contentsByFileName(data));
});

test('a dataset that was changed by hand cannot be merged, reduced or upgraded', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const out = join(folder, 'out');
  replaceInFile(join(data, 'runs.csv'), 'crash-1,made-up', 'crash-1,made-by');
  const changed = /data was changed .*nothing was written:\n {2}runs.csv was changed: its SHA-256/;
  await assertUserError(subset(data, out, { run: ['crash-1'] }), changed);
  await assertUserError(merge([data], out), changed);
  await assertUserError(upgrade(data), changed);
  assert.equal(existsSync(out), false);
});

function read(base64: string): unknown {
  return JSON.parse(Buffer.from(base64, 'base64').toString());
}
