import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, test } from 'vitest';
import { withDataset } from '../../src/open/dataset.js';
import { madeUpClient } from '../helpers/data/made-up-client.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { type MadeUpSetting, writeStudyTrial } from '../helpers/data/made-up-study.js';
import { runCli } from '../helpers/run-cli.js';

// One experiment in every form that a dataset takes, through every command. A CPU limit on a follower halves 800 writes/s.

import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { withFault, withoutFault } from '../../collect/study/configurations.js';
import { plot } from '../../src/notebook/plot/plot.js';
import { packedPage } from '../../src/pages/readme/packed-page.js';
import type { PerformanceRow } from '../../src/results/performance/table.js';
import { pack } from '../../src/sharing/pack.js';
import { afterFile } from '../helpers/after-file.js';
import { writeCapture } from '../helpers/data/made-up-runs.js';

const cwd = temporaryFolder(afterFile);
const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
const readCsv = (file: string) => parse<Record<string, string>>(read(file), { columns: true, bom: true });
const near = (value: unknown) => Number(Number(value).toPrecision(2));

async function run(command: string): Promise<string> {
  const { exitCode, stdout, all } = await runCli(command.split(' '), { cwd });
  assert.equal(exitCode, 0, all);
  return stdout;
}

const WORKERS = 8;
const LIMIT = { fault: 'cpu-limit', target_role: 'follower', severity: 0.1, severity_unit: 'cpus' } as const;
/** The machine has another speed in each block, so a ratio over other blocks than the baseline's is far off. */
const BASELINE_RATES = [400, 400, 1600];
const RUNS = BASELINE_RATES.flatMap((rate, i) => [
  { block: i + 1, hasFault: false, rate },
  { block: i + 1, hasFault: true, rate: rate / 2 },
]);
const latencyAt = (rate: number) => (1000 * WORKERS) / rate;

async function totals(name: string, runs: typeof RUNS): Promise<void> {
  const rows = runs.map(({ block, hasFault, rate }) =>
    [hasFault ? 'cpu-limit,follower,0.1' : 'none,,', block, WORKERS, 'write', rate, latencyAt(rate)].join(),
  );
  writeFileSync(
    join(cwd, `${name}.csv`),
    `fault,target_role,severity,block,workers,kind,ops_per_sec,mean_ms\n${rows.join('\n')}\n`,
  );
  await run(`ingest ${name}.csv --out ${name}`);
}

async function series(name: string): Promise<void> {
  const rows = RUNS.flatMap(({ block, hasFault, rate }) =>
    Array.from({ length: 20 }, (_, second) => {
      const fault = hasFault ? 'cpu-limit,follower,0.1' : 'none,,';
      return [fault, block, WORKERS, 'write', second, rate + (second % 2 ? 10 : -10), latencyAt(rate)].join();
    }),
  );
  writeFileSync(
    join(cwd, `${name}.csv`),
    `fault,target_role,severity,block,workers,kind,time_s,ops_per_sec,mean_ms\n${rows.join('\n')}\n`,
  );
  await run(`ingest ${name}.csv --out ${name}`);
}

async function slices(
  name: string,
  {
    host = 'desktop',
    speed = 1,
    severity = 0.1,
    firstTrial = 1,
    failure = undefined as MadeUpSetting['failure'],
  } = {},
): Promise<void> {
  const limit = { ...withFault({ kind: 'cpu-limit', role: 'follower', share: 0.25 }), workers: WORKERS };
  const fatal = { ...withFault({ kind: 'memory-limit', role: 'follower', share: 0.5 }), workers: WORKERS };
  for (const [i, rate] of BASELINE_RATES.entries()) {
    const ms = latencyAt(speed * rate);
    const settings = [
      { setting: withoutFault(WORKERS), latencyMs: () => ms },
      { setting: limit, severity, latencyMs: () => 2 * ms },
      ...(failure ? [{ setting: fatal, severity: 20, latencyMs: () => ms, failure }] : []),
    ];
    await writeStudyTrial(join(cwd, `${name}-in`), settings, { trial: firstTrial + i, host });
  }
  await run(`ingest ${name}-in/captures --out ${name}`);
}

async function wholeRuns(name: string): Promise<void> {
  for (const [i, { block, hasFault, rate }] of RUNS.entries()) {
    const fault = hasFault && { ...LIMIT, scenario: 'slow', inject_at_s: 0, fault_confirmed: true };
    const load = { durationS: 10, arrivals: 'closed', perS: 2 * rate, writeMs: latencyAt(rate) } as const;
    writeCapture(
      join(cwd, `${name}-in/run${i}`),
      madeUpClient({ ...load, run: { trial: block, block, ...fault } }),
    );
  }
  await run(`ingest ${name}-in --out ${name}`);
}

async function logs(name: string): Promise<void> {
  mkdirSync(join(cwd, `${name}-in`));
  const mapping = RUNS.map(({ hasFault, rate }, i) => {
    const rows = Array.from(
      { length: 10 * rate },
      (_, n) => `${1.8e9 + 60 * i + n / rate},${latencyAt(rate)},write`,
    );
    writeFileSync(join(cwd, `${name}-in/${i}.csv`), `sent_s,latency_ms,kind\n${rows.join('\n')}\n`);
    return `${i}.csv,${WORKERS},${hasFault ? 'slow,cpu-limit,follower,0.1,cpus' : 'baseline,none,,,'}`;
  });
  writeFileSync(
    join(cwd, 'mapping.csv'),
    `folder,workers,scenario,fault,target_role,severity,severity_unit\n${mapping.join('\n')}\n`,
  );
  await run(`ingest ${name}-in --mapping mapping.csv --out ${name}`);
}

beforeAll(async () => {
  await wholeRuns('whole-runs');
  await slices('slices');
  await slices('failed-runs', { failure: { kind: 'killed_for_memory', reason: 'raft3 was killed' } });
  await logs('logs');
  await totals('totals', RUNS);
  await series('series');
  await totals('missing-trial', RUNS.slice(0, -1));
  await slices('laptop', { host: 'laptop', speed: 0.5, severity: 0.05, firstTrial: 4 });
  await run('dataset merge slices laptop --campaign all --out two-machines');
  await run('dataset subset whole-runs --operations-of-trials 1 --out subset');
  await totals(
    'fragile',
    RUNS.map((trial) => (trial.hasFault ? { ...trial, rate: trial.rate / 2 } : trial)),
  );
});

describe.for([
  'whole-runs',
  'slices',
  'logs',
  'totals',
  'series',
  'two-machines',
  'subset',
  'missing-trial',
  'failed-runs',
])('%s', (form) => {
  const baselines = form === 'two-machines' ? [800, 400] : [800];
  const halves = baselines.map(() => 0.5);

  test('summary', async () => {
    const [throughput = ''] = (await run(`summary --data ${form}`)).split('Latency in ms');
    const rows = [...throughput.matchAll(/ writes +\d +(\S+) ± \S+ +(\S+)/g)];
    assert.deepEqual(
      rows.map(([, rate, percent]) => near(percent === '–' ? rate : Number.parseFloat(percent ?? '') / 100)),
      [...baselines, ...halves],
    );
  });

  test('figures', async () => {
    await run(`figures --data ${form} --only follower-throughput --kind write`);
    const ratios = readCsv(`figures/${form}/follower-throughput.csv`).filter(({ baseline }) => baseline);
    assert.deepEqual(
      ratios.map(({ without }) => near(without)),
      form === 'missing-trial' ? [400] : baselines, // the divisor leaves out the block without the fault
    );
    assert.deepEqual(
      ratios.map(({ value }) => near(value)),
      halves,
    );
    assert.match(read(`figures/${form}/follower-throughput.svg`), />(50|49\.99)%/);
  });

  test('plot', async () => {
    const rows = await withDataset(join(cwd, form), (data) =>
      data.query<PerformanceRow>(`from performance where kind = 'write'`),
    );
    const drawing = plot(rows, {
      mark: 'bar',
      x: 'throughput_per_s',
      y: 'fault',
      baseline: 'none',
      labels: true,
    });
    if (form === 'two-machines') await assert.rejects(drawing, /mix rows that differ in .*setting/);
    else assert.match((await drawing).svg, /mark-text role-mark.*>50\s?%/s);
  });

  test('compare', async () => {
    await run(`compare ${form} fragile`);
    const rows = readCsv(`figures/compare/${form}-fragile/comparison.csv`);
    const healthy = rows.filter(
      ({ measure, fault }) => measure === 'served' && fault?.startsWith('No fault'),
    );
    assert.deepEqual(
      healthy.map(({ ratio }) => near(800 / Number(ratio))),
      baselines,
    );
    const costs = rows.filter(({ measure }) => measure === 'relative_served');
    assert.deepEqual(
      costs.map(({ ratio }) => near(ratio)),
      halves,
    );
  });

  test('report', async () => {
    await run(`report --data ${form} --out ${form}.html`);
    const [, packed = ''] = /id="block\/sections">([^<]*)/.exec(read(`${form}.html`)) ?? [];
    const page = gunzipSync(Buffer.from(packed, 'base64')).toString();
    assert.deepEqual(
      [...page.matchAll(/"follower","writes",\d,"([\d.]+)%/g)].map(([, percent]) =>
        near(Number(percent) / 100),
      ),
      halves,
    );
  });

  test('pack, then unpack', async () => {
    await pack(join(cwd, form), join(cwd, `${form}.tar`), packedPage); // the test above has its page
    await run(`dataset unpack ${form}.tar --out ${form}-sent`);
    const rows = readCsv(`${form}-sent/performance_summary.csv`).filter(
      ({ kind, metric }) => kind === 'write' && metric === 'throughput_per_s',
    );
    assert.deepEqual(
      rows.flatMap(({ ratio }) => (ratio ? near(ratio) : [])),
      halves,
    );
    assert.deepEqual(
      rows.flatMap(({ ratio, mean }) => (ratio ? [] : near(mean))),
      baselines,
    );
  });
});

test('a configuration whose runs all failed has its row in every output', async () => {
  await run('dataset merge failed-runs laptop --out failed-merged');
  for (const name of ['failed-runs', 'failed-merged']) {
    await run(`figures --data ${name} --out ${name}-figures`);
    assert.match(read(`${name}-figures/follower-latency.svg`), /3\sruns failed/);
    assert.match(await run(`summary --data ${name} --format latex`), /writes & 0 & 3 runs failed/);
  }
  await run('dataset page failed-runs');
  assert.match(read('failed-runs/README.md'), /Memory limit, 1\/2 .*3 runs failed/);
});

test('compare fails a build that crashes under a fault, and draws that', async () => {
  writeFileSync(
    join(cwd, 'crashing.csv'),
    read('totals.csv').replace(/^(cpu-limit.*write),.*/gm, '$1,crashed,'),
  );
  const { exitCode, stdout } = await runCli('compare slices crashing.csv --fail-if-worse'.split(' '), {
    cwd,
  });
  assert.equal(exitCode, 1);
  assert.match(stdout, /follower +writes +0 of 3 +3 of 3 +worse/);
  assert.match(read('figures/compare/slices-crashing/follower-throughput.svg'), /3\sruns failed/);
  assert.match(
    read('figures/compare/slices-crashing/comparison.csv'),
    /"CPU limit, follower, 25 % = 0.1 CPU",write,failed_runs,,,,worse,0,3/,
  );
});

test('compare backs up a comparison.csv that it did not write', async () => {
  mkdirSync(join(cwd, 'figures/compare/fragile-totals'), { recursive: true });
  writeFileSync(join(cwd, 'figures/compare/fragile-totals/comparison.csv'), 'mine');
  await run('compare fragile totals');
  assert.equal(read('figures/compare/fragile-totals/comparison.csv.bak'), 'mine');
});

const limitsIn = (name: string, columns: string) =>
  withDataset(join(cwd, name), (data) =>
    data.query(
      `select ${columns} from performance_summary where fault <> 'none' and kind = 'write' and metric = 'mean_ms' order by all`,
    ),
  );

test('merged datasets have the names that the user chooses', async () => {
  await run('dataset merge totals fragile --names ours,theirs --out named');
  assert.deepEqual(await limitsIn('named', 'source, ratio'), [
    { source: 'ours', ratio: 2 },
    { source: 'theirs', ratio: 4 },
  ]);
  const { stderr } = await runCli('dataset merge totals fragile --names a,a --out x'.split(' '), { cwd });
  assert.match(stderr, /--names needs 2 different names/);
});

test('on one machine, a limit of 25% of normal use is one configuration, whatever amount that was', async () => {
  await slices('again', { severity: 0.09, firstTrial: 4 });
  await run('dataset merge slices again --out repeated');
  assert.deepEqual(await limitsIn('repeated', 'setting, trials'), [
    { setting: 'CPU limit, follower, 25 %', trials: 6 },
  ]);
});

test('a p99 that falls on failed requests in one trial has no mean, in the table or in a plot', async () => {
  writeFileSync(
    join(cwd, 'tail.csv'),
    'fault,role,throughput_per_s,failed_per_s,p99_ms\nnone,,100,0,10\nbackup,leader,100,0,17\nbackup,leader,50,50,\n',
  );
  await run('ingest tail.csv --out tail');
  await withDataset(join(cwd, 'tail'), async (data) => {
    assert.deepEqual(
      await data.query(
        `select mean, ratio from performance_summary where fault <> 'none' and metric = 'p99_ms'`,
      ),
      [{ mean: null, ratio: null }],
    );
    const draw = async (sql: string) =>
      (
        await plot(await data.query<PerformanceRow>(sql), {
          mark: 'bar',
          x: 'p99_ms',
          y: 'fault',
          baseline: 'none',
          labels: true,
        })
      ).svg;
    assert.doesNotMatch(await draw('from performance'), />1\.70×/);
    assert.match(await draw('select fault, p99_ms from performance'), /Left out of the mean: 1 of 3 rows/);
  });
});
