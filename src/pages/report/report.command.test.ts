import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openClientDataset, openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { html } from '../../common/html.js';
import { packagePath } from '../../common/paths.js';
import everyRequest from '../../figures/diagnostics/every-request.js';
import { withDataset } from '../../open/dataset.js';
import { reportSections } from './content.js';
import { renderPage } from './page.js';
import { renderReport } from './report.js';
import { summaryOfRuns } from './summary.js';

const sections = await reportSections(await openClientDataset(afterFile));

test('a report has no empty sections', () => {
  const ids = sections.map(({ id }) => id);
  assert.deepEqual(ids.slice(0, 5), ['recovery', 'figures', 'faults', 'consistency', 'more']);
  assert.ok(!ids.includes('claims'), 'there is no run of the 2022 benchmark');
  for (const { id, figures, table } of sections) assert.ok((figures ?? table!.rows).length > 0, id);
});

test('a figure that cannot be drawn is named and left out, and the page keeps the others', async (t) => {
  const data = await openDatasetOfLoads(t, { whole: { run: { scenario: 'whole' } } });
  vi.spyOn(everyRequest, 'query').mockRejectedValue(new Error('out of memory'));
  const stderr = vi.spyOn(process.stderr, 'write').mockImplementation(() => true);
  const onBroken = vi.fn();
  assert.match(await renderReport(data, onBroken), /id="block\/run\/\S*whole"/);
  const said = stderr.mock.calls.map(([text]) => text).join('');
  assert.match(said, /^error: every-request .*out of memory$/m);
  assert.equal(onBroken.mock.calls.length, 1);
});

test('the table of all runs has throughput and verdicts', () => {
  const { names, rows } = sections.find(({ id }) => id === 'runs')!.table!;
  const column = (name: string) => rows.map((row) => row[names.indexOf(name)]);
  assert.ok(column('run').length > 3);
  assert.ok(column('reads/s').some((reads) => Number(reads) > 0));
  assert.ok(column('consistency').every((verdict) => /^(valid|invalid|unknown)/.test(String(verdict))));
});

test('the table of all runs tells what happened in each, with reads and writes apart', async (t) => {
  const data = await openDatasetOfLoads(t, {
    // of 200 writes, 20 are refused and 10 lost. Reads take 4 ms
    bad: {
      ...{ durationS: 20, perS: 20, writeMs: 20 },
      outage: { fromS: 3.01, toS: 3.02 },
      failing: { fromS: 4, toS: 6, only: 'write' },
      verify: { lost: { fromS: 2, toS: 3 } },
      run: { scenario: 'frozen', fault: 'pause', target_role: 'leader' },
    },
  });
  const { names, rows } = (await reportSections(data)).find(({ id }) => id === 'runs')!.table!;
  const expected = {
    run: 'bad',
    scenario: 'frozen',
    target: 'leader',
    workers: 8,
    'what clients saw': 'writes down for 2.0 s',
    'downtime, s': 1,
    'longest without a response, s': 0.1,
    'failover time, s': 2,
    recovered: 'yes',
    'lost writes': 10,
    // the fault lasts from 3.01 s to the end
    'reads/s': 169 / 16.99,
    'reads: 99th percentile, ms': 4,
    'writes/s': 150 / 16.99,
    'writes: mean latency, ms': 20,
    'writes: 99th percentile, ms': 'failed',
    'acknowledged writes': 180,
    'fault took effect': 'yes',
    status: 'complete',
  };
  const cells = Object.keys(expected).map((name) => [name, rows[0]![names.indexOf(name)]]);
  assert.deepEqual(Object.fromEntries(cells), expected);
});

test('the HTML of the study has its title, overview and ratios, and each note once', async () => {
  const page = await withDataset(packagePath('data/shipped/study'), (data) =>
    renderPage(data, { footer: '', scripts: html`` }),
  );
  assert.match(page, /<h1>The five plots of dqlite<\/h1>/);
  assert.match(
    page,
    /id="main-result">.*>5\.0%<.*>7\.1\ss<.*no fault on a follower.*id="main-figure"[^>]*><figure/s,
  );
  assert.ok(page.includes('<td>9.8% (9.4 to 10.1)</td>'));
  // the short caption of the overview has the note's first words
  assert.equal(page.match(/mostly queueing in the client, which sends/g)?.length, 1);
});

test('a report warns if other programs used the CPU during most runs', () => {
  const runs = (flags: (string | null)[]) => flags.map((run_flags) => ({ scenario: 'baseline', run_flags }));
  assert.match(summaryOfRuns(runs(['other_cpu', null])), /2 runs.* 1 scenario/);
  assert.doesNotMatch(summaryOfRuns(runs(['other_cpu', null])), /other programs/);
  assert.match(
    summaryOfRuns(runs(['other_cpu', 'clock_stepped_back;other_cpu', null])),
    /other programs .* during 2 runs/,
  );
});

test('curves that show the leader and a follower together are drawn once', async () => {
  const sections = await withDataset(packagePath('data/shipped/disks'), (data) => reportSections(data));
  const titles = sections.flatMap(({ figures = [] }) => figures.map(({ title }) => title));
  assert.deepEqual(
    titles.filter((title) => title.includes('by level')),
    ['Disk delay on the leader, by level · Disk delay on a follower, by level'],
  );
});
