import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingestInto } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { filesBelow } from '../../test/helpers/files-below.js';
import { packagePath } from '../common/paths.js';
import { readTable } from '../common/read-table.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { openDuck, readFilesSql, runSql } from '../dataset/duck.js';
import { copyForSharing } from './copy-for-sharing.js';

const example = packagePath('data/shipped/example');

test('a packed dataset has a table of requests, and no empty table', async (context) => {
  const out = join(temporaryFolder(context), 'sent');
  await copyForSharing(example, out);
  const files = filesBelow(out);
  assert.ok(!files.includes('operations.parquet'));
  assert.deepEqual(
    (await readDataPackage(out)).resources.map(({ path }) => path).sort(),
    files.filter((file) => !['results', 'datapackage.json'].includes(file)).sort(),
  );
  const duck = await openDuck();
  context.onTestFinished(() => duck.close());
  const columns = `count(*) > 10_000 as many, count(reason) = count(*) as whole, round(min(due_s)) as first_s`;
  const [found] = await runSql(duck, `select ${columns} from ${readFilesSql(join(out, 'requests.csv'))}`);
  assert.deepEqual(found, { many: true, whole: true, first_s: 0 });
});

test('the events of an old dataset get times in seconds, which spreadsheets do not round', async (context) => {
  const out = join(temporaryFolder(context), 'sent');
  await copyForSharing(example, out);
  const started = readTable(join(out, 'events.csv'), ['time_s']).filter(
    ({ fields }) => fields['event'] === 'workload_started',
  );
  assert.ok(started.length > 10);
  assert.deepEqual(new Set(started.map(({ fields }) => fields['time_s'])), new Set(['0']));
});

test('only CSV files with letters beyond ASCII have a byte-order mark', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/a'), { run: { status_reason: 'the host’s größter Fehler' } });
  await ingestInto(folder, join(folder, 'data'));
  await copyForSharing(join(folder, 'data'), join(folder, 'sent'));
  assert.match(
    readFileSync(join(folder, 'sent/runs.csv'), 'utf8'),
    /^\ufeffrun_id,.*the host's größter Fehler/s,
  );
  assert.match(readFileSync(join(folder, 'sent/events.csv'), 'utf8'), /^run_id/);
});

test('a dataset without the name of a campaign is named after its folder', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/a'), { run: { campaign: 'campaign' } });
  await ingestInto(folder, join(folder, 'data'));
  const names = { 'my-dataset': 'my-dataset', 'Über Raft (1)': 'uber-raft-1', 测试: 'campaign' };
  for (const [called, expected] of Object.entries(names)) {
    cpSync(join(folder, 'data'), join(folder, called), { recursive: true });
    const { name, title } = await readDataPackage(join(folder, called));
    assert.deepEqual([name, title], [expected, `dqlite under load: ${called}`]);
  }
});
