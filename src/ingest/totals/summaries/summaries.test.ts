import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../../test/helpers/rejects.js';
import { discoverRuns } from '../../ingest.js';

const SHOWN = ['kind', 'throughput_per_s', 'failed_per_s', 'mean_ms', 'p50_ms', 'p99_ms', 'note'] as const;

/** Each total is `run,workers,kind,throughput,failed,mean,p50,p99,note`. */
async function read(context: TestContext, files: Record<string, string>): Promise<string[]> {
  const { runs } = await discoverRuns({ paths: [writeFiles(context, files)], fault: 'none' });
  return runs.flatMap(({ row, totals = [] }) =>
    row.status === 'failed'
      ? `${row.run_id} failed`
      : totals.map((total) => [row.run_id, row.workers, ...SHOWN.map((name) => total[name])].join()),
  );
}

const ycsbOp = (name: string, count: number, us: number) =>
  `[${name}], Operations, ${count}\n[${name}], AverageLatency(us), ${us}\n[${name}], 99thPercentileLatency(us), 9000\n`;
const YCSB_START = '[OVERALL], RunTime(ms), 10000\n[OVERALL], Throughput(ops/sec), 100.0\n';

test('--columns ignore=folder makes trials of the tables in any folders', async (context) => {
  const paths = [
    writeFiles(context, {
      '1/runs.csv': 'workers,throughput\n4,100\n',
      '2/runs.csv': 'workers,throughput\n4,110\n',
    }),
  ];
  const { runs } = await discoverRuns({ paths, fault: 'none', columns: 'ignore=folder' });
  assert.deepEqual(
    runs.map(({ row }) => row.client_settings ?? undefined),
    [undefined, undefined],
  );
});

test.for([
  [
    ['alder/8', 'birch/8'],
    ['{"folder":"alder"}', '{"folder":"birch"}'],
  ],
  [
    ['run1/seed-7/8', 'run2/seed-9/8'],
    [undefined, undefined],
  ],
] as const)('the folders %j are trials only if their names say so', async ([folders, settings], context) => {
  const files = folders.map((folder) => [`${folder}/out`, YCSB_START + ycsbOp('READ', 1000, 700)]);
  const { runs } = await discoverRuns({
    paths: [writeFiles(context, Object.fromEntries(files))],
    fault: 'none',
    keepCopies: true,
  });
  assert.deepEqual(
    runs.map(({ row }) => row.client_settings ?? undefined),
    settings,
  );
});

test('YCSB: a log that ends in an exception says so, and shows nothing of the fault', async (context) => {
  const progress = [1, 2, 3].map((s) => `${s} sec: ${800 * s} operations; 800 current ops/sec;\n`).join('');
  const log = `${progress}example.Lost: end of stream\n\tat site.ycsb.DBWrapper.read(DBWrapper.java:145)\n`;
  const [run] = (await discoverRuns({ paths: [writeFiles(context, { log })], fault: 'crash', injectAt: 2 }))
    .runs;
  assert.equal(run?.row.status, 'failed');
  assert.match(run.notes.join(), /ends in an exception: example.Lost: end of stream/);
});

test('YCSB: failures, cleaning up and the load phase are no throughput', async (context) => {
  const run = [
    YCSB_START,
    ycsbOp('READ', 500, 700),
    ycsbOp('READ-FAILED', 100, 5),
    ycsbOp('Intended-READ', 500, 800),
    ycsbOp('CLEANUP', 4, 1),
    ycsbOp('UPDATE', 300, 1000),
    ycsbOp('INSERT', 100, 5000),
  ].join('');
  const files = { a: YCSB_START + ycsbOp('INSERT', 1000, 1) + run, cut: 'YCSB Client 0.17.0\n', empty: '' };
  assert.deepEqual(await read(context, files), [
    'a,4,read,50,10,0.7,,9,',
    'a,4,write,40,0,2,,,',
    'cut failed',
  ]);
});

const goLine = (name: string, seconds: number, count: number) =>
  `${name} - Takes(s): ${seconds}, Count: ${count}, OPS: ${count / seconds}, Avg(us): 2000, Min(us): 9, Max(us): 9000, 99th(us): 5000, 99.9th(us): 8000\n`;
const goRun = (rest: string, isRun = true) =>
  `***** properties *****\n"threadcount"="8"\n"dotransactions"="${isRun}"\n${rest}`;

test('go-ycsb: the last lines count, over the time of the whole run', async (context) => {
  const [progress, end] = [goLine('UPDATE', 10, 900), 'Run finished, takes 1m40.0s\n'];
  const files = {
    a: goRun(
      progress +
        end +
        goLine('TOTAL', 100, 5000) +
        goLine('UPDATE', 100, 5000) +
        goLine('UPDATE_ERROR', 2, 300),
    ),
    cut: goRun(`${progress}UPDATE - Takes(s): 20, Count: 1`),
    late: goRun(end + goLine('READ', 50, 1000)),
    load: goRun(end + goLine('INSERT', 100, 1), false),
  };
  assert.deepEqual(await read(context, files), [
    'a,8,write,50,3,2,,5,',
    'cut,8,write,90,0,2,,5,its file is cut off after 10 s',
    'late,8,read,10,0,2,,5,go-ycsb printed a higher rate, which leaves out the wait for the first response',
  ]);
});

test('memtier: the average of its runs counts, not the best', async (context) => {
  const start = '4  Threads\n5  Connections per thread\n';
  const old = (title: string, rate: number) =>
    `${title}\nType  Ops/sec  Hits/sec  Latency\n---\nSets  ${rate}  ---  3.5\nGets  0.00  0.00  0.0\nTotals  ${rate}  0.00  3.5\n\nSET  2.0  40.00\nSET  3.0  98.00\nSET  8.0  100.00\n`;
  const Gets = { 'Ops/sec': 70, 'Average Latency': 2, 'Percentile Latencies': { 'p50.00': 1, 'p99.00': 6 } };
  const files = {
    json: JSON.stringify(
      { configuration: { threads: 4, clients: 5 }, 'ALL STATS': { Gets, Totals: Gets } },
      null,
      1,
    ),
    new: `${start}ALL STATS\nType  Ops/sec  Avg. Latency  p50 Latency  p99 Latency\nGets  70  2  1  6\nTotals  70  2  1  6\n`,
    old: start + old('BEST RUN RESULTS', 90) + old('AGGREGATED AVERAGE RESULTS (3 runs)', 80),
    short: start + old('BEST RUN RESULTS', 90),
  };
  assert.deepEqual(await read(context, files), [
    'json,20,read,70,,2,1,6,',
    'new,20,read,70,,2,1,6,',
    'old,20,write,80,,3.5,3,8,',
    'short failed',
  ]);
});

const PGBENCH = `progress: 5.0 s, 7.0 tps, lat 1.0 ms stddev 0.1
transaction type: <builtin: TPC-B (sort of)>
number of clients: 6
number of threads: 2
duration: 10 s
number of transactions actually processed: 2000
number of failed transactions: 20 (0.990%)
latency average = 30.000 ms
tps = 200.000000 (without initial connection time)
`;

test('pgbench: each summary in a file is a run, and an aborted one has failed', async (context) => {
  const [whole, aborted = ''] = await read(context, { a: PGBENCH + PGBENCH.replace('2000', '400') });
  assert.equal(whole, 'a/1,6,request,200,2,30,,,');
  assert.equal(aborted, 'a/2 failed');
  const counted = (processed: string) => PGBENCH.replace('duration: 10 s\n', '').replace('2000', processed);
  assert.deepEqual(await read(context, { all: counted('2000/2020'), some: counted('2000/6000') }), [
    'all,6,request,200,2,30,,,',
    'some failed',
  ]);
});

test('pgbench: a sampled log is refused, and the summary beside it is read', async (context) => {
  const log = Array.from({ length: 30 }, (_, i) => `0 ${10 * i + (i % 7)} 490 0 ${1800000000 + i} 0\n`).join(
    '',
  );
  await assertUserError(read(context, { 'log.1': log }), /only a sample/);
  assert.deepEqual(await read(context, { 'log.1': log, a: PGBENCH }), ['a,6,request,200,2,30,,,']);
});

test('sysbench: transactions count, and the 95th percentile is not the 99th', async (context) => {
  const a = `Number of threads: 2
[ 1s ] thds: 2 tps: 9.00
SQL statistics:
    transactions:    500    (50.00 per sec.)
    queries:         10000  (1000.00 per sec.)
    ignored errors:  5      (0.50 per sec.)
    total time:              10.0000s
    total number of events:  500
Latency (ms):
         avg:              40.00
         95th percentile:  70.00
`;
  assert.deepEqual(await read(context, { a, b: a.replace('95th', '99th') }), [
    'a,2,request,50,0.5,40,,,',
    'b,2,request,50,0.5,40,,70,',
  ]);
});

test('etcd: errors count, and txn-mixed is one run', async (context) => {
  const summary =
    '\nSummary:\n  Total:\t4.0000 secs.\n  Average:\t0.0050 secs.\n  Requests/sec:\t250.0000\n\nResponse time histogram:\n  0.0010 [7]\t|\n\nLatency distribution:\n  50% in 0.0040 secs.\n  99% in 0.0200 secs.\n';
  const files = {
    a: `${summary}\nError distribution:\n  [8]\tetcdserver: leader changed\n`,
    b: `Total Read Ops: 1000\nDetails:${summary}Total Write Ops: 1000\nDetails:${summary}`,
  };
  assert.deepEqual(await read(context, files), [
    'a,,request,250,2,5,4,20,',
    'b,,read,250,0,5,4,20,',
    'b,,write,250,0,5,4,20,',
  ]);
});

test('a mapping is drafted from the files and their names, and never overwritten', async (context) => {
  const names = ['no_fault.txt', 'faults/delay_leader_50ms_trial2.txt', 'exp3.txt'];
  const folder = writeFiles(context, Object.fromEntries(names.map((name) => [name, PGBENCH])));
  const [paths, mapping] = [[folder], join(folder, 'mapping.csv')];
  await assertUserError(discoverRuns({ paths }), /Wrote .*mapping\.csv/);
  assert.equal(
    readFileSync(mapping, 'utf8'),
    `folder,scenario,database,fault,target_role,severity,workers,variant
exp3.txt,exp3,,unknown,,,6,
faults/delay_leader_50ms_trial2.txt,faults/delay_leader_50ms,,network-delay,leader,50,6,
no_fault.txt,no_fault,,none,,,6,
`,
  );
  writeFileSync(mapping, 'folder,scenario,fault\nexp3.txt,a,freeze\nno_fault.txt,b,baseline\n');
  await assertUserError(discoverRuns({ paths }), /exists, and was left as it is/);
  const { runs } = await discoverRuns({ paths, mapping, keepCopies: true });
  assert.deepEqual(
    runs.map(({ row }) => row.fault),
    ['pause', 'none'],
  );
});

test('a copy of a baseline is not called its trial', async (context) => {
  const mapping = 'folder,scenario,fault\nsweep-6,sweep,none\nnofault,nofault,none\n';
  const folder = writeFiles(context, { 'sweep-6': PGBENCH, nofault: PGBENCH, 'mapping.csv': mapping });
  const { notes } = await discoverRuns({
    paths: [folder],
    mapping: join(folder, 'mapping.csv'),
    keepCopies: true,
  });
  assert.deepEqual(
    notes.map(({ note }) => note),
    ['nofault, sweep have the same totals, and a copy is no second trial'],
  );
});

test('go-ycsb: the warm-up is no stall', async (context) => {
  const a = goRun(`"warmuptime"="30"\nRun finished, takes 1m30.01s\n${goLine('READ', 60, 6000)}`);
  assert.deepEqual(await read(context, { a }), ['a,8,read,100,0,2,,5,']);
});

test('YCSB: two histograms count once, return codes show failures, and a target rate has the intended latency', async (context) => {
  const reads = YCSB_START + ycsbOp('READ', 1000, 700);
  const files = {
    both: YCSB_START + ycsbOp('HdrREAD', 1000, 700) + ycsbOp('BucketREAD', 1000, 700),
    codes: `${reads}[READ], Return=0, 600\n[READ], Return=-1, 300\n[READ], Return=NOT_FOUND, 100\n`,
    target: `Command line: -target 100 -t\n${reads}${ycsbOp('Intended-READ', 1000, 5000)}`,
  };
  assert.deepEqual(await read(context, files), [
    'both,,read,100,0,0.7,,9,',
    'codes,,read,60,40,0.7,,9,latency includes the failed requests',
    'target,,read,100,0,5,,9,',
  ]);
});

test('YCSB: counts that contradict its own rate are refused, unless read-modify-writes explain them', async (context) => {
  const a = YCSB_START + ycsbOp('READ', 1000, 700) + ycsbOp('UPDATE', 500, 700);
  await assertUserError(read(context, { a }), /printed 100 operations\/s, but its counts add up to 150/);
  assert.match(
    (await read(context, { a: a + ycsbOp('READ-MODIFY-WRITE', 500, 1400) })).join(),
    /read,100,.*read-modify-write/,
  );
});

test('memtier: a rate of 0 beside latencies is not measured', async (context) => {
  const a = 'ALL STATS\nType  Ops/sec  Avg. Latency\nEvals  0.00  0.5\nTotals  0.00  0.5\n';
  assert.match((await read(context, { a })).join(), /^a,,request,,,0.5,,,memtier printed a rate of 0/);
});

test('sysbench: the reports at checkpoints are one run', async (context) => {
  const report = (events: number, rate: number, untilS: number, meanMs: number) =>
    `SQL statistics:\n transactions: ${events} (${rate} per sec.)\n total time: ${untilS}s\n total number of events: ${events}\n avg: ${meanMs}\n`;
  const cut = `Number of threads: 2\n[ 2s ] Checkpoint report:\n${report(600, 300, 2, 5)}`;
  assert.deepEqual(await read(context, { a: cut + report(400, 50, 10, 30), cut }), [
    'a,2,request,100,,15,,,',
    'cut failed',
  ]);
});

test('etcd: a run without any success has a throughput of 0', async (context) => {
  const a = '\nError distribution:\n  [900]\tetcdserver: request timed out\n';
  assert.deepEqual(await read(context, { a }), ['a,,request,0,,,,,all requests failed']);
});

test('pgbench: runs at different target rates are no trials', async (context) => {
  const limited = `${PGBENCH}rate limit schedule lag: avg 0.1 (max 2.0) ms\n`;
  const folder = writeFiles(context, {
    high: limited,
    low: limited.replace('2000', '500').replace('200.0', '50.0'),
  });
  const [paths, mapping] = [[folder], join(folder, 'mapping.csv')];
  await assertUserError(discoverRuns({ paths, fault: 'none' }), /different target rates/);
  await assertUserError(discoverRuns({ paths }), /rate \(the value of -R\)/);
  writeFileSync(mapping, 'folder,scenario,fault,rate\nhigh,a,none,200\nlow,a,none,50\n');
  const { runs } = await discoverRuns({ paths, mapping });
  assert.deepEqual(
    runs.map(({ row }) => `${row.arrivals} ${row.offered_per_s}`),
    ['open 200', 'open 50'],
  );
});

test('YCSB: a target rate without intended latencies gets a note', async (context) => {
  const a = `Command line: -target 100 -t\n${YCSB_START}${ycsbOp('READ', 1000, 700)}`;
  assert.match((await read(context, { a })).join(), /leaves out the time behind schedule/);
});

test('go-ycsb: a run without its header is a trial of its stated scenario', async (context) => {
  const header = '*** properties ***\n"scanproportion"="0"\n"threadcount"="8"\n';
  const summary =
    'Run finished, takes 10s\nREAD - Takes(s): 10.0, Count: 500, OPS: 50.0, Avg(us): 900, Min(us): 1\n';
  const folder = writeFiles(context, {
    a: header + summary + summary,
    'mapping.csv': 'folder,scenario,fault\na,calm,none\n',
  });
  const { runs } = await discoverRuns({ paths: [folder], mapping: join(folder, 'mapping.csv') });
  assert.deepEqual(
    runs.map(({ row }) => [row.scenario, row.workers, row.client_settings].join()),
    ['calm,8,', 'calm,8,'],
  );
});

test('etcd: a note says that the table of --sample is not read', async (context) => {
  const summary = 'Summary:\n  Total:\t4.0000 secs.\n  Requests/sec:\t250.0000\n';
  const table =
    '\nSample in one second (unix latency throughput):\nUNIX-SECOND,MIN-LATENCY-MS,AVG-LATENCY-MS,MAX-LATENCY-MS,AVG-THROUGHPUT\n1800000000,1ms,2ms,3ms,250\n';
  const notesOf = async (text: string) => {
    const { notes } = await discoverRuns({ paths: [writeFiles(context, { a: text })], fault: 'none' });
    return notes.map(({ note }) => note).join();
  };
  assert.match(await notesOf(summary + table), /not the per-second table of --sample. --query/);
  assert.doesNotMatch(await notesOf(summary), /--sample/);
});

test.for([
  [
    `${YCSB_START}${ycsbOp('READ', 500, 700)}[READ], 95thPercentileLatency(us), 5000\n[READ], 99.9PercentileLatency(us), 20000\n`,
    5,
    20,
  ],
  [goRun(goLine('READ', 10, 500).replace('99th', '95th(us): 4000, 99th')), 4, 8],
  [
    'ALL STATS\nType  Ops/sec  Avg. Latency  p99 Latency  p99.9 Latency\nGets  70  2  6  9\nTotals  70  2  6  9\n',
    null,
    9,
  ],
  [
    JSON.stringify(
      { 'ALL STATS': { Gets: { 'Ops/sec': 70, 'Percentile Latencies': { 'p95.00': 3, 'p99.90': 7 } } } },
      null,
      1,
    ),
    3,
    7,
  ],
  ['SQL statistics:\n total time: 10.0s\n total number of events: 500\n 95th percentile: 70.00\n', 70, null],
  [
    'Summary:\n  Total:\t4.0 secs.\n  Requests/sec:\t250\n  95% in 0.0100 secs.\n  99% in 0.0200 secs.\n  99.9% in 0.0300 secs.\n',
    10,
    30,
  ],
] as const)('p95 and p99.9 are read as each tool spells them: %j', async ([text, p95, p999], context) => {
  const { runs } = await discoverRuns({ paths: [writeFiles(context, { a: text })], fault: 'none' });
  const [total] = runs[0]?.totals ?? [];
  assert.deepEqual([total?.p95_ms, total?.p999_ms], [p95, p999]);
});

test.for([
  ['YCSB', '[OVERALL], RunTime(ms): 10000\n[OVERALL], Throughput(ops/sec): 100.0\n'],
  ['go-ycsb', 'READ   - Takes(s): 9.9, Count: 40\n'],
  ['pgbench', 'transaction type: a.sql\ntps: 10\n'],
  ['sysbench', 'SQL statistics:\n    transactions: 10\n'],
  ['memtier_benchmark', '{"ALL STATS": {'],
  ['etcd’s benchmark', 'Summary:\n  Total:\t1.0 secs.\n'],
])(
  'totals of %s that cannot be parsed are unreadable, and no failed run',
  async ([tool, text = ''], context) => {
    const folder = writeFiles(context, {
      'a.txt': YCSB_START + ycsbOp('READ', 1000, 700),
      'means.dat': text,
    });
    const reason = `has totals of ${tool} that cannot be read`;
    const { runs, notes } = await discoverRuns({ paths: [folder], fault: 'none' });
    assert.deepEqual(
      runs.map(({ row }) => row.status),
      ['complete'],
    );
    assert.ok(notes.some(({ about, note }) => about.endsWith('means.dat') && note.includes(reason)));
    await assertUserError(discoverRuns({ paths: [join(folder, 'means.dat')] }), new RegExp(reason));
  },
);

test('YCSB: runs that differ in their mix get its overall rate, with each read-modify-write once', async (context) => {
  const half = YCSB_START + ycsbOp('READ', 500, 1000) + ycsbOp('UPDATE', 500, 3000);
  const files = {
    a: half,
    c: YCSB_START + ycsbOp('READ', 1000, 1000),
    f:
      YCSB_START +
      ycsbOp('READ', 1000, 700) +
      ycsbOp('UPDATE', 500, 700) +
      ycsbOp('READ-MODIFY-WRITE', 500, 1400),
  };
  const overallOf = (totals: readonly string[]) =>
    totals.filter((total) => total.includes(',request,')).map((total) => total.split(',').slice(0, 6).join());
  assert.deepEqual(overallOf(await read(context, files)), [
    'a,,request,100,0,2',
    'c,,request,100,0,1',
    'f,,request,100,0,',
  ]);
  const alike = YCSB_START + ycsbOp('READ', 505, 1000) + ycsbOp('UPDATE', 495, 3000);
  assert.deepEqual(overallOf(await read(context, { a: half, b: alike })), []);
});
