import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { discoverRuns, type IngestOptions } from '../ingest.js';
import { UnclearFile } from '../unclear-file.js';
import type { Intervals } from './run.js';

type Files = string | Record<string, string>;

async function read(context: TestContext, files: Files, options: Partial<IngestOptions> = {}) {
  const path =
    typeof files === 'string'
      ? join(writeFiles(context, { 'a.csv': files }), 'a.csv')
      : writeFiles(context, files);
  const { runs, notes } = await discoverRuns({ paths: [path], ...options }, temporaryFolder(context));
  const all = runs.flatMap(({ series }) => series?.kinds ?? []);
  const column = (name: Exclude<keyof Intervals, 'kind'>) =>
    all.map((intervals) => Array.from(intervals[name] ?? [], (value) => Number(value.toPrecision(5))));
  return {
    runs,
    column,
    rates: column('throughput_per_s'),
    kinds: all.map(({ kind }) => kind),
    names: runs.map(({ row }) => row.run_id),
    notes: notes.map(({ note }) => note).join('\n'),
  };
}

/** Reads a file that is refused without a query. */
async function readWithQuery(context: TestContext, files: Files, columns: string) {
  await assert.rejects(read(context, files), UnclearFile);
  return read(context, files, { query: `select ${columns} from data` });
}

const RATES = [100, 120, 0, 0, 80, 110];
const DOUBLED = RATES.map((rate) => 2 * rate);
const UNIX = 1_760_000_000;
const rows = (line: (i: number, rate: number) => string, length = RATES.length): string =>
  Array.from({ length }, (_, i) => `${line(i, RATES[i % RATES.length] ?? 0)}\n`).join('');

test.for(
  Object.entries({
    'seconds from 0': `time,tps\n${rows((i, rate) => `${i},${rate}`)}`,
    'the ends of seconds': `second,ops\n${rows((i, rate) => `${i + 1},${rate}`)}`,
    microseconds: `elapsed_us,commits\n${rows((i, rate) => `${i * 1e6},${rate}`)}`,
    'units in the cells': `elapsed,Requests/s\n${rows((i, rate) => `${i + 1}s,${rate}`)}`,
    'Unix time under any name': `when,throughput\n${rows((i, rate) => `${UNIX + i}000000000,${rate}`)}`,
    dates: `date,qps\n${rows((i, rate) => `2027-01-15 09:00:0${i}+01:00,${rate}`)}`,
    'times of day across midnight': `time,qps\n${rows((i, rate) => `${i < 2 ? `23:59:5${8 + i}` : `00:00:0${i - 2}`},${rate}`)}`,
    'ISO dates across noon': `time,qps\n${rows((i, rate) => `2027-01-15 ${i < 3 ? `12:59:5${7 + i}` : `01:00:0${i - 3}`} PM,${rate}`)}`,
    'American dates': `time,qps\n${rows((i, rate) => `1/15/2027 9:00:0${i} PM,${rate}`)}`,
    'dates with slashes': `time,qps\n${rows((i, rate) => `15/01/2027 09:00:0${i},${rate}`)}`,
    'the newest row first': `time,tps\n${rows((i) => `${5 - i},${RATES[5 - i]}`)}`,
    'decimal commas': `Failover\n\nTime (s);TPS\n${rows((i, rate) => `${i},0;${rate},0`)}`,
    'a table for gnuplot': `# time   tps\n${rows((i, rate) => `   ${i}   ${rate}`)}`,
    'JSON Lines': rows((t, ok) => JSON.stringify({ t, stats: { ok } })),
    'a JSON document': JSON.stringify({ nodes: 3, samples: RATES.map((ok, t) => ({ t, ok })) }, null, 1),
    'a row for each metric': `time,metric,value\n${rows((i, rate) => `${i},tps,${rate}\n${i},cpu,7`)}`,
    'phases and leaders': `t,phase,leader,tps\n${rows((i, rate) => `${i},${i < 3 ? 'before,1' : 'after,2'},${rate}`)}`,
    'a target rate': `t,target_rps,achieved_rps\n${rows((i, rate) => `${i},150,${rate}`)}`,
    'a running total that says so': 't,cumulative_ops\n1,100\n2,220\n3,220\n4,220\n5,300\n6,410\n',
  }),
)('a series needs no option with %s', async ([, text], context) => {
  const { rates, column } = await read(context, text);
  assert.deepEqual([rates, column('time_s')], [[RATES], [[0, 1, 2, 3, 4, 5]]]);
});

test.for(
  Object.entries({
    columns: `time,a_tps,b_tps\n${rows((i, rate) => `${i},${rate},${2 * rate}`)}`,
    'groups of rows': `time,build,tps\n${rows((i, rate) => `${i},a,${rate}`)}${rows((i, rate) => `${i},b,${2 * rate}`)}`,
    'interleaved rows': `time,build,tps\n${rows((i, rate) => `${i},a,${rate}\n${i}.003,b,${2 * rate}`)}`,
    'runs on one clock': `ts,system,tps\n${rows((i, rate) => `${UNIX + i},a,${rate}`)}${rows((i, rate) => `${UNIX + 6 + i},b,${2 * rate}`)}`,
    'blocks for gnuplot': `# time tps\n# a\n${rows((i, rate) => `${i} ${rate}`)}\n\n# b\n${rows((i, rate) => `${i} ${2 * rate}`)}`,
    files: {
      'a.csv': `t,tps\n${rows((i, rate) => `${i},${rate}`)}`,
      'b.csv': `t,tps\n${rows((i, rate) => `${i},${2 * rate}`)}`,
    },
  }),
)('series in %s are different configurations', async ([, files], context) => {
  const { rates, names, runs } = await read(context, files);
  assert.deepEqual(
    [rates, names],
    [
      [RATES, DOUBLED],
      ['a', 'b'],
    ],
  );
  assert.equal(new Set(runs.map(({ row }) => `${row.database} ${row.client_settings}`)).size, 2);
});

test('a clock that starts again begins the next trial', async (context) => {
  const { rates, names } = await read(context, `t,tps\n${rows((i, rate) => `${i},${rate}`)}`.repeat(2));
  assert.deepEqual(
    [rates, names],
    [
      [RATES, RATES],
      ['trial-1', 'trial-2'],
    ],
  );
});

test.for([
  `t,op,tps\n${rows((i, rate) => `${i},GET,${rate}\n${i},PUT,${2 * rate}`)}`,
  `t,tps,reads,writes\n${rows((i, rate) => `${i},${3 * rate},${rate},${2 * rate}`)}`,
])('reads and writes are one run, and count once: %j', async (text, context) => {
  const { rates, kinds, names } = await read(context, text);
  assert.deepEqual([rates, kinds, names], [[RATES, DOUBLED], ['read', 'write'], ['a']]);
});

test('counts become rates, and latencies milliseconds', async (context) => {
  const { rates, column } = await read(
    context,
    `t_ms,ok,errors,p95_us\n${rows((i, rate) => `${i * 500},${rate},${rate ? '0,1500' : '3,0'}`)}`,
  );
  assert.deepEqual(rates, [DOUBLED]);
  assert.deepEqual(column('failed_per_s'), [[0, 0, 6, 6, 0, 0]]);
  assert.deepEqual(column('p95_ms'), [[1.5, 1.5, Number.NaN, Number.NaN, 1.5, 1.5]]);
});

test('requests that all failed are no throughput', async (context) => {
  const { rates } = await read(
    context,
    `t,requests,errors\n${rows((i, rate) => `${i},${rate ? `${rate},0` : '90,90'}`)}`,
  );
  assert.deepEqual(rates, [RATES]);
});

test('a missing row or cell is neither a zero nor part of its neighbour', async (context) => {
  const { rates, column } = await read(context, 't,count\n0,9\n1,8\n2,\n3,9\n7,6\n8,9\n');
  assert.deepEqual(
    [rates, column('time_s'), column('width_s')],
    [[[9, 8, 9, 6, 9]], [[0, 1, 3, 7, 8]], [[1, 1, 1, 1, 1]]],
  );
});

test('values that keep rising may be running totals, and a reset is no outage', async (context) => {
  const text = 't,requests\n0,5000\n1,5100\n2,5100\n3,5180\n4,5300\n';
  await assertUserError(read(context, text), /may have rates, counts or running totals/);
  const { rates } = await read(context, `${text}5,0\n6,70\n`, { columns: 'time=t,cumulative=requests' });
  assert.deepEqual(rates, [[100, 0, 80, 120, 70]]);
});

test.for([
  ['missing rows', ''],
  ['empty cells', rows((i) => `${i + 4},`, 19)],
] as const)('a running total covers the time of %s', async ([, gap], context) => {
  const text = `t,cumulative_ops\n1,100\n2,200\n3,300\n${gap}23,300\n24,400\n25,500\n26,600\n`;
  const { rates, column } = await read(context, text);
  assert.deepEqual(rates, [[100, 100, 100, 0, 100, 100, 100]]);
  assert.deepEqual(
    [column('time_s'), column('width_s')],
    [[[0, 1, 2, 3, 23, 24, 25]], [[1, 1, 1, 20, 1, 1, 1]]],
  );
});

test('ops may be rates or counts, unless the step is a second', async (context) => {
  const text = `t,ops\n${rows((i, rate) => `${i / 2},${rate}`)}`;
  await assertUserError(read(context, text), /ops may have rates, counts or running totals/);
  assert.deepEqual((await read(context, text, { columns: 'time=t,count=ops' })).rates, [DOUBLED]);
});

test.for([
  ['no header', rows((i, rate) => `${i} ${rate}`), 'column0', 'column1'],
  ['aligned columns', rows((i, rate) => `  ${i}    ${rate}`), 'col1', 'col2'],
  ['no unit', `time,tps\n${rows((i, rate) => `${i * 1000},${rate}`)}`, 'time / 1000', 'tps'],
  [
    'counts and no unit',
    `time,commits\n${rows((i, rate) => `${i * 1000},${rate}`)}`,
    'time / 1000',
    'commits',
  ],
  ['one unknown heading', `time,etcd\n${rows((i, rate) => `${i},${rate}`)}`, 'time', 'etcd'],
] as const)('a series with %s needs a query', async ([, text, time, rate], context) => {
  const { rates, column } = await readWithQuery(
    context,
    text,
    `${time} as time_s, ${rate} as throughput_per_s`,
  );
  assert.deepEqual([rates, column('width_s')], [[RATES], [Array(6).fill(1)]]);
});

test('no column is taken for the throughput if several are equally likely', async (context) => {
  const text = `time,etcd,tikv\n${rows((i, rate) => `${i},${rate},${2 * rate}`)}`;
  await assert.rejects(read(context, text), UnclearFile);
  assert.deepEqual((await read(context, text, { columns: 'time=time,throughput=etcd+tikv' })).rates, [
    RATES,
    DOUBLED,
  ]);
});

test.for([
  ['one row with equally many of each', 'requests', (i: number) => (i === 2 ? '500,500' : '505,495')],
  ['a fault that fails every write', 'ops_per_sec', (i: number) => (i < 3 ? '1000,0' : '500,500')],
  ['a count of all requests', 'requests', (i: number) => (i < 3 ? '1000,0' : '1000,400')],
] as const)('failures may be part of the throughput with %s', async ([, heading, cells], context) => {
  const text = `t,${heading},errors\n${rows((i) => `${i},${cells(i)}`)}`;
  await assertUserError(read(context, text), new RegExp(`${heading} may or may not include errors`));
});

test('a wrong cell is reported with its place', async (context) => {
  await assertUserError(
    read(context, 't,tps\n0,9\n1,8\n2,9x\n3,7\n'),
    /line 4, column tps: expected a number/,
  );
});

test('latencies over time are no trials', async (context) => {
  await assertUserError(
    read(context, `t,p99_ms\n${rows((i) => `${i},4.${i}`)}`),
    /like a time series.*no heading names a rate/,
  );
});

test.for(
  Object.entries({
    'a swept duration': `duration_s,tps\n${rows((i) => `${10 * (i + 1)},90${i}`)}`,
    'swept seconds': `seconds,tps\n${rows((i) => `${30 * (i + 1)},90${i}`)}`,
    'a swept interval': `interval_ms,tps\n${rows((i) => `${100 * i},90${i}`)}`,
    'a timestamp and a load': `timestamp,threads,tps\n${rows((i) => `${UNIX + 5 * i},${2 ** i},90${i}`)}`,
    'a timestamp and a trial': `unix_ts,trial,tps\n${rows((i) => `${UNIX + 5 * i},${i + 1},90${i}`)}`,
    'a clock and a trial': `timestamp,trial,tps\n${rows((i) => `${UNIX + 5 * i},${i + 1},90${i}`)}`,
    'a timestamp and a size': `unix_ts,bytes,tps\n${rows((i) => `${UNIX + 5 * i},${2 ** i},90${i}`)}`,
    'a swept amount of work': `records,elapsed_s,tps\n${rows((i) => `${2160 * (i + 1)},${2.4 * (i + 1)},90${i}`)}`,
    'only a timestamp': `unix_ts,tps\n${rows((i) => `${UNIX + 63 * i},90${i}`)}`,
  }),
)('a table of runs with %s is no series', async ([, text], context) => {
  const { runs, rates } = await read(context, text);
  assert.deepEqual([runs.length, rates], [6, []]);
});

/** 36 rows, whose throughput rises and falls around 900/s. */
const stamped = (headings: string, cells: (i: number) => string): string =>
  `${headings},tps,avg_ms\n${rows((i) => `${cells(i)},${900 + ((i * 7) % 37)},2.${i}`, 36)}`;

test.for(
  Object.entries({
    'a minute apart': stamped('timestamp,threads', (i) => `${UNIX + 60 * i},8`),
    'of one workload': stamped('timestamp,workload', (i) => `${UNIX + 15 * i},a`),
    'of two systems in turn': stamped('timestamp,system', (i) => `${UNIX + 30 * i},${'ab'[i % 2]}`),
    'with a fault in turn': stamped('timestamp,fault', (i) => `${UNIX + 5 * i},${i % 2 ? 'slow' : 'none'}`),
    'of a repeated sweep': stamped('timestamp,threads', (i) => `${UNIX + 5 * i},${2 ** (i % 4)}`),
    'that take 5 or 6 s': stamped('timestamp,threads', (i) => `${UNIX + Math.floor(5.5 * i)},8`),
    'with their start': stamped('started_at,threads', (i) => `${UNIX + 10 * i},8`),
    'of a sweep on a relative clock': stamped('time_s,threads', (i) => `${60 * i},${i < 18 ? 8 : 16}`),
  }),
)('timestamped runs %s are runs, unless they are declared a series', async ([, text], context) => {
  const { runs, notes } = await read(context, text);
  assert.deepEqual(
    runs.map(({ totals }) => totals?.[0]?.throughput_per_s).sort(),
    Array.from({ length: 36 }, (_, i) => 900 + ((i * 7) % 37)).sort(),
  );
  const [, columns] = /time series, add --columns (\S+)/.exec(notes) ?? [];
  assert.equal((await read(context, text, { columns })).rates.flat().length, 36);
});

test.for(
  Object.entries({
    'only a timestamp each minute': stamped('timestamp', (i) => `${UNIX + 60 * i}`),
    'its threads every 10 s': stamped('timestamp,threads', (i) => `${UNIX + 10 * i},8`),
    'more users each second': stamped('timestamp,vus', (i) => `${UNIX + i},${i + 1}`),
    'its threads on a relative clock': stamped('time_s,threads', (i) => `${30 * i},8`),
    'two faults at the same times': stamped('time_s,fault', (i) => `${i >> 1},${i % 2 ? 'slow' : 'none'}`),
  }),
)('a series with %s stays a series', async ([, text], context) => {
  assert.equal((await read(context, text)).rates.flat().length, 36);
});

test('timestamped rows are a series if the fault is stated beyond the length of a row', async (context) => {
  const text = stamped('timestamp,threads', (i) => `${UNIX + 15 * i},8`);
  const countRuns = async (injectAt: number) =>
    (await read(context, text, { fault: 'crash', injectAt })).runs.length;
  assert.deepEqual([await countRuns(300), await countRuns(5)], [1, 36]);
});

const FAULT_HALFWAY = stamped('timestamp,fault', (i) => `${UNIX + 10 * i},${i < 18 ? 'none' : 'slow'}`);

test('a fault column that changes gets a question, and each answer keeps the fault', async (context) => {
  await assertUserError(read(context, FAULT_HALFWAY), /its column fault changes in line 20/);
  const query = 'select fault, 100 as throughput_per_s';
  const faultsWith = async (options: Partial<IngestOptions>) =>
    (await read(context, FAULT_HALFWAY, options)).runs.map(({ row }) => row.fault).sort();
  assert.deepEqual(await faultsWith({ query: `${query} from data` }), [
    ...Array(18).fill('none'),
    ...Array(18).fill('slow'),
  ]);
  assert.deepEqual(await faultsWith({ query: `${query}, timestamp as time_s from data` }), ['none', 'slow']);
  assert.deepEqual(await faultsWith({ fault: 'slow', injectAt: 180 }), ['slow']);
});

test.for([
  ['a declared series', FAULT_HALFWAY, { columns: 'time=timestamp' }, 'fault changes in line 20'],
  [
    'two faults with one time',
    stamped('t,fault', (i) => `${i},${['none', 'crash', 'none', 'cut'][Math.floor(i / 9)]}`),
    { fault: 'crash', injectAt: 9, liftAt: 18 },
    'one for each of its 2 faults',
  ],
  ['a fault without its time', FAULT_HALFWAY, { fault: 'slow' }, 'fault changes in line 20'],
  [
    'a flag',
    stamped('t,nemesis', (i) => `${i},${Number(i > 9 && i < 20)}`),
    {},
    'nemesis changes in line 12',
  ],
  [
    'a level',
    stamped('t,fault,severity', (i) => `${i},slow,${i < 5 ? 1 : 2}`),
    {},
    'severity changes in line 7',
  ],
  [
    'a late row',
    `t,fault,tps\n${rows((i, rate) => `${i},${i === 4000 ? 'crash' : ''},${rate}`, 4001)}`,
    {},
    'line 4002',
  ],
] as const)('a change of the fault is not ignored in %s', async ([, text, options, place], context) => {
  await assertUserError(read(context, text, options), new RegExp(place));
});

test.for(['qps', 'count'])(
  'a log of evenly spaced requests with a column %s is no series',
  async (heading, context) => {
    const { runs } = await read(
      context,
      `sent_s,latency_ms,${heading}\n${rows((i) => `${i / 4},2.${i},4`, 60)}`,
    );
    assert.deepEqual(
      runs.map(({ log }) => log !== undefined),
      [true],
    );
  },
);

test('requests with a start, an end and a count are no intervals', async (context) => {
  const { rates } = await read(
    context,
    `start_s,end_s,count\n${rows((i, count) => `${i},${i}.01,${count}`)}`,
  );
  assert.deepEqual(rates, []);
});

test('a node that changes its role stays one series', async (context) => {
  const second = (i: number) =>
    [1, 2, 3].map((node) => `${i},${node},${node === (i < 3 ? 1 : 2) ? 'leader' : 'follower'},9`);
  const { names } = await read(context, `t,node,role,tps\n${rows((i) => second(i).join('\n'))}`);
  assert.deepEqual(names, ['node-1', 'node-2', 'node-3']);
});

test('a name in other capitals is the same series', async (context) => {
  const { rates } = await read(
    context,
    `t,system,tps\n${rows((i, rate) => `${i},${i < 3 ? 'TiKV' : 'tikv'},${rate}`)}`,
  );
  assert.deepEqual(rates, [RATES]);
});

test('a file of latencies does not stop the series beside it', async (context) => {
  const values = rows((i, rate) => `${i},${rate}`);
  const { names, notes } = await read(context, {
    'a.csv': `t,tps\n${values}`,
    'b.csv': `t,p99_ms\n${values}`,
  });
  assert.deepEqual(names, ['a']);
  assert.match(notes, /left out: it is a time series/);
});

test('a series beside a table of runs is left out, with a note', async (context) => {
  const files = {
    'runs.csv': 'fault,tps\nnone,9\n',
    'seconds.csv': `t,count\n${rows((i, rate) => `${i},${rate}`)}`,
  };
  const { rates, notes } = await read(context, files);
  assert.deepEqual(rates, []);
  assert.match(notes, /left out: it is a time series/);
  assert.deepEqual((await read(context, files, { columns: 'time=t' })).rates, [RATES]);
});

const PROGRESS = {
  sysbench: rows(
    (i, rate) =>
      `[ ${2 * i + 2}s ] thds: 2 tps: ${rate}.00 qps: 1.00 (r/w/o: 1/0/0) lat (ms,95%): 5.28 err/s: 5.00 reconn/s: 0.00`,
  ),
  pgbench: rows((i, rate) => `progress: ${2 * i + 2}.0 s, ${rate}.0 tps, lat 1.5 ms stddev 0.1, 10 failed`),
  YCSB: rows(
    (i, rate) =>
      `2027-01-15 09:00:00:123 ${2 * i + 2} sec: 99 operations; ${rate + 5} current ops/sec; [READ: Count=${2 * rate}, Max=9, Min=1, Avg=4.5, 99=8] [READ-FAILED: Count=10, Max=9, Min=1, Avg=4, 99=8]`,
  ),
};

test.for(Object.entries(PROGRESS))('the progress lines of %s are a series', async ([, text], context) => {
  const { rates, column, runs } = await read(context, text);
  assert.deepEqual(
    [rates, column('time_s'), column('failed_per_s')],
    [[RATES], [[0, 2, 4, 6, 8, 10]], [[5, 5, 5, 5, 5, 5]]],
  );
  assert.equal(runs[0]?.row.status, 'complete');
});

test('a summary keeps its numbers, and a run without one beside it stays failed', async (context) => {
  const files = {
    a: `${PROGRESS.pgbench}transaction type: x\ntps = 68.1 (without initial connection time)\n`,
    b: PROGRESS.pgbench,
  };
  const { rates, runs } = await read(context, files, { fault: 'none' });
  assert.deepEqual(rates, [RATES, RATES]);
  assert.deepEqual(
    runs.map(({ row, totals }) => [row.status, totals?.[0]?.throughput_per_s]),
    [
      ['complete', 68.1],
      ['failed', undefined],
    ],
  );
});

test.for([
  ['sent_GBps', 'GB/s'],
  ['Throughput (MiB/s)', 'MiB/s'],
  ['bytes_per_sec', 'bytes/s'],
])('the throughput in %s needs a query, which gives its unit %s', async ([heading, unit], context) => {
  const table = `time_ms,${heading}\n${rows((i, rate) => `${i * 100},${rate}`)}`;
  const { rates, runs } = await readWithQuery(
    context,
    table,
    `time_ms / 1000 as time_s, "${heading}" as throughput_per_s, '${unit}' as throughput_unit`,
  );
  assert.deepEqual(rates, [RATES]);
  assert.equal(runs[0]?.row.client_settings, JSON.stringify({ throughput_unit: unit }));
});

test.for(['2027/01/15 09:00:00', 'steady'])(
  'a legend need not name a last column with %s',
  async (last, context) => {
    const table = `My test\n#legend: time|tps\n${rows((i, rate) => `${i}\t${rate}\t${last}`)}`;
    assert.deepEqual((await read(context, table)).rates, [RATES]);
  },
);

test('numbered trials are no clock, and their requests are no rate', async (context) => {
  const table = `trial,threads,duration_s,requests\n${rows((i) => `${i},4,20,${2000 + 7 * i}`)}`;
  const { runs } = await readWithQuery(context, table, 'requests / duration_s as throughput_per_s');
  assert.equal(runs[0]?.totals?.[0]?.throughput_per_s, 100);
});

test('a list of numbers is a series with a stated step', async (context) => {
  const columns = 'throughput=1,seconds=1s';
  const { rates, column } = await read(context, RATES.join('\n'), { columns });
  assert.deepEqual([rates, column('time_s')], [[RATES], [[0, 1, 2, 3, 4, 5]]]);
});

test('a list of counts is divided by its stated step', async (context) => {
  const { rates } = await read(context, RATES.join('\n'), { columns: 'count=1,seconds=500ms' });
  assert.deepEqual(rates, [DOUBLED]);
});

test('a table that may have requests or intervals is refused', async (context) => {
  const table = `time,count,latency_ms,status\n${rows((i, rate) => `${i},${rate},2,ok`)}`;
  await assertUserError(read(context, table), /time does not say whether a request began or ended/);
  assert.deepEqual((await read(context, table, { columns: 'time=time' })).rates, [RATES]);
});

test('samples beside the totals of a JSON document are read on request', async (context) => {
  const run = { timeline: RATES.map((rps, t) => ({ t, rps })), summary: { rps: 68, avg_ms: 7 } };
  const document = JSON.stringify([run], null, 1);
  const asTotals = await read(context, document);
  assert.equal(asTotals.runs[0]?.totals?.[0]?.throughput_per_s, 68);
  assert.match(asTotals.notes, /throughput over time.*--columns time=t$/m);
  const { rates, column } = await read(context, document, { columns: 'time=t' });
  assert.deepEqual([rates, column('mean_ms')], [[RATES], [[]]]);
});

test('CSV rows below the banner of sysbench are read by their numbers', async (context) => {
  const banner = 'sysbench 1.0.20\n\nRunning the test with following options:\nNumber of threads: 2\n\n';
  const output = `${banner}${rows((i, rate) => `${i + 1},2,${rate}.00,9.00`)}FATAL: lost connection\n`;
  await assertUserError(read(context, output), /ends before its totals/);
  const columns = 'time=1,throughput=3';
  assert.deepEqual((await read(context, output, { columns })).rates, [RATES]);
});

test('the latencies of numbered requests are not read as a time series', async (context) => {
  const table = `request_seq,total_latency_ms\n${rows((i) => `${i + 1},1.${i % 3}`)}`;
  await assert.rejects(read(context, table), UnclearFile);
});

function uncountedYcsbLine(second: number, operations: readonly string[]): string {
  const latencies = operations.map((name) => `[${name} AverageLatency(us)=4.5]`);
  return `${second + 1} sec: 99 operations; 50 current ops/sec; ${latencies.join(' ')}`;
}

test('an interval in which YCSB names only failed operations has no throughput', async (context) => {
  const output = rows((i, rate) => uncountedYcsbLine(i, [rate > 0 ? 'READ' : 'READ-FAILED']));
  const { rates, notes } = await read(context, output);
  assert.deepEqual(rates, [[50, 50, 0, 0, 50, 50]]);
  assert.doesNotMatch(notes, /includes failed requests/);
});

test('failures that YCSB does not count get a note', async (context) => {
  const output = rows((i) => uncountedYcsbLine(i, ['READ', 'READ-FAILED']));
  assert.match((await read(context, output)).notes, /includes failed requests/);
});
