import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { type Cleanup, temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { withDataset } from '../open/dataset.js';
import { writtenSummaryOf } from './written-summary.js';

const SUMMARY = 'A crash of the leader stops all writes.';
const LEFT_OUT = /does not keep the written summary/;

const summaryIn = (folder: string, database?: string) => withDataset(folder, writtenSummaryOf, database);

async function run(...args: string[]): Promise<string> {
  const { exitCode, all } = await runCli(args);
  assert.equal(exitCode, 0, all);
  return all;
}

async function datasetWithSummary(context: Cleanup): ReturnType<typeof madeUpDataset> {
  const made = await madeUpDataset(context);
  await run('dataset', 'describe', made.data, '--summary', SUMMARY);
  return made;
}

function storeAsSummary(data: string, summary: unknown): void {
  const path = join(data, 'datapackage.json');
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), summary }));
}

test('describe stores a summary, and an empty one removes it', async (context) => {
  const { data } = await datasetWithSummary(context);
  await run('dataset', 'describe', data, '--title', 'Three runs');
  assert.equal(await summaryIn(data), SUMMARY);
  assert.ok((await run('dataset', 'info', data)).includes(SUMMARY));

  await run('dataset', 'describe', data, '--summary', '');
  assert.equal(await summaryIn(data), undefined);
  assert.doesNotMatch(readFileSync(join(data, 'datapackage.json'), 'utf8'), /"summary":/);
});

test('a README gets the summary at its marker, as plain text', async (context) => {
  const { data } = await madeUpDataset(context);
  const readme = join(data, 'README.md');
  writeFileSync(readme, '<!-- written-summary -->\n<!-- /written-summary -->\n');
  await run('dataset', 'describe', data, '--summary', 'Writes take <1 s.');
  await run('dataset', 'page', data);
  assert.match(readFileSync(readme, 'utf8'), /^<!-- written-summary -->\nWrites take \\<1 s\.\n<!-- /);
});

test('a summary is read as one line without control characters, and is ignored unless it is text', async (context) => {
  const { data } = await madeUpDataset(context);
  storeAsSummary(data, '\x1b[31mWrites\x1b[0m stop.\r\nReads\x07 go on.\n');
  assert.equal(await summaryIn(data), 'Writes stop. Reads go on.');
  storeAsSummary(data, { runs: 3 });
  assert.equal(await summaryIn(data), undefined);
});

test('a summary is not shown for only some of the systems', async (context) => {
  const folder = temporaryFolder(context);
  const [table, data] = [join(folder, 'runs.csv'), join(folder, 'data')];
  writeFileSync(table, 'database,fault,throughput_per_s\nours,none,100\ntheirs,none,90\n');
  await run('ingest', table, '--out', data);
  await run('dataset', 'describe', data, '--summary', 'Ours is faster.');
  assert.equal(await summaryIn(data, 'theirs'), undefined);
  assert.equal(await summaryIn(data, 'ours,theirs'), 'Ours is faster.');
});

test('an upgrade and a package keep the summary, and the package’s metadata has it', async (context) => {
  const { folder, data } = await datasetWithSummary(context);
  assert.doesNotMatch(await run('dataset', 'upgrade', data), LEFT_OUT);
  await run('dataset', 'pack', data, join(folder, 'sent.tar'));
  await run('dataset', 'unpack', join(folder, 'sent.tar'));
  assert.equal(await summaryIn(join(folder, 'sent')), SUMMARY);
  for (const name of ['CITATION.cff', 'croissant.json', 'ro-crate-metadata.json'])
    assert.ok(readFileSync(join(folder, 'sent', name), 'utf8').includes(SUMMARY), name);
});

test('a subset and a merge leave the summary out, and say so', async (context) => {
  const { folder, data } = await datasetWithSummary(context);
  const [calm, crash, both] = [join(folder, 'calm'), join(folder, 'crash'), join(folder, 'both')];
  assert.match(await run('dataset', 'subset', data, '--run', 'baseline-1', '--out', calm), LEFT_OUT);
  await run('dataset', 'subset', data, '--run', 'crash-1', '--out', crash);
  await run('dataset', 'describe', crash, '--summary', SUMMARY);
  assert.match(await run('dataset', 'merge', calm, crash, '--out', both), LEFT_OUT);
  for (const one of [calm, both]) assert.equal(await summaryIn(one), undefined);
});
