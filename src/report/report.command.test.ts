import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { afterFile } from '../tools/testing/after-file.js';
import { openClientDataset, openDatasetOfLoads } from '../tools/testing/open-client.js';
import { reportSections } from './content.js';
import { reportTitle, summaryOfRuns } from './report.js';

const sections = await reportSections(await openClientDataset(afterFile));

test('a report has no empty sections', () => {
  const ids = sections.map(({ id }) => id);
  assert.deepEqual(ids.slice(0, 4), ['found', 'recovery', 'figures', 'consistency']);
  assert.ok(!ids.includes('claims'), 'there is no run of the 2022 benchmark');
  for (const { id, figures, runs, table } of sections)
    assert.ok((figures ?? runs ?? table!.rows).length > 0, id);
});

test('the first single run is the one in which clients waited longest, and no run is there twice', () => {
  const runs = sections.find(({ id }) => id === 'over-time')!.runs!.map(({ run }) => run!);
  assert.match(runs[0]!, /-leader/);
  assert.ok(runs.length > 3);
  assert.equal(new Set(runs).size, runs.length);
});

test('a run that cannot be drawn is named and left out, and the report keeps the other runs', async (t) => {
  const data = await openDatasetOfLoads(t, {
    broken: { run: { scenario: 'broken' } },
    whole: { run: { scenario: 'whole' } },
  });
  const query = data.query.bind(data);
  vi.spyOn(data, 'query').mockImplementation((...[sql, values = {}]: Parameters<typeof query>) =>
    'run' in values && /broken/.test(String(values.run))
      ? Promise.reject(new Error('out of memory'))
      : query(sql, values),
  );
  const stderr = vi.spyOn(process.stderr, 'write').mockImplementation(() => true);
  const onBroken = vi.fn();
  const { runs } = (await reportSections(data, onBroken)).find(({ id }) => id === 'over-time')!;
  assert.match(runs!.map(({ run }) => run).join(), /^[^,]*whole$/);
  const said = stderr.mock.calls.map(([text]) => text).join('');
  assert.match(said, /^error: every-request of run \S*broken could not be drawn: out of memory$/m);
  assert.ok(onBroken.mock.calls.length > 0);
});

test('the table of all runs has throughput and verdicts', () => {
  const { names, rows } = sections.find(({ id }) => id === 'runs')!.table!;
  const column = (name: string) => rows.map((row) => row[names.indexOf(name)]);
  assert.ok(column('run').length > 3);
  assert.ok(column('reads a second').some((reads) => Number(reads) > 0));
  assert.ok(column('consistency').every((verdict) => /^(valid|invalid|unknown)/.test(String(verdict))));
});

test('a report has the name of its campaigns, or of its folder', () => {
  assert.equal(
    reportTitle([{ campaign: 'b' }, { campaign: 'a' }], '/data/mine'),
    'dqlite under faults: a, b',
  );
  assert.equal(reportTitle([{ campaign: 'campaign' }], '/data/mine'), 'dqlite under faults: mine');
  assert.equal(reportTitle([{ campaign: 'a', database: 'etcd' }], '/data/mine'), 'etcd under faults: a');
});

test('a report warns if other programs used the CPU during most runs', () => {
  const runs = (flags: (string | null)[]) => flags.map((run_flags) => ({ scenario: 'baseline', run_flags }));
  assert.equal(summaryOfRuns(runs(['other_cpu', null])), '2 runs of 1 scenario.');
  assert.match(
    summaryOfRuns(runs(['other_cpu', 'clock_stepped_back;other_cpu', null])),
    /other programs .* during 2 runs/,
  );
});
