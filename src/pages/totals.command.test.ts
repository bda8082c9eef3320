import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { withDataset } from '../open/dataset.js';
import { packedPage } from './readme/packed-page.js';
import { reportSections } from './report/content.js';
import { renderReport } from './report/report.js';
import { runGroups } from './report/run-groups.js';

const folder = temporaryFolder(afterFile);
const [file, data] = [join(folder, 'totals.csv'), join(folder, 'data')];
writeFileSync(
  file,
  'fault,target_role,workers,throughput_per_s,p99_ms\nnone,none,8,800,2\ncrash,leader,8,200,6\n',
);
await runCli(['ingest', file, '--out', data]);

test('the summary of totals has their shares, and says what they cannot show', async () => {
  const { stdout } = await runCli(['summary', '--data', data]);
  assert.match(stdout, /outages and lost writes are not measured/);
  assert.match(stdout, /^Crash, leader .* 200\b.* 25%/m);
});

test('their README invents no latency, length or year', async () => {
  const page = await withDataset(data, (opened) => packedPage(opened, new Map()));
  assert.ok(page.includes('| 25% | not measured | 3.0× |'));
  assert.ok(page.includes('| Run length | not recorded |'));
  assert.doesNotMatch(page, /1970/);
});

test('their page calls no run left out, and has the rows of performance below a plot', () =>
  withDataset(data, async (dataset) => {
    assert.deepEqual(
      (await runGroups(dataset, [])).map(({ label }) => label),
      ['No fault', 'Crash, leader'],
    );
    const figures = (await reportSections(dataset)).flatMap((section) => section.figures ?? []);
    const table = figures.find(({ name }) => name === 'leader-throughput')?.rows;
    assert.deepEqual(
      table?.rows.map((row) => row[table.names.indexOf('throughput_per_s')]).sort(),
      [200, 800],
    );
  }));

test('without an overview, their report still has a plot and the ratios for readers without JavaScript', async () => {
  const page = await withDataset(data, renderReport);
  assert.ok(page.includes('alt="Throughput with a fault on the leader"'));
  assert.ok(page.includes('<td>25%</td>'));
});

test('the pages of a file have its name as their title, and only the setup that it gives', async () => {
  await runCli(['report', '--data', file, '--out', join(folder, 'report.html')]);
  await runCli(['figures', '--data', file, '--only', 'leader-throughput', '--out', join(folder, 'figures')]);
  for (const page of ['report.html', 'figures/index.html'])
    assert.match(
      readFileSync(join(folder, page), 'utf8'),
      /<h1>totals\.csv<\/h1>\s*<p [^>]*>8 workers · 1 trial per configuration</,
    );
});

test('a report on dqlite under a user’s own load says nothing about 2022', async () => {
  const [table, own] = [join(folder, 'own.csv'), join(folder, 'own')];
  writeFileSync(
    table,
    'fault,target_role,kind,workers,throughput_per_s,mean_ms\nnone,none,read,9,800,2\ncrash,follower,read,9,700,3\n',
  );
  await runCli(['ingest', table, '--database', 'dqlite', '--out', own]);
  const ids = (await withDataset(own, reportSections)).map(({ id }) => id);
  assert.equal(ids.at(-1), 'setting');
});
