import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { discoverRuns, type IngestOptions } from '../ingest.js';

/** `numbers` has the kind, the throughput, the mean, the median and the 99th percentile of each total. */
async function read(context: TestContext, text: string, options: Partial<IngestOptions> = {}) {
  const paths = [join(writeFiles(context, { 'a.csv': text }), 'a.csv')];
  const { runs, notes, columns } = await discoverRuns({ paths, ...options });
  const totals = runs.flatMap((run) => run.totals ?? []);
  return {
    runs,
    totals,
    numbers: totals.map((one) =>
      [one.kind, one.throughput_per_s, one.mean_ms, one.p50_ms, one.p99_ms].join(),
    ),
    faults: runs.map(({ row }) =>
      [row.fault, row.target_role, row.severity, row.severity_unit].join(' ').trim(),
    ),
    settings: runs.map(({ row }) => `${row.scenario} ${row.client_settings ?? ''}`.trim()),
    unused: columns.flatMap(({ unused }) => unused),
    notes: notes.map(({ note }) => note).join('\n'),
  };
}

test.for([
  'workers,throughput_per_s,mean_ms,p99_ms\n8,1200.5,2,30\n',
  'threads,ops_per_sec,avg_latency_us,p95_us,p99_us\n8,1200.5,2000,9000,30000\n',
  'ClientCount\tRequests/sec\tAverage (s)\t99% (s)\n8\t1200.5\t0.002\t0.03\n',
  'Throughput, by Ann\n\nClients;TPS;Latency (ms);99th percentile (µs)\r\n8;1.200,5;2,0;30.000\r\n;;;\r\nAverage;1;1;1\r\n',
  '| threads | kops/s | mean | p99 |\n|---|---|---|---|\n| 8 | 1.2005 | 2 ms | 0.03s |\n',
  'timestamp,clients,duration_s,qps,mean_ms,p99_ms\n2027-01-15T09:00:00,8,20,1200.5,2,30\n',
  '[\n{"threads": 8, "throughput": 1200.5,\n"meanMs": 2, "p99Ms": 30}]',
])('usual names, units and forms need no option: %j', async (text, context) => {
  const { numbers, runs } = await read(context, text);
  assert.deepEqual([numbers, runs[0]?.row.workers], [['request,1200.5,2,,30'], 8]);
});

test('--columns names other columns, and a unit is never guessed', async (context) => {
  const named = await read(context, 'n,speed,tail\n4,50,900\n', {
    columns: 'workers=n,throughput=speed,p99=tail:us',
  });
  const numbered = await read(context, 'a, 50, 900\n', { columns: 'throughput=2,p99=3:us' });
  assert.deepEqual([...named.numbers, ...numbered.numbers], ['request,50,,,0.9', 'request,50,,,0.9']);
  await assertUserError(read(context, 'tps,p99\n5,7\n'), /line 2, column p99: the unit of 7 is not known/);
  await assertUserError(
    read(context, 'threads,tps\n1,-2\n'),
    /line 2, column tps: expected a number of at least 0/,
  );
});

test('what a table lacks is not measured', async (context) => {
  const { numbers, totals } = await read(context, 'fault,median_ms\nnone,4\ncrash,N/A\n');
  assert.deepEqual([numbers, totals[0]?.seconds, totals[0]?.failed_per_s], [['request,,,4,'], null, null]);
});

test('reads and writes are one run, in a wide table and in a long one', async (context) => {
  for (const text of [
    'duration_s,throughput,read_count,read_p99_ms,update_count,update_p99_ms\n10,40,300,2,100,9\n',
    'op,throughput,p99_ms\nREAD,30,2\nUPDATE,10,9\nTOTAL,40,8\n',
  ]) {
    const { numbers, runs } = await read(context, text);
    assert.deepEqual([runs.length, numbers], [1, ['read,30,,,2', 'write,10,,,9']]);
  }
});

test('faults have either of their names, or the user’s', async (context) => {
  const rows = [
    'Baseline,',
    'healthy,0',
    ',',
    'leader_freeze,',
    'packet-loss (follower),8',
    'Backup job on the primary,50 ms',
  ];
  const { faults } = await read(context, `scenario,level,tps\n${rows.map((row) => `${row},5\n`).join('')}`);
  assert.deepEqual(faults, [
    'none none',
    'none none',
    'none none',
    'pause leader',
    'network-loss follower 8 percent',
    'Backup job leader 50 ms',
  ]);
  assert.deepEqual((await read(context, 'threads,tps\n1,5\n', { fault: 'freeze', role: 'leader' })).faults, [
    'pause leader',
  ]);
});

test('a user’s slow disk is not taken for the stall that once had this label', async (context) => {
  const { faults } = await read(context, 'threads,tps\n1,5\n', { fault: 'slow-disk', role: 'leader' });
  assert.deepEqual(faults, ['slow-disk leader']);
});

test('an unknown column tells settings or faults apart, unless it is a result', async (context) => {
  const text =
    'fault,nodes,quota,cpu,tps\nnone,3,,41.7,9\nnone,5,,43.9,8\nslow,3,10,12.3,2\nslow,3,20,22.4,4\n';
  const { settings, notes, unused } = await read(context, text);
  assert.deepEqual(settings, [
    'baseline {"nodes":3}',
    'baseline {"nodes":5}',
    'slow, quota 10 {"nodes":3}',
    'slow, quota 20 {"nodes":3}',
  ]);
  assert.deepEqual(unused, ['cpu']);
  assert.match(notes, /runs that differ in nodes.*faults that differ in quota/s);
  const joined = await read(context, text, { columns: 'ignore=nodes+quota' });
  assert.deepEqual(joined.settings, ['baseline', 'baseline', 'slow', 'slow']);
});

test('a log of requests with a rate or a running mean stays a log', async (context) => {
  for (const column of ['qps', 'throughput', 'avg_ms', 'p99_ms']) {
    const { runs } = await read(
      context,
      `sent_s,latency_ms,threads,${column}\n0,4,2,10\n1,5,2,11\n2,4,2,12\n`,
    );
    assert.deepEqual(
      runs.map(({ log }) => log !== undefined),
      [true],
      column,
    );
  }
});

test('runs with a start and a latency are no requests', async (context) => {
  const { numbers } = await read(context, 'start_s,latency_ms,threads,tps\n0,4,1,250\n60,5,2,400\n');
  assert.deepEqual(numbers, ['request,250,4,,', 'request,400,5,,']);
});

test('a name with two meanings is read by its values', async (context) => {
  const { numbers, settings } = await read(
    context,
    'fault,level,block,ops,seconds\nnone,strong,4,600,60\nnone,weak,8,1200,60\n',
  );
  assert.deepEqual(numbers, ['request,10,,,', 'request,20,,,']);
  assert.deepEqual(settings, [
    'baseline {"block":4,"level":"strong"}',
    'baseline {"block":8,"level":"weak"}',
  ]);
});

test('a column that grows with the workers does not break their curve', async (context) => {
  const { settings } = await read(context, 'threads,requests,tps\n1,100,5\n1,100,6\n2,200,9\n2,200,8\n');
  assert.deepEqual(new Set(settings), new Set(['baseline']));
});

test('severities get one unit', async (context) => {
  const { faults } = await read(context, 'fault,role,level,tps\nswap,leader,512MB,5\nswap,leader,1 GB,6\n');
  assert.deepEqual(faults, ['swap leader 512 MB', 'swap leader 1024 MB']);
});

test('the seconds of one run are no trials', async (context) => {
  const { runs } = await read(context, 'second,tps\n1,9\n2,8\n3,9\n4,0\n5,7\n');
  assert.equal(runs.length, 1);
});

test('connections that follow the clients do not break their curve', async (context) => {
  const { settings } = await read(context, 'ClientCount,ConnectionCount,tps\n1,1,5\n100,10,6\n1000,10,9\n');
  assert.deepEqual(new Set(settings), new Set(['baseline']));
});

test('the names of runs do not part a fault from its baseline', async (context) => {
  const rows = ['3,none,exp0_s3', '5,none,exp0_s5', '3,crash,exp1_s3', '5,crash,exp1_s5'];
  const trials = rows.flatMap((row) => [`${row}_trial1,9\n`, `${row}_trial2,8\n`]);
  const { runs, notes } = await read(context, `nodes,fault,file,tps\n${trials.join('')}`);
  assert.deepEqual(
    new Set(runs.map(({ row }) => row.client_settings)),
    new Set(['{"nodes":3}', '{"nodes":5}']),
  );
  assert.doesNotMatch(notes, /no baseline/);
});

test('capitals make no second system or fault', async (context) => {
  const { runs } = await read(context, 'db,fault,tps\nTiKV,Backup job,5\ntikv,backup job,6\n');
  assert.deepEqual(
    runs.map(({ row }) => `${row.database}: ${row.fault}`),
    ['TiKV: Backup job', 'TiKV: Backup job'],
  );
});

test('another program’s manifest.json does not make its folder a capture', async (context) => {
  const files = { 'manifest.json': '{"system": "etcd"}', 'totals.csv': 'threads,tps\n4,50\n' };
  const { runs } = await discoverRuns({ paths: [writeFiles(context, files)] });
  assert.deepEqual(
    runs.map(({ totals }) => totals?.[0]?.throughput_per_s),
    [50],
  );
});

test('a count of errors becomes a rate', async (context) => {
  const { totals } = await read(context, 'workers,duration_s,throughput,errors\n8,20,100,50\n');
  assert.equal(totals[0]?.failed_per_s, 2.5);
});

test.for([
  ['pandas', ',fault,role,threads,tps\n0,none,,8,40\n1,crash,leader,8,20\n'],
  ['write.csv of R', '"","fault","role","threads","tps"\n"1","none",NA,8,40\n"2","crash","leader",8,20\n'],
  ['write.table of R', '"fault" "role" "threads" "tps"\n"1" "none" NA 8 40\n"2" "crash" "leader" 8 20\n'],
  ['a sheet with a title', 'Throughput,,,\n,,,\nfault,role,threads,tps\nnone,,8,40\ncrash,leader,8,20\n'],
  ['to_json of pandas', '{"fault":{"0":"none","1":"leader_crash"},"tps":{"0":40,"1":20}}'],
  [
    'JSON by scenario',
    '{"baseline":{"tps":40,"cpu":{"mean":3}},"leader_crash":{"tps":20,"cpu":{"mean":NaN}}}',
  ],
  [
    'JSON with samples',
    '[{"fault":"none","stats":{"tps":40},"samples":[{"tps":1},{"tps":2}]},{"fault":"leader_crash","stats":{"tps":20}}]',
  ],
  [
    'a long table',
    'fault,metric,value,unit\nnone,throughput,40,ops/s\nnone,cpu,3,%\nleader_crash,throughput,20,ops/s\n',
  ],
] as const)('a table is read as saved by %s', async ([, text], context) => {
  const { numbers, faults } = await read(context, text);
  assert.deepEqual([...faults, ...numbers], ['none none', 'crash leader', 'request,40,,,', 'request,20,,,']);
});

test('an empty fault is merged with the cell above only if the baseline has a name', async (context) => {
  const merged = await read(context, 'fault,role,tps\nnone,,9\n,,8\ncrash,leader,2\n,,3\n,follower,7\n');
  assert.deepEqual(merged.faults, [
    'none none',
    'none none',
    'crash leader',
    'crash leader',
    'crash follower',
  ]);
  assert.match(merged.notes, /merged with the cell above, in fault, role/);
  assert.deepEqual((await read(context, 'fault,role,tps\ncrash,leader,2\n,,9\n')).faults, [
    'crash leader',
    'none none',
  ]);
});

test.for<[string, string, number]>([
  ['a counter along a curve', 'clients,tps,retries\n1,9,0\n4,30,0\n16,60,17\n', 1],
  ['a counter in numbered trials', 'clients,trial,retries,tps\n1,1,0,9\n1,2,2,8\n4,1,0,30\n4,2,2,31\n', 1],
  ['a row number', 'no,clients,tps\n1,1,9\n2,1,8\n3,4,30\n4,4,31\n', 1],
  ['a result that 0.5.0 knew by its name', 'clients,tps,cpu_usage\n1,9,10\n1,8,20\n4,30,50\n4,31,50\n', 1],
  ['failed nodes at each load', 'failed_nodes,clients,tps\n0,1,9\n0,4,30\n1,1,5\n1,4,20\n', 2],
  ['failures at each load', 'failures,clients,tps\n0,1,9\n0,4,30\n1,1,5\n1,4,20\n', 2],
  ['an injected delay', 'rtt_set_ms,clients,tps\n0,1,9\n0,4,30\n20,1,5\n20,4,20\n', 2],
  ['a sweep in the last column', 'tps,batch\n9,1\n50,16\n80,256\n', 3],
  ['a parameter with loads of its own', 'nodes,clients,tps\n3,1,9\n3,2,15\n5,4,20\n5,8,22\n', 2],
])('an extra column with %s', async ([, text, curves], context) => {
  const { settings, totals } = await read(context, text);
  assert.equal(new Set(settings).size, curves);
  assert.ok(totals.every(({ kind }) => kind === 'request'));
});

test('the user names the baseline, or the column with the level of a fault', async (context) => {
  const named = await read(context, 'network,tps\nLocalhost,9\nwan,2\n', { values: 'baseline=localhost' });
  assert.deepEqual(named.faults, ['none none', 'wan unknown']);
  const options = { columns: 'severity=rtt_ms', fault: 'network-delay', role: 'leader' } as const;
  assert.deepEqual((await read(context, 'rtt_ms,tps\n0,9\n50,2\n', options)).faults, [
    'none none',
    'network-delay leader 50 ms',
  ]);
  await assertUserError(
    read(context, 'fault,tps\nlan,9\n', { values: 'baseline=local' }),
    /no fault or level .* is local/,
  );
});

test('a column that the user names is never replaced', async (context) => {
  const text = 'during,duration_s,read_count,write_count\n80,10,900,900\n';
  const { numbers, unused } = await read(context, text, { columns: 'throughput=during' });
  assert.deepEqual(numbers, ['request,80,,,']);
  assert.deepEqual(unused, ['read_count', 'write_count']);
  assert.deepEqual((await read(context, 'good,seconds,tps\n50,10,9\n', { columns: 'count=good' })).numbers, [
    'request,5,,,',
  ]);
});

test('overall columns stay unless reads and writes repeat them', async (context) => {
  assert.deepEqual((await read(context, 'read_tps,read_mean_ms,p99_ms\n9,2,40\n')).numbers, [
    'read,9,2,,',
    'request,,,,40',
  ]);
  assert.deepEqual((await read(context, 'tps,write_tps\n10,1\n')).numbers, ['request,10,,,', 'write,1,,,']);
  assert.deepEqual((await read(context, 'tps,read_tps,write_tps\n10,9,1\n')).unused, ['tps']);
});

test('a row without numbers is a failed run, and a footnote is none', async (context) => {
  const { runs } = await read(
    context,
    'fault,threads,tps\nnone,8,9\nswap,8,OOM\ncrash,8,\nMeasured in May,,\n',
  );
  assert.deepEqual(
    runs.map(({ row }) => `${row.fault} ${row.status}`),
    ['none complete', 'swap failed', 'crash failed'],
  );
});

test.for([undefined, 'start=time_s', 'end=time_s'])(
  'totals of each second are no requests, with --columns %s',
  async (columns, context) => {
    const rows = [0, 1, 2, 3, 4, 5].map((second) => `${second},640,6.2\n`).join('');
    const { runs } = await read(context, `time_s,ops_per_sec,latency_ms\n${rows}`, { columns });
    assert.deepEqual(
      runs.map(({ series }) => series?.kinds[0]?.throughput_per_s[0]),
      [640],
    );
  },
);

test('a run that its table calls failed has no totals', async (context) => {
  const { numbers, runs } = await read(
    context,
    'scenario,success,latency_ms\nhealthy,True,20\nno_quorum,False,1\n',
  );
  assert.deepEqual([numbers, runs[1]?.row.status], [['request,,20,,'], 'failed']);
});

test('the writes of a row are its updates, or else its inserts', async (context) => {
  const text = 'workload,update_avg,insert_avg\nA,300,\nD,,700\n';
  await assertUserError(read(context, text), /column update_avg: the unit/);
  assert.deepEqual((await read(context, text, { columns: 'write_mean=update_avg:us' })).numbers, [
    'write,,0.3,,',
    'write,,0.7,,',
  ]);
});

test('means over trials keep their statistic, and the duration of a job is not that of the run', async (context) => {
  const { numbers, totals } = await read(context, 'duration_ms,thru_avg_ops_s,p50_mean_ms\n5,40,900\n');
  assert.deepEqual([numbers, totals[0]?.seconds], [['request,40,,900,'], null]);
});

test('a chosen number of requests is not averaged away', async (context) => {
  await assertUserError(
    read(context, 'request_count,tps\n1000,5\n10000,9\n'),
    /differ only in request_count/,
  );
});

test('nested files beside a plain table are not counted again', async (context) => {
  const files = { 'all.csv': 'threads,tps\n4,50\n', 'raw.json': '{"threads": 4, "results": {"tps": 50}}' };
  const { runs } = await discoverRuns({ paths: [writeFiles(context, files)], fault: 'none' });
  assert.equal(runs.length, 1);
});

test('a column that only differs between files can be ambiguous too', async (context) => {
  const paths = [writeFiles(context, { 'a.csv': 'tps,retries\n9,0\n', 'b.csv': 'tps,retries\n8,3\n' })];
  await assertUserError(discoverRuns({ paths, fault: 'none' }), /differ only in retries/);
  const { runs } = await discoverRuns({ paths, fault: 'none', columns: 'parameters=retries' });
  assert.deepEqual(
    runs.map(({ row }) => row.client_settings),
    ['{"retries":0}', '{"retries":3}'],
  );
});
