import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, test } from 'vitest';
import { withFault, withoutFault } from '../../collect/study/configurations.js';
import { afterFile } from '../../test/helpers/after-file.js';
import { madeUpClient } from '../../test/helpers/data/made-up-client.js';
import { temporaryFolder, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { writeStudyTrial } from '../../test/helpers/data/made-up-study.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { openDuck, runSql } from '../dataset/duck.js';
import { ingest } from '../ingest/ingest.js';

const folder = temporaryFolder(afterFile);

/** Writes three trials of each scenario, in which a write takes `writeMs` and a read 1 ms. */
async function write(name: string, writeMs: number): Promise<void> {
  for (const trial of [1, 2, 3]) {
    const captures = join(folder, 'captures', name);
    const load = { writeMs, durationS: 10 };
    writeCapture(
      join(captures, `baseline-t${trial}`),
      madeUpClient({ ...load, run: { trial, block: trial } }),
    );
    const pause = { scenario: 'pause-leader', fault: 'pause', target_role: 'leader' } as const;
    writeCapture(
      join(captures, `pause-leader-t${trial}`),
      madeUpClient({ ...load, outage: { fromS: 2, toS: 6 }, run: { ...pause, trial, block: trial } }),
    );
  }
  await ingest({ paths: [join(folder, 'captures', name)], out: join(folder, name) });
}

beforeAll(async () => {
  await write('before', 5);
  await write('after', 8);
});

const compare = (...args: string[]) => runCli(['compare', ...args], { cwd: folder });

test('two datasets are compared, and drawn together', async () => {
  const { exitCode, stdout } = await compare('before', 'after');
  assert.equal(exitCode, 0);
  assert.match(stdout, /^No fault +writes +100% .* 1\.60× \(1\.60 to 1\.60\) +worse: mean, p50, p90/m);
  assert.match(stdout, /not measured side by side/);
  assert.ok(readdirSync(join(folder, 'figures/compare/before-after')).includes('outage-anatomy.svg'));
});

test('each ratio is a row, with the values of both', async (t) => {
  assert.equal((await compare('before', 'after')).exitCode, 0);
  const duck = await openDuck();
  t.onTestFinished(() => duck.close());
  const path = join(folder, 'figures/compare/before-after/comparison.csv');
  const rows = await runSql<Record<string, unknown>>(
    duck,
    `select round(ratio, 9) ratio, round(a, 9) a, round(b, 9) b, method, verdict from '${path}' where fault = 'No fault' and kind = 'write' and measure = 'median_ms'`,
  );
  assert.deepEqual(rows, [{ ratio: 1.6, a: 5, b: 8, method: 'unpaired means', verdict: 'worse' }]);
});

test('--fail-if-worse sets the exit status', async () => {
  assert.equal((await compare('before', 'after', '--fail-if-worse')).exitCode, 1);
  assert.equal((await compare('after', 'before', '--fail-if-worse')).exitCode, 0);
});

test('an argument that cannot be compared is named, with what would do', async () => {
  assert.match((await compare('before', 'trixie')).stderr, /before is a dataset, but trixie is not/);
  assert.match((await compare('before', 'before')).stderr, /received before twice/);
  assert.match((await compare('trixy', 'sid')).stderr, /unknown .*: trixy \(did you mean trixie\?\)/);
  assert.match((await compare('trixie', 'sid', '--data', 'before')).stderr, /unknown release.*: trixie/);
});

const writeTable = (name: string, rows: string) =>
  writeFileSync(join(folder, name), `fault,role,ops_per_sec\n${rows.replaceAll(' ', '\n')}\n`);

test('two tables are compared, and what only one has is listed', async () => {
  writeTable('a.csv', 'none,,100 none,,101 none,,99 backup,leader,50');
  writeTable('b.csv', 'none,,50 none,,51 none,,49 vacuum,leader,50');
  const { exitCode, stdout } = await compare('a.csv', 'b.csv', '--fail-if-worse');
  assert.equal(exitCode, 1);
  assert.match(stdout, /No fault +requests +50% .* worse/);
  assert.match(stdout, /Of A's 2 configurations.*: 1 missing in B, 0 not fully testable\.$/);
  assert.match(stdout, /Only in a,.*\n +backup.*\n\nOnly in b,.*\n +vacuum/i);
});

test.for([
  ['none,,1', /fewer than 2 trials. Run more:\n +No fault/],
  ['vacuum,leader,1 vacuum,leader,2', /cannot be compared/],
] as const)('--fail-if-worse does not pass without a test: %s', async ([rows, reason]) => {
  writeTable('a.csv', 'none,,100 none,,101');
  writeTable('b.csv', rows);
  const { exitCode, stderr } = await compare('a.csv', 'b.csv', '--fail-if-worse');
  assert.notEqual(exitCode, 0);
  assert.match(stderr, reason);
});

/** In this study, a delay on the leader halves the throughput. */
async function writeStudy(name: string, cpuModel: string, healthyMs: number): Promise<void> {
  const settings = [
    { setting: withoutFault(9), latencyMs: () => healthyMs },
    {
      setting: withFault({ kind: 'network-delay', role: 'leader' }),
      severity: 10,
      latencyMs: () => 2 * healthyMs,
    },
  ];
  const raw = join(folder, `${name}-raw`);
  for (const trial of [1, 2, 3]) await writeStudyTrial(raw, settings, { trial, host_cpu_model: cpuModel });
  await ingest({ paths: [join(raw, 'captures')], out: join(folder, name) });
}

test('studies from two machines get a short report, unless all rows are wanted', async () => {
  await writeStudy('ours', 'Fast CPU', 5);
  await writeStudy('theirs', 'Slow CPU', 10);
  const short = await compare('ours', 'theirs', '--out', 'replication');
  assert.match(short.stdout, /^A: ours.*3 trials\n.*Fast CPU.*\nB: theirs.*3 trials\n.*Slow CPU/);
  assert.match(short.stdout, /^Of A's 2 large effects on throughput: 2 recur,.*^The findings replicate/ms);
  assert.match(short.stdout, /Absolute throughput.*: reads 50%/);
  assert.match(short.stdout, /Main figure: replication.overview\.png\nOf A's 4 .* 0 missing in B, 0 not .*$/);
  assert.doesNotMatch(short.stdout, /Is B slower/);
  assert.ok(readdirSync(join(folder, 'replication')).includes('comparison.csv'));

  const full = await compare('ours', 'theirs', '--all-rows');
  assert.match(full.stdout, /Is B slower/);
  assert.doesNotMatch(`${short.stdout}\n${full.stdout}`, /^.{101}/m);
  const checked = await compare('ours', 'theirs', '--fail-if-worse');
  assert.deepEqual([checked.exitCode, checked.stdout], [1, full.stdout]);
});

test('two studies from one machine get the short report too, in which absolute speed counts', async () => {
  await writeStudy('monday', 'Fast CPU', 5);
  await writeStudy('friday', 'Fast CPU', 10);
  const { stdout } = await compare('monday', 'friday');
  assert.match(stdout, /^Of A's 2 large effects on throughput: 2 recur,.*^Absolute speed: 4 worse/ms);
  assert.doesNotMatch(stdout, /replicate|Is B slower/);
});

test('a running total that rises across missing rows may hide an outage', async () => {
  const totals = (hole: number) =>
    [1, 2, 3].flatMap((trial) =>
      Array.from({ length: 40 }, (_, t) =>
        t > 10 && t < 10 + hole ? '' : `${trial},${t},${(100 + trial) * t}\n`,
      ),
    );
  writeFileSync(join(folder, 'whole.csv'), `trial,t,cumulative_ops\n${totals(0).join('')}`);
  writeFileSync(join(folder, 'holed.csv'), `trial,t,cumulative_ops\n${totals(20).join('')}`);
  const { stdout } = await compare('whole.csv', 'holed.csv', '--fault', 'backup', '--inject-at', '5');
  assert.match(stdout, /requests +100% .*rows missing in B +inconclusive.*1 not fully testable/s);
});

test('a run that does not count is named', async () => {
  const summary = (tps: number) =>
    `transaction type: a.sql\nlatency average = 2 ms\ntps = ${tps} (excluding connections establishing)\n`;
  const files = { 'old/a': 100, 'old/b': 101, 'new/a': 100, 'new/b': 102, 'new/copy': 102 };
  for (const side of ['old', 'new']) mkdirSync(join(folder, side));
  for (const [name, tps] of Object.entries(files)) writeFileSync(join(folder, name), summary(tps));
  const { stdout } = await compare('old', 'new', '--fault', 'none', '--keep-copies');
  assert.match(stdout, /Runs of new that do not count:\n.*a copy of another run\): copy/);
});
