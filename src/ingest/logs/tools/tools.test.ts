import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../tools/testing/logs.js';
import { assertUserError } from '../../../tools/testing/rejects.js';

const point = (metric: string, time: string, value: number, tags: object) =>
  JSON.stringify({ metric, type: 'Point', data: { time: `2027-01-15T09:00:${time}+01:00`, value, tags } });
const hit = (time: string, code: number, latency: number, method: string, error: string) =>
  JSON.stringify({
    attack: '',
    seq: 0,
    code,
    timestamp: `2027-01-15T09:00:${time}Z`,
    latency,
    bytes_out: 0,
    error,
    method,
  });

/** Each tool saw a read that took 4 ms, and 100 ms after it a write that got no answer in 1 s. */
const LOGS: [string, string[]][] = [
  [
    'k6',
    [
      'metric_name,timestamp,metric_value,error,expected_response,method,status',
      'http_reqs,1800000000004,1.000000,,true,GET,200',
      'http_req_duration,1800000000004,4.000000,,true,GET,200',
      'http_req_duration,1800000001100,1000.000000,request timeout,false,PUT,0',
    ],
  ],
  [
    'k6',
    [
      '{"type":"Metric","data":{"name":"http_req_duration"},"metric":"http_req_duration"}',
      point('http_req_duration', '00.004', 4, { expected_response: 'true', method: 'GET', status: '404' }),
      point('vus', '01', 1, {}),
      point('http_req_duration', '01.1', 1000, { expected_response: 'false', method: 'PUT', status: '0' }),
    ],
  ],
  [
    'vegeta',
    [
      '1800000000000000001,200,4000000,0,0,,,,0,GET,http://a/,',
      '1800000000100000001,0,1000000000,0,0,"Put ""http://a/"": EOF",,,1,PUT,http://a/,',
    ],
  ],
  ['vegeta', [hit('00', 200, 4e6, 'GET', ''), hit('00.1', 200, 1e9, 'PUT', 'unexpected EOF')]],
  [
    'YCSB',
    [
      'UPDATE-FAILED latency raw data: op, timestamp(ms), latency(us)',
      'UPDATE-FAILED,1800000001100,1000000',
      'READ latency raw data: op, timestamp(ms), latency(us)',
      'READ,1800000000004,4000',
      'Intended-READ,1800000000004,4000',
      'READ-MODIFY-WRITE,1800000001100,1100000',
      'CLEANUP,1800000002000,1',
    ],
  ],
  [
    'go-ycsb',
    [
      'operation,timestamp_us,latency_us',
      'TOTAL,1800000000000000,4000',
      'UPDATE_ERROR,1800000000100000,1000000',
      'READ,1800000000000000,4000',
    ],
  ],
  [
    'JMeter',
    [
      'timeStamp,elapsed,label,responseCode,responseMessage,threadName,success,Latency',
      '1800000000000,4,read,200,OK,Users 1-1,true,1',
      '1800000000100,1000,write,Non HTTP response code: java.net.SocketTimeoutException,Read timed out,Users 1-1,false,0',
      '1800000000000,1100,both,,"Number of samples in transaction : 2, number of failing samples : 1",Users 1-1,false,0',
    ],
  ],
];

for (const [tool, lines] of LOGS) {
  test(`the log of ${tool} in ${lines[0]!.startsWith('{') ? 'JSON' : 'CSV'} has each request once`, async (context) => {
    const read = await readLog(context, `${lines.join('\n')}\n`);
    assert.deepEqual(read.requests, ['read ok 0-4', 'write unknown 100-1100']);
    assert.deepEqual(
      [read.runs[0]!.client_version, read.lines],
      [tool, [[lines.length, 2, lines.length - 2, 0]]],
    );
  });
}

test('hey counts from its own start, and is said to omit failures', async (context) => {
  const header = 'response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset';
  const { requests, notes } = await readLog(
    context,
    `${header}\n0.004,0,0,0,0,0,200,0.3\n0.002,0,0,0,0,0,503,0.4\n`,
  );
  assert.deepEqual(requests, ['request ok 0-4', 'request fail 100-102']);
  assert.match(notes, /no row for a request without an answer/);
});

test('whole seconds in k6’s CSV flag the run', async (context) => {
  const rows = 'http_req_duration,1800000000,4.5,200\n'.repeat(5);
  const { runs, notes } = await readLog(context, `metric_name,timestamp,metric_value,status\n${rows}`);
  assert.equal(runs[0]!.run_flags, 'whole_seconds');
  assert.match(notes, /K6_CSV_TIME_FORMAT/);
});

const PGBENCH = {
  'log.71': '0 1 4000 0 1800000000 4000 90\n0 2 skipped 0 1800000000 500000 0\n',
  'log.71.1': '1 1 1000000 1 1800000001 100000 80\n1 2 failed 1 1800000001 200000 0\n1 3 20 1 1800000001 30',
  'log.95': '0 1 3000 0 1800000009 3000 70\n',
  'log.99': '',
  'summary.txt': 'pgbench (17.2)\n',
};

test('the threads of pgbench are one run, and its restarts are one on request', async (context) => {
  const { runs, requests, notes } = await readLog(context, PGBENCH, { values: 'read=0,write=1' });
  assert.deepEqual(
    runs.map(({ run_id, arrivals, workers }) => `${run_id} ${arrivals} ${workers}`),
    ['log.71 open 2', 'log.95 open 1'],
  );
  assert.deepEqual(requests.slice(0, 4), [
    'read ok 0-4',
    'write ok 100-1100',
    'read dropped 500',
    'write fail 1200',
  ]);
  assert.match(notes, /cut off/);
  const joined = await readLog(context, PGBENCH, { oneRun: true });
  assert.deepEqual([joined.runs.length, joined.requests.at(-1)], [1, 'request ok 9000-9003']);
});

test('a pgbench that has fallen behind its schedule lasts until its last answer', async (context) => {
  const log = '0 1 4000 0 1800000000 4000 90\n0 2 7000000 0 1800000008 0 6990000\n';
  assert.equal((await readLog(context, log)).runs[0]!.duration_s, 8.001);
});

test('retries in pgbench’s seventh field make no open loop', async (context) => {
  const log = '0 1 4000 0 1800000000 4000 0\n0 2 4000 0 1800000000 9000 2\n';
  assert.equal((await readLog(context, log)).runs[0]!.arrivals, 'closed');
  assert.equal((await readLog(context, log, { columns: 'lag=7' })).runs[0]!.arrivals, 'open');
});

test('files without single requests are refused by name, with what to do', async (context) => {
  const heading = 'READ latency raw data: op, timestamp(ms), latency(us)\n';
  const files: [string, RegExp][] = [
    ['1800000000 7 20925 78887607 1828 6517\n', /pgbench with --aggregate-interval.*--log alone/],
    ['[OVERALL], RunTime(ms), 10\n', /default output of YCSB.*measurementtype=raw/],
    [
      '\x7f\x03\x01\x01\x06Result\x01\x00\x01\x0c\x01\x06Attack\x01\x0c\x00\x01\x03Seq',
      /vegeta encode --to csv/,
    ],
    ['<?xml version="1.0"?>\n<testResults version="1.2">\n', /JMeter in XML/],
    ['Timestamp,User Count,Type,Name\n', /Locust/],
    ['sysbench 1.0.20\n', /sysbench/],
    [
      `${heading}READ,1800000000004,4000\n${heading}READ,1800000100004,4000\n`,
      /several runs, because YCSB appends/,
    ],
  ];
  for (const [content, message] of files) await assertUserError(readLog(context, content), message);
});
