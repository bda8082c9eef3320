import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { type TestContext, test } from 'vitest';
import { readDataPackage, writeDataPackage } from '../../src/dataset/datapackage.js';
import { ingest } from '../../src/ingest/ingest.js';
import { STORED_TABLES } from '../../src/open/tables.js';
import { staleTidyFiles } from '../../src/sharing/verify/tidy-files.js';
import { afterFile } from '../helpers/after-file.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { runCli } from '../helpers/run-cli.js';

const original = join(temporaryFolder(afterFile), 'data');
writeFileSync(
  `${original}.csv`,
  `fault,role,severity,ops_per_sec
crash,follower,,900
quota,leader,10,100
cpu-limit,follower,0.1,950
quota,leader,80,800
cpu-limit,leader,0.1,100
cpu-limit,leader,0.5,500
none,,,1000
`,
);
await ingest({ paths: [`${original}.csv`], out: original });

const dataset = (...args: string[]) => runCli(['dataset', ...args]);
const rowsIn = (path: string) => parse<Record<string, string>>(readFileSync(path), { columns: true });

/** Returns a copy of the dataset. Its checksums match the edited file. */
async function edited(
  context: TestContext,
  edit: (text: string) => string | undefined,
  file = 'performance.csv',
): Promise<string> {
  const folder = join(temporaryFolder(context), 'data');
  cpSync(original, folder, { recursive: true });
  const path = join(folder, file);
  const text = edit(readFileSync(path, 'utf8'));
  if (text === undefined) rmSync(path);
  else writeFileSync(path, text);
  await writeDataPackage(folder, await readDataPackage(folder), STORED_TABLES);
  return folder;
}

test.for(['performance.csv', 'performance_summary.csv'])('%s has the figures’ names and order', (file) => {
  assert.deepEqual(
    rowsIn(join(original, file)).map((row) => `${row['target_role']}: ${row['label']}`),
    [
      'none: No fault',
      'leader: CPU limit, 0.5 CPU',
      'leader: CPU limit, 0.1 CPU',
      // only the measurements show that a small quota is the severe one
      'leader: quota, 80',
      'leader: quota, 10',
      'follower: CPU limit, 0.1 CPU',
      'follower: Crash',
    ],
  );
});

test.for([
  [
    (text: string) => text.replace(',500.0,', ',501.0,'),
    /performance.csv, row 2, column throughput_per_s: is stale/,
  ],
  [
    (text: string) => text.replace(',No fault,imported,', ',Healthy,imported,'),
    /row 1, column label: is stale/,
  ],
  [(text: string) => text.replace(/.*\n$/, ''), /is stale: it has 6 rows, but the runs give 7/],
] as const)('verify notices stale file %#, and upgrade writes it again', async ([edit, message], context) => {
  const folder = await edited(context, edit);
  const { exitCode, stderr } = await dataset('verify', folder);
  assert.equal(exitCode, 1);
  assert.match(stderr, message);
  assert.match(stderr, /upgrade/);
  await dataset('upgrade', folder);
  assert.deepEqual(rowsIn(join(folder, 'performance.csv')), rowsIn(join(original, 'performance.csv')));
  assert.equal((await dataset('verify', folder)).exitCode, 0);
});

test('the files of 0.7.0 are no error, even if it had other labels', async (context) => {
  const folder = await edited(context, (text) => text.replace(/,(source|imported)(,[^,\n]*){3}$/gm, ''));
  const summary = join(folder, 'performance_summary.csv');
  writeFileSync(summary, readFileSync(summary, 'utf8').replace(/Crash$/m, 'Former label'));
  await writeDataPackage(folder, await readDataPackage(folder), STORED_TABLES);
  assert.deepEqual(await staleTidyFiles(folder), []);
});

test('a file that a spreadsheet saved again fails verify, but stops neither a summary nor an upgrade', async (context) => {
  const folder = await edited(context, (text) => text);
  writeFileSync(join(folder, 'performance.csv'), 'run_id;trial\r\n');
  assert.match((await dataset('verify', folder)).stderr, /performance.csv: has 14 bytes.*upgrade/s);
  assert.doesNotMatch((await runCli(['summary', '--data', folder])).stderr, /may be wrong/);
  assert.equal((await dataset('upgrade', folder)).exitCode, 0);
  assert.equal(readFileSync(join(folder, 'performance-yours.csv'), 'utf8'), 'run_id;trial\r\n');
  assert.equal((await dataset('verify', folder)).exitCode, 0);
});

test('the file of an earlier release gets a note', async (context) => {
  const folder = await edited(context, (text) => text.replace(/,(label|"[^"]*"|[^,"\n]*)$/gm, ''));
  const { exitCode, stderr } = await dataset('verify', folder);
  assert.equal(exitCode, 0);
  assert.match(stderr, /performance.csv is from another release/);
});

test('a user’s own performance.csv in an older dataset survives an upgrade', async (context) => {
  const folder = await edited(context, () => undefined);
  writeFileSync(join(folder, 'performance.csv'), 'my own table\n');
  assert.equal((await dataset('verify', folder)).all, `${folder} is sound: complete and unchanged`);
  assert.match((await dataset('upgrade', folder)).stderr, /is now performance-yours.csv/);
  assert.equal(readFileSync(join(folder, 'performance-yours.csv'), 'utf8'), 'my own table\n');
  assert.equal(rowsIn(join(folder, 'performance.csv')).length, 7);
});

test('importing performance.csv gives the same configurations', async (context) => {
  const out = join(temporaryFolder(context), 'again');
  await ingest({ paths: [join(original, 'performance.csv')], out });
  const ratiosIn = (folder: string) =>
    rowsIn(join(folder, 'performance_summary.csv')).map(({ setting, ratio }) => [setting, ratio]);
  assert.deepEqual(ratiosIn(out), ratiosIn(original));
});

test('verify notices a stale summary', async (context) => {
  const folder = await edited(context, (text) => text.replace(',0.95,', ',0.96,'), 'performance_summary.csv');
  assert.match(
    (await dataset('verify', folder)).stderr,
    /performance_summary.csv, row 6, column ratio: is stale/,
  );
});

test.for([
  ['label,block_id,threads,ops_per_sec\nbaseline,1,8,1000\nslow-disk,1,8,200\n', /fault=label/],
  [
    `second,ops_per_sec,label\n${[...Array(12).keys()].map((s) => (s > 5 && s < 9 ? `${s},0,down` : `${s},100${s},ok`)).join('\n')}`,
    /Read a time series/,
  ],
] as const)(
  'a column named label in table %# of a user keeps its meaning',
  async ([table, reading], context) => {
    const path = join(temporaryFolder(context), 'mine.csv');
    writeFileSync(path, table);
    assert.match((await runCli(['summary', '--data', path])).stderr, reading);
  },
);
