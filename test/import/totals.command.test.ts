import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { withDataset } from '../../src/open/dataset.js';
import { writeFiles } from '../helpers/data/logs.js';
import { runCli } from '../helpers/run-cli.js';

const TABLE = `fault,role,threads,seed,ops_per_sec,avg_us
baseline,,8,1,700,1000
baseline,,8,1,700,1000
baseline,,8,1,1000,4000
baseline,,8,2,100,1000
baseline,,8,2,100,1000
freeze,leader,8,1,200,9000
`;

const BARS = [
  'Freeze, leader, seed=1|No fault, seed=1|1|200|9',
  'No fault, seed=1||3|800|2',
  'No fault, seed=2||2|100|1',
];

async function barsOf(folder: string): Promise<string[]> {
  const sql =
    'SELECT setting, baseline, count(*), avg(throughput_per_s), avg(mean_ms) FROM performance GROUP BY ALL ORDER BY ALL';
  const rows = await withDataset(folder, (data) => data.query(sql));
  return rows.map((row) => Object.values(row).join('|'));
}

async function run(cwd: string, line: string, expectedCode = 0): Promise<string> {
  const { exitCode, all } = await runCli(line.split(' '), { cwd });
  assert.equal(exitCode, expectedCode, all);
  return all;
}

test('totals keep their bars through subset, merge, upgrade and a package', async (context) => {
  const cwd = writeFiles(context, { 'totals.csv': TABLE });
  await run(cwd, 'ingest totals.csv --out all');
  await run(cwd, 'dataset subset all --scenario baseline --out healthy');
  await run(cwd, 'dataset subset all --scenario freeze-leader --out faulty');
  await run(cwd, 'dataset merge healthy faulty --out merged');
  await run(cwd, 'dataset upgrade merged');
  await run(cwd, 'dataset pack merged sent.tar');
  await run(cwd, 'dataset unpack sent.tar --out theirs');
  await run(cwd, 'dataset verify theirs');
  await run(cwd, 'ingest theirs/performance.csv --out again');
  for (const name of ['all', 'theirs', 'again']) assert.deepEqual(await barsOf(join(cwd, name)), BARS, name);
  assert.match(
    await run(cwd, 'check --data all --max-disruption 5s', 1),
    /inconclusive, because only its totals/,
  );
  assert.match(await run(cwd, 'check --data all', 1), /nothing could be checked: totals/);
});

test('figures and summary take a table of totals', async (context) => {
  const cwd = writeFiles(context, { 'totals.csv': TABLE });
  assert.match(await run(cwd, 'figures --data totals.csv --out drawn'), /Not measured.*outage/);
  assert.ok(existsSync(join(cwd, 'drawn/leader-throughput.png')));
  assert.match(
    await run(cwd, 'summary --data totals.csv --format csv'),
    /^line-7,pause-leader,request,,,,,,200,9,,,,,$/m,
  );
});

test('a copy of a summary is no second trial', async (context) => {
  const summary = (tps: number) =>
    `transaction type: a.sql\nlatency average = 2 ms\ntps = ${tps} (excluding connections establishing)\n`;
  const cwd = writeFiles(context, { 'logs/a': summary(10), 'logs/copy': summary(10), 'logs/b': summary(40) });
  await run(cwd, 'ingest logs --fault none --keep-copies --out data');
  assert.match(await run(cwd, 'summary --data data'), /Left out, 1 run \(a copy of another run\): copy/);
  assert.deepEqual(await barsOf(join(cwd, 'data')), ['No fault||2|25|2']);
});

test.for<[string, string, string[]]>([
  ['tps,retries\n10,0\n20,3\n', 'parameters=none', ['No fault||2|15|']],
  [
    'tps,retries\n10,0\n20,3\n',
    'parameters=retries',
    ['No fault, retries=0||1|10|', 'No fault, retries=3||1|20|'],
  ],
  [
    'failed_nodes,speed\n0,20\n1,10\n',
    'throughput=speed,severity=failed_nodes',
    ['No fault||1|20|', 'failed_nodes, 1|No fault|1|10|'],
  ],
  ['tps,avg\n10,2000\n', 'mean=avg:us', ['No fault||1|10|2']],
])(
  '%j is refused with advice, and is also read with --columns %s',
  async ([table, columns, bars], context) => {
    const cwd = writeFiles(context, { 'a.csv': table });
    const refusal = await run(cwd, 'ingest a.csv --out data', 1);
    assert.match(refusal, /Say what they mean in a query/);
    assert.match(refusal, /^npm run ingest -- a.csv --out data --query "select .* from data"$/m);
    await run(cwd, `ingest a.csv --columns ${columns} --out data`);
    assert.deepEqual(await barsOf(join(cwd, 'data')), bars);
  },
);

test('plots say which runs failed', async (context) => {
  const rows = [
    'none,1,9',
    'none,8,40',
    'none,64,',
    'leader_crash,8,',
    'leader_swap,8,20',
    'leader_swap,8,OOM',
  ];
  const cwd = writeFiles(context, { 'a.csv': `fault,threads,tps\n${rows.join('\n')}\n` });
  await run(cwd, 'figures --data a.csv --only baseline,leader-throughput --out drawn');
  const drawn = (name: string) => readFileSync(join(cwd, 'drawn', name), 'utf8');
  assert.match(
    drawn('leader-throughput.svg'),
    /1\srun failed.*1\sof\s2\sruns failed|1\sof\s2\sruns failed.*1\srun failed/s,
  );
  assert.match(drawn('captions.json'), /64\sworkers, requests: 1\srun failed.*leaves out 1 failed run/s);
});
