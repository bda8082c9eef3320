import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { datasetInfo } from '../../src/cli/dataset-info.js';
import { packagePath } from '../../src/common/paths.js';
import { readDataPackage } from '../../src/dataset/datapackage.js';
import type { Dataset } from '../../src/dataset/open.js';
import { figures } from '../../src/figures/index.js';
import { captionsOf } from '../../src/figures/parts/figure.js';
import { judgeLimits } from '../../src/format/limits.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { type IngestOptions, ingest } from '../../src/ingest/ingest.js';
import { openDataset, withDataset } from '../../src/open/dataset.js';
import { datasetPage } from '../../src/pages/readme/dataset-page.js';
import { reportSections } from '../../src/pages/report/content.js';
import { SUMMARY_SQL } from '../../src/results/derived/summary.js';
import { runMetrics } from '../../src/results/performance/run-measures.js';
import { judge } from '../../src/workflows/compare/judge.js';
import { commonConditions, ofDataset } from '../../src/workflows/compare/sides.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { queryFigure } from '../helpers/data/open-client.js';
import { assertEachTells, assertTells } from '../helpers/facts.js';
import { cellTextsIn, curvesIn } from '../helpers/figures/drawn-marks.js';
import { specOf } from '../helpers/figures/five-plots.js';
import { runCli } from '../helpers/run-cli.js';

interface Load {
  untilS?: number;
  /** Without it, the load is an open loop. */
  workers?: number;
  perS?: number;
  /** The latency in ms of a request that begins at this second. */
  ms?: (s: number) => number;
  outcome?: (s: number) => string;
}

/** Returns a table of requests that are of no known kind. */
function table({ untilS = 14, workers, perS = 20, ms = () => 50, outcome = () => 'ok' }: Load): string {
  const rows = [`${workers ? 'sent_s' : 'due_s'},latency_ms,outcome,client`];
  for (let client = 0; client < (workers ?? 1); client++)
    for (let atMs = 0; atMs < 1000 * untilS; atMs += workers ? ms(atMs / 1000) : 1000 / perS)
      rows.push([atMs / 1000, ms(atMs / 1000), outcome(atMs / 1000), client].join());
  return `${rows.join('\n')}\n`;
}

const stall = (fromS: number, toS: number) => (s: number) => (s >= fromS && s < toS ? 1000 * (toS - s) : 50);
const slow = (fromS: number, toS: number, ms: number) => (s: number) => (s >= fromS && s < toS ? ms : 50);

function write(folder: string, name: string, text: string): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function open(context: TestContext, loads: Record<string, Load>, options: Partial<IngestOptions> = {}) {
  const folder = temporaryFolder(context);
  const paths = Object.entries(loads).map(([name, load]) => write(folder, `${name}.csv`, table(load)));
  const mapping = options.mapping && write(folder, 'mapping.csv', options.mapping);
  await ingest({ ...options, paths, mapping, out: join(folder, 'mine') });
  const data = await openDataset(join(folder, 'mine'));
  context.onTestFinished(() => data.close());
  return data;
}

/** Returns the caption of each figure that can be drawn, and all their specs as one text. */
async function drawn(data: Dataset) {
  const captions: Record<string, string> = {};
  let specs = '';
  for (const figure of figures) {
    const answer = await queryFigure(figure, data);
    if (!answer) continue;
    captions[figure.name] = captionsOf(figure, answer).long.replace(/\s/g, ' ');
    specs += JSON.stringify(figure.spec(answer));
  }
  return { captions, specs };
}

const cli = (cwd: string, ...args: string[]) => runCli(args, { cwd });

test('one command goes from a file to its answer and its picture', async (context) => {
  const folder = temporaryFolder(context);
  write(folder, 'results.csv', table({ workers: 2, ms: stall(4, 7.5) }));
  const fault = ['--fault', 'VM reboot', '--inject-at', '4', '--lift-at', '8'];
  const { stdout } = await cli(folder, 'figures', '--data', 'results.csv', ...fault);
  assert.match(
    stdout,
    /at 4 s \(as stated\):\n {2}Down for 3\.6 s, until the fault was lifted\.\n {2}Longest time without a response 3\.5 s\./,
  );
  assert.match(
    stdout,
    /Not measured: downtime .*--columns due=NAME\), failover time, lost writes, consistency\./,
  );
  assert.match(stdout, /every-request\.png\nMain figure: figures\/results\/timeline\.png$/);
  assert.ok(existsSync(join(folder, 'figures/results/timeline.png')));
  const svg = readFileSync(join(folder, 'figures/results/every-request.svg'), 'utf8');
  assert.match(svg, /the fault, as stated/);
  assert.doesNotMatch(svg, /reads|writes|unknown/);
  assert.match(
    (await cli(folder, 'figures', '--data', 'data/shipped/example', ...fault)).stderr,
    /--fault describes a file/,
  );
});

test('the sample of the manual is what a file with failed writes gives, and summary leads with the same', async (context) => {
  const folder = temporaryFolder(context);
  const rows = Array.from({ length: 600 }, (_, i) => {
    const isRefused = i % 2 === 0 && i >= 200 && i < 400;
    return `${i / 20},3,${i % 2 === 0 ? 'write' : 'read'},${isRefused ? 'fail,read-only replica' : 'ok,'}\n`;
  });
  const file = write(folder, 'requests.csv', `due_s,latency_ms,kind,outcome,error\n${rows.join('')}`);
  const out = join(folder, 'mine');
  await ingest({ paths: [file], out, fault: 'crash', injectAt: 10 });
  const answers = await withDataset(out, formatRunResults);
  assert.match(answers, /:\n {2}Writes down for 10 s\./);
  assert.ok(readFileSync(packagePath('docs/measurements.md'), 'utf8').includes(answers), answers);
  const summaryAs = async (format: string) =>
    (await cli(folder, 'summary', '--data', out, '--format', format)).stdout;
  assert.match(await summaryAs('table'), /^configuration .*\n.* writes down for 10 s .*\n\nThroughput/m);
  assert.match(await summaryAs('csv'), /^\W?run_id,/);
});

test('requests without keys get no verdict, and pass no limit on lost writes', async (context) => {
  const { folder } = await open(context, { run: { ms: stall(4, 7) } }, { fault: 'crash', injectAt: 4 });
  const check = (...args: string[]) => cli(folder, 'check', '--data', folder, ...args);
  const plain = await check();
  assertTells(plain.stdout, 'run', 'consistency', 'lost writes', 'not measured', 'no keys');
  assert.equal(plain.exitCode, 1);
  assert.equal((await check('--max-downtime', '3s', '--run', 'run')).exitCode, 0);
  const strict = await check('--max-downtime', '1s', '--max-lost', '0');
  assert.match(strict.stdout, /downtime 2\.0 s, expected at most 1 s\n.*inconclusive, because .*no keys/);
  assert.equal(strict.exitCode, 1);
});

test('a log that stops is an outage that did not end, and a light load is none', async (context) => {
  const data = await open(
    context,
    { stops: { untilS: 5.5 }, ends: { untilS: 4.2 }, light: { untilS: 20, perS: 0.25 } },
    {
      mapping:
        'folder,scenario,fault,inject_at_s,duration_s\nstops.csv,a,crash,4,20\nends.csv,b,crash,4,\nlight.csv,c,crash,4,20',
    },
  );
  assert.deepEqual(await data.query('SELECT run_id, downtime_s, recovered FROM impact ORDER BY run_id'), [
    { run_id: 'ends', downtime_s: 0, recovered: false },
    { run_id: 'light', downtime_s: 0, recovered: true },
    { run_id: 'stops', downtime_s: 14.5, recovered: false },
  ]);
  assert.match(
    await formatRunResults(data),
    /Not recovered: down for ≥ 14 s\.\n.*\n *Downtime ≥ 14 s, longest time without a response ≥ 14 s/,
  );
  assertTells(
    (await drawn(data)).captions['every-request'],
    'Crash',
    'as stated',
    'not recovered: down for ≥ 14 s',
    'one run',
  );
  assertEachTells(
    (await judgeLimits(data, { maxDowntimeS: 60 })).problems,
    ['ends', 'inconclusive', 'before service recovered'],
    ['stops', 'still worse'],
  );
});

const cellsOf = async (data: Parameters<typeof specOf>[0], name: string) =>
  cellTextsIn(await specOf(data, name)).join();

async function highestRate(data: Parameters<typeof specOf>[0]) {
  const [curve] = curvesIn(await specOf(data, 'baseline'));
  return Math.round(Math.max(...curve!.points.map(({ x }) => x)));
}

test('a study of closed loops gets the five plots, and no word that its files do not tell', async (context) => {
  const data = await open(
    context,
    {
      // these are too short to cover the time of the faults
      few: { workers: 2, untilS: 4 },
      many: { workers: 8, untilS: 4, ms: () => 100 },
      leader1: { workers: 2, ms: slow(5, 9, 200) },
      leader2: { workers: 2, ms: slow(6, 10, 200), untilS: 14 },
      follower: { workers: 2, ms: slow(5, 10, 100) },
      crash: { workers: 2, ms: stall(5.5, 8.5), outcome: (s) => (s === 5.5 ? 'timeout' : 'ok') },
    },
    {
      mapping: `folder,scenario,fault,target_role,inject_at_s,lift_at_s
few.csv,baseline,none,,,
many.csv,baseline,none,,,
leader1.csv,backup,Backup job,leader,5.1,9.1
leader2.csv,backup,Backup job,leader,6.1,10.1
follower.csv,backup-follower,Backup job,follower,5.05,10.05
crash.csv,crash,crash,leader,5,`,
    },
  );
  const { captions, specs } = await drawn(data);
  assertTells(captions['baseline'], '2 to 8 workers');
  assert.equal(await highestRate(data), 80);
  assert.match(await cellsOf(data, 'leader-throughput'), /Backup job: 26%/);
  // the mean also has the quick requests that were under way at the fault
  assert.match(await cellsOf(data, 'leader-latency'), /Backup job: 3\.9×/);
  assert.match(await cellsOf(data, 'follower-throughput'), /Backup job: 5[01]%/);
  assert.match(await cellsOf(data, 'follower-latency'), /Backup job: (1\.9[5-9]|2\.0)×/);
  assertTells(captions['every-request']!, 'Crash of the leader', 'as stated', 'down for 3.1 s', 'one run');
  assertTells(captions['outage-anatomy'], 'Crash of the leader', 'down for 3.1 s', 'one run');
  assert.deepEqual(
    await data.query(`SELECT DISTINCT trials FROM estimates WHERE role = 'leader' AND fault <> 'crash'`),
    [{ trials: 2 }],
  );
  assert.deepEqual(
    await data.query(
      `SELECT downtime_s, failover_s, failed, in_doubt, lost_writes, verified_writes FROM impact WHERE run_id = 'crash'`,
    ),
    [
      {
        downtime_s: null,
        failover_s: null,
        failed: 2,
        in_doubt: null,
        lost_writes: null,
        verified_writes: null,
      },
    ],
  );
  assert.deepEqual(await data.query(`SELECT DISTINCT op FROM (${SUMMARY_SQL})`), [{ op: 'request' }]);

  const page = await datasetPage(data);
  assert.match(
    page,
    /\| Crash, as stated \| leader \| 1 \| down for 3\.1 s \| not measured \| 3\.1 \| not measured \| not measured \|/,
  );
  assert.match(page, /\| Backup job \| leader \| requests \| 2 \| 26%/);
  const runs = (await reportSections(data)).find(({ id }) => id === 'runs')!.table!;
  const cell = (name: string) => runs.rows.find(([run]) => run === 'crash')![runs.names.indexOf(name)];
  assert.deepEqual(['fault took effect', 'consistency', 'acknowledged writes'].map(cell), [
    'as stated',
    'not measured',
    undefined,
  ]);
  const { title, description, keywords } = await readDataPackage(data.folder);
  const texts = [
    ...Object.values(captions),
    specs,
    title,
    description,
    keywords,
    await datasetInfo(data.folder),
  ];
  assert.doesNotMatch(texts.join('\n'), /dqlite|no leader|\b(reads|writes)\b|NaN|undefined|null workers/i);
  assert.doesNotMatch(page, /dqlite|valid|no leader/);
});

test('open loops make a curve of their rates, and a fault is compared with its own rate', async (context) => {
  const data = await open(
    context,
    { low: { perS: 10 }, high: { perS: 40 }, backup: { perS: 40, ms: slow(4, 6, 1500) } },
    {
      mapping:
        'folder,scenario,fault,target_role,inject_at_s,lift_at_s\nlow.csv,low,none,,,\nhigh.csv,high,none,,,\nbackup.csv,backup,Backup,leader,4,8',
    },
  );
  const { captions } = await drawn(data);
  assert.equal(await highestRate(data), 40);
  assert.match(await cellsOf(data, 'leader-throughput'), /Backup: 100%/);
  assert.match(captions['leader-throughput']!, /took more than 1\ss/);
});

test('two datasets of closed loops are compared by their longest gaps', async (context) => {
  const side = async (name: string, gapS: number) => {
    const trials = [0, 1, 2].map((i) => [`t${i}`, { workers: 1, ms: stall(4, 4 + gapS + i / 20) }]);
    const options = { scenario: 'reboot', fault: 'reboot', injectAt: 3.9 };
    return ofDataset(name, await runMetrics(await open(context, Object.fromEntries(trials), options)));
  };
  const conditions = commonConditions(await side('before', 2), await side('after', 6));
  const points = conditions.flatMap((condition) => condition.points);
  const outage = judge(points, 0.1).find(({ question }) => question === 'outage');
  assert.deepEqual(
    outage?.ratios.map(
      ({ measure, verdict, value }) =>
        `${measure} ${verdict} ${measure === 'longest_gap_s' ? value.toFixed(1) : Math.round(value)}`,
    ),
    ['disruption_s worse 3', 'longest_gap_s worse 3.0'],
  );
});
