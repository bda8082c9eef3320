import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, test, vi } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import type { Entry } from '../../src/figures/output/pages.js';
import { smallestFontPx } from '../../src/figures/render/svg.js';
import { openDataset as openInCell } from '../../src/index.js';
import { afterFile } from '../helpers/after-file.js';
import { closeCommitted, openCommitted, studyMean } from '../helpers/data/committed-datasets.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { SLOW_DISK } from '../helpers/data/slow-disk.js';
import { barsIn } from '../helpers/figures/drawn-marks.js';
import { assertMarksAreMeans, captionOf, specOf, WHOLE_SET } from '../helpers/figures/five-plots.js';
import { runCli } from '../helpers/run-cli.js';

afterAll(closeCommitted);
const data = await openCommitted('shipped/2022');
const stalledBy = (severity: number): MadeUpLoad => ({
  ...SLOW_DISK['slow-1'],
  run: { ...SLOW_DISK['slow-1']?.run, scenario: 'disk-slow-leader', severity },
});
const stalled = await openDatasetOfLoads(afterFile, {
  calm: { ...SLOW_DISK['calm-1'] },
  mild: stalledBy(5),
  hard: stalledBy(50),
});

test('every mark of the shipped plots is the mean of its runs', async () => {
  assert.equal(await assertMarksAreMeans(data, WHOLE_SET), 16 + 7 + 7 + 4 + 4 + 4 + 4);
});

test('the throughput and latency of a run are those of its reads, once all workers read', async () => {
  const rows = await data.query<Record<'rate' | 'ms', number>>(
    `WITH reads AS (FROM requests WHERE kind = 'read' AND outcome = 'ok'),
       starts AS (SELECT run_id, max(first_s) AS start_s FROM (SELECT run_id, min(sent_s) AS first_s FROM reads GROUP BY run_id, client) GROUP BY run_id),
       counted AS (SELECT run_id, count(*) / (max(sent_s) - min(start_s)) AS per_s, avg(latency_ms) AS ms FROM reads JOIN starts USING (run_id) WHERE sent_s >= start_s GROUP BY run_id)
     SELECT per_s / (served / seconds) AS rate, ms / mean_ms AS ms FROM counted JOIN service_levels USING (run_id) WHERE kind = 'read' AND from_s = 0`,
  );
  assert.ok(rows.length >= 2);
  for (const { rate, ms } of rows)
    assert.ok(Math.abs(rate - 1) < 0.01 && Math.abs(ms - 1) < 0.01, `${rate}, ${ms}`);
});

test('on a quiet machine, a ratio within blocks is close to that of the plain means', async () => {
  const rows = await data.query<{ fault: string; off: number }>(
    `SELECT fault, ratio * baseline_mean / plain_mean AS off
     FROM performance_summary JOIN (
       SELECT setting, avg(served / levels.seconds) AS plain_mean
       FROM performance JOIN (SELECT run_id, inject_at_s FROM runs) USING (run_id) JOIN service_levels levels USING (run_id, kind)
       WHERE fault <> 'none' AND kind = 'read' AND from_s = inject_at_s GROUP BY setting
     ) USING (setting)
     WHERE kind = 'read' AND metric = 'throughput_per_s'`,
  );
  assert.ok(rows.length >= 5);
  for (const { fault, off } of rows) assert.ok(Math.abs(off - 1) < 0.05, `${fault}: ${off}`);
});

test('the campaign has whole blocks of one plan on one machine, in at most 5 MB', async () => {
  const blocks = await data.query(
    `SELECT DISTINCT count(*)::INTEGER AS runs, list(DISTINCT (seed, host_cpu_model, dqlite_version, workload))::VARCHAR AS setting
     FROM runs WHERE status = 'complete' AND repeated IS NOT TRUE GROUP BY block`,
  );
  assert.deepEqual(
    blocks.map(({ runs }) => runs),
    [2 * 16 + 10],
  );
  assert.ok(bytesOf(data.folder) < 5e6);
});

function bytesOf(folder: string): number {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return files.reduce((sum, file) => sum + statSync(join(folder, file)).size, 0);
}

test('the study has the same settings in each trial, its bars are the means of its slices, and it takes at most 5 MB', async () => {
  const study = await openCommitted('shipped/study');
  const trials = await study.query(
    `SELECT DISTINCT count(*)::INTEGER AS runs FROM runs WHERE workload = 'slices' AND status = 'complete' GROUP BY trial`,
  );
  assert.deepEqual(trials, [{ runs: 16 + 12 + 11 }]);
  const [reads, writes] = barsIn(await specOf(study, 'follower-throughput'));
  for (const [panel, kind] of [
    [reads, 'read'],
    [writes, 'write'],
  ] as const) {
    const { value = 0 } = panel?.rows.find(({ label }) => label === 'Crash') ?? {};
    const mean = await studyMean('crash-follower', 'sum(ok) / sum(seconds)', kind);
    assert.ok(Math.abs(value / mean - 1) < 1e-4, `${kind}s: drawn at ${value}, measured ${mean}`);
  }
  assert.ok(bytesOf(study.folder) < 5e6);
});

test('without --data, the five plots lead, and each figure names its dataset', async (t) => {
  const out = temporaryFolder(t);
  const { stdout } = await runCli(['figures', '--only', 'errors,published,baseline,overview', '--out', out]);
  assert.match(
    stdout,
    /^overview +data\/shipped\/study .*\nbaseline +data\/shipped\/study .*\npublished +data\/shipped\/2022 .*\nerrors +data\/shipped\/study /,
  );
  const entries: Entry[] = JSON.parse(readFileSync(join(out, 'captions.json'), 'utf8'));
  assert.deepEqual(
    entries.map(({ source }) => packagePath(source!.name)),
    ['shipped/study', 'shipped/study', 'shipped/2022', 'shipped/study'].map((name) =>
      packagePath('data', name),
    ),
  );
});

test('another call without a dataset says which one it takes', async (t) => {
  const { stderr } = await runCli(['report', '--out', join(temporaryFolder(t), 'report.html')]);
  assert.match(stderr, /^note: the command uses data\/shipped\/study\./);
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  for (const folder of [undefined, 'data/shipped/study']) {
    const opened = await openInCell(folder);
    opened.close();
    assert.equal(opened.folder, packagePath('data/shipped/study'));
  }
  assert.equal(warn.mock.calls.length, 1);
  assert.match(warn.mock.calls[0]![0], /this is data\/shipped\/study/);
});

test('the caption says that the outage is of fewer runs than the bars, and what a limit is a fraction of', async () => {
  assert.match(
    await captionOf(await openCommitted('shipped/study'), 'leader-throughput', 'long'),
    /20 trials.*relative to the node’s fault-free usage.*mean of 3 trials, at 1,000 requests\/s/,
  );
});

test('without options, the command ends with the way to the five plots, and advises no campaign', async (t) => {
  const out = temporaryFolder(t);
  const { stdout, stderr } = await runCli(['figures', '--out', out]);
  assert.doesNotMatch(stderr, /the command uses/);
  const paths = stdout
    .trimEnd()
    .split('\n')
    .at(-1)!
    .match(/\/\S+\w/g)!;
  assert.deepEqual(paths, [join(out, 'overview.pdf'), join(out, 'index.html')]);
  assert.ok(paths.every((path) => statSync(path).size > 0));
  assert.doesNotMatch(stdout, /add .*scenario/);
  assert.match(
    stdout,
    /^The worst fault on the leader (.+\n){3,4}\noverview .*\nbaseline .*\n((leader|follower)-.*\n){4}.*overview\.pdf is ready.*\n((published|latency-distribution|timeline) .*\n){3}Diagnostics: .*errors/,
  );
  const entries: Entry[] = JSON.parse(readFileSync(join(out, 'captions.json'), 'utf8'));
  for (const { name, source } of entries.filter(({ files }) => files.length > 0)) {
    const svg = readFileSync(join(out, `${name}.svg`), 'utf8');
    assert.equal(basename(source?.name ?? ''), name === 'published' ? '2022' : 'study', name);
    assert.ok(0.75 * smallestFontPx(svg) >= 7, `${name} has text below 7 pt`);
  }
  const pictures = readdirSync(out).filter((file) => file.endsWith('.svg'));
  const contents = new Set(pictures.map((file) => readFileSync(join(out, file), 'utf8')));
  assert.equal(contents.size, pictures.length, 'no picture is written twice');
});

test('--only takes the levels of any fault, and suggests their names', async (t) => {
  const out = temporaryFolder(t);
  const draw = (name: string) =>
    runCli(['figures', '--data', 'data/shipped/disks', '--only', name, '--out', out]);
  await draw('disk-delay-follower-levels');
  assert.match(readFileSync(join(out, 'disk-delay-follower-levels.svg'), 'utf8'), />100<.*\(ms\)/s);
  assert.match((await draw('disk-delay-folower-levels')).all, /disk-delay-follower-levels/);
});

test('a stored dataset shows the present label of a fault, and its former label still names it', async (t) => {
  const out = temporaryFolder(t);
  const draw = async (figure: string, ...more: string[]) => {
    const { exitCode, all } = await runCli([
      'figures',
      '--data',
      stalled.folder,
      '--only',
      figure,
      '--out',
      out,
      ...more,
    ]);
    assert.equal(exitCode, 0, all);
    return readFileSync(join(out, `${figure}.svg`), 'utf8');
  };
  const chosen = await draw('leader-throughput', '--faults', 'slow-disk:50');
  assert.match(chosen, /Process stall.*50 ms/s);
  assert.doesNotMatch(chosen, /Slow disk|\b5\sms/);
  const renamed = await draw('slow-disk-leader-levels', '--labels', 'Slow disk=Traced');
  assert.match(renamed, /Traced on the leader/);
  assert.doesNotMatch(renamed, /Process stall/);
});

test('a scenario is found by the former label of its fault', async (t) => {
  const out = join(temporaryFolder(t), 'part');
  const { all } = await runCli([
    'dataset',
    'subset',
    stalled.folder,
    '--scenario',
    'slow-disk-leader',
    '--out',
    out,
  ]);
  assert.ok(existsSync(join(out, 'runs.csv')), all);
  assert.match(readFileSync(join(out, 'runs.csv'), 'utf8'), /disk-slow-leader/);
});

test('only a plot of the p99 warns that it has few requests', async () => {
  const study = await openCommitted('shipped/study');
  const warns = async (options: object) =>
    /fewer than/.test(await captionOf(study, 'leader-latency', 'long', options));
  assert.deepEqual([await warns({}), await warns({ statistic: 'p99' })], [false, true]);
});

test('a plot of levels that `memory-levels` already shows is drawn on request', async (t) => {
  const out = temporaryFolder(t);
  await runCli(['figures', '--only', 'memory-levels,memory-limit-leader-levels', '--out', out]);
  const pictureOf = (name: string) => readFileSync(join(out, `${name}.svg`), 'utf8');
  assert.equal(pictureOf('memory-limit-leader-levels'), pictureOf('memory-levels'));
});

test('without --data, --run finds a run of the study, and draws it into figures/', async (t) => {
  const cwd = temporaryFolder(t);
  const study = await openCommitted('shipped/study');
  const [run] = await study.query<{ run_id: string }>('SELECT min(run_id) AS run_id FROM attempts');
  const { exitCode, all } = await runCli(['figures', '--only', 'every-request', '--run', `${run?.run_id}`], {
    cwd,
  });
  assert.equal(exitCode, 0, all);
  assert.ok(existsSync(join(cwd, 'figures', `every-request-${run?.run_id}.svg`)));
});
