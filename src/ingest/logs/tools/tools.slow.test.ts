import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../../test/helpers/rejects.js';

/** 2027-01-15T08:00:00.001Z */
const START_MS = 1_800_000_000_001;

/** What really happened. Each tool below writes it down in its own way. Times are in ms, and the status 0 means no answer. */
const TRUTH = [
  { at: 0, took: 4, method: 'GET', status: 200, error: '' },
  { at: 100, took: 25, method: 'PUT', status: 204, error: '' },
  { at: 200, took: 2, method: 'PUT', status: 503, error: 'Service Unavailable' },
  { at: 300, took: 3, method: 'PUT', status: 502, error: 'Bad Gateway' },
  { at: 400, took: 1, method: 'GET', status: 0, error: 'connection refused' },
  { at: 500, took: 1000, method: 'PUT', status: 0, error: 'request timeout' },
].map((one) => ({ ...one, start: START_MS + one.at, end: START_MS + one.at + one.took }));
type Request = (typeof TRUTH)[number];

const REQUESTS = [
  'read ok 0-4',
  'write ok 100-125',
  'write fail 200-202',
  'write unknown 300-303',
  'read fail 400-401',
  'write unknown 500-1500',
];
const REASONS = [null, null, 'refused', 'error', 'unconnected', 'lost'];
const ERRORS = TRUTH.map(({ error }) => error || null);

const text = (...lines: (string | string[])[]) => `${lines.flat().join('\n')}\n`;
const inParis = (ms: number) => new Date(ms + 3_600_000).toISOString().replace('Z', '+01:00');

const k6Csv = (time: (ms: number) => string | number) =>
  text(
    'metric_name,timestamp,metric_value,error,expected_response,method,status',
    TRUTH.flatMap(({ end, took, error, method, status }) => [
      `http_reqs,${time(end)},1.000000,${error},${!error},${method},${status}`,
      `http_req_duration,${time(end)},${took}.000000,${error},${!error},${method},${status}`,
    ]),
  );
const k6Metric = (metric: string) => JSON.stringify({ type: 'Metric', data: { name: metric }, metric });
const k6Point = (metric: string, ms: number, value: number, tags: object = {}) =>
  JSON.stringify({ metric, type: 'Point', data: { time: inParis(ms), value, tags } });
const k6Request = ({ end, took, error, method, status }: Request) =>
  k6Point('http_req_duration', end, took, {
    expected_response: String(!error),
    method,
    status: String(status),
    ...(error && { error }),
  });

const vegetaRow = ({ start, status, took, error }: Request, seq: number) =>
  `${start}000000,${status},${took}000000,12,345,"${error}",,,${seq}`;
const vegetaHit = ({ start, status, took, error, method }: Request, seq: number) => ({
  seq,
  code: status,
  timestamp: inParis(start),
  latency: took * 1e6,
  bytes_out: 12,
  error,
  method,
});
const vegetaCsv = text(TRUTH.map((one, i) => `${vegetaRow(one, i)},${one.method},http://a/,`));
const vegetaJson = (more: object) =>
  text(TRUTH.map((one, i) => JSON.stringify({ ...more, ...vegetaHit(one, i) })));

const jmeter = (time: 'start' | 'end') =>
  text(
    'timeStamp,elapsed,label,responseCode,responseMessage,threadName,success,Latency',
    TRUTH.map((one) => {
      const { took, method, status, error } = one;
      return `${one[time]},${took},${method},${status},${error || 'OK'},Users 1-1,${!error},1`;
    }),
    `${START_MS},1500,all,,"Number of samples in transaction : 6, number of failing samples : 4",Users 1-1,false,0`,
  );

/** A log, and what it tells besides the truth above. */
type Example = [tool: string, log: string, more?: { errors?: (string | null)[]; isInParis?: boolean }];
const HTTP_LOGS: Record<string, Example> = {
  'k6 in CSV with ms': ['k6', k6Csv(String)],
  'k6 in CSV with µs': ['k6', k6Csv((ms) => `${ms}000`)],
  'k6 in CSV with ns': ['k6', k6Csv((ms) => `${ms}000000`)],
  'k6 in CSV with dates': ['k6', k6Csv(inParis), { isInParis: true }],
  'k6 in JSON': [
    'k6',
    text(k6Metric('http_req_duration'), k6Point('vus', START_MS, 1), TRUTH.map(k6Request)),
    { isInParis: true },
  ],
  'k6 in JSON that was filtered for its points': ['k6', text(TRUTH.map(k6Request)), { isInParis: true }],
  'vegeta in CSV': ['vegeta', vegetaCsv],
  'vegeta in JSON': ['vegeta', vegetaJson({ attack: '' }), { isInParis: true }],
  'vegeta in JSON without the name of the attack': ['vegeta', vegetaJson({}), { isInParis: true }],
  JMeter: [
    'JMeter',
    jmeter('start'),
    { errors: TRUTH.map(({ status, error }) => (error ? `${status} ${error}` : null)) },
  ],
};

for (const [name, [tool, log, { errors = ERRORS, isInParis } = {}]] of Object.entries(HTTP_LOGS)) {
  test(`each request and each outcome is read: ${name}`, async (context) => {
    // a time of day without a zone is in the zone of the log's dates
    const injectAt = isInParis ? '09:00:00.251' : '08:00:00.251Z';
    const { requests, column, runs, lines, facts } = await readLog(context, log, { injectAt });
    assert.deepEqual(requests, REQUESTS);
    assert.deepEqual(column('reason'), REASONS);
    assert.deepEqual(column('error'), errors);
    assert.deepEqual(
      column('dueNs'),
      TRUTH.map(({ start }) => BigInt(start) * 1_000_000n),
    );
    assert.deepEqual(column('lagMs'), [0, 0, 0, 0, 0, 0]);
    const { client_version, arrivals, started_at, inject_at_s, duration_s } = runs[0]!;
    assert.deepEqual(
      [client_version, arrivals, started_at, inject_at_s, duration_s],
      [tool, 'closed', '2027-01-15T08:00:00.001Z', 0.25, 1.501],
    );
    assert.equal(facts[0]!.acknowledgedWrites, 1);
    const count = log.split('\n').length - 1;
    assert.deepEqual(lines, [[count, 6, count - 6, 0]]);
  });
}

const K6_HEADER = 'metric_name,timestamp,metric_value,expected_response,method,status';

test('an iteration that k6 dropped was due, and never sent; those left at its end were not due', async (context) => {
  const csv = text(
    K6_HEADER,
    `http_req_duration,${START_MS + 4},4.000000,true,GET,200`,
    `dropped_iterations,${START_MS + 100},1.000000,,,`,
    `dropped_iterations,${START_MS + 900},37.000000,,,`,
  );
  const json = text(
    k6Metric('dropped_iterations'),
    k6Request(TRUTH[0]!),
    k6Point('dropped_iterations', START_MS + 100, 1),
    k6Point('dropped_iterations', START_MS + 900, 37),
  );
  const { requests, column, facts } = await readLog(context, { 'a.csv': csv, 'b.json': json });
  assert.deepEqual(requests, ['read ok 0-4', 'request dropped 100', 'read ok 0-4', 'request dropped 100']);
  assert.deepEqual(column('attempt'), [1, 0, 1, 0]);
  assert.deepEqual(column('lagMs'), [0, null, 0, null]);
  assert.equal(facts[0]!.acknowledgedWrites, 0);
});

test('the script of k6 says which status is a success, and --values can add to that', async (context) => {
  const log = text(
    K6_HEADER,
    `http_req_duration,${START_MS + 1},1,true,GET,404`,
    `http_req_duration,${START_MS + 11},1,false,PUT,302`,
    `http_req_duration,${START_MS + 21},1,false,PUT,409`,
  );
  const { requests } = await readLog(context, log);
  assert.deepEqual(requests, ['read ok 0-1', 'write unknown 10-11', 'write fail 20-21']);
  const told = await readLog(context, log, { values: 'ok=409,read=put' });
  assert.deepEqual(told.requests, ['read ok 0-1', 'read unknown 10-11', 'read ok 20-21']);
});

test('whole seconds in k6’s CSV flag the run', async (context) => {
  const rows = 'http_req_duration,1800000000,4.5,200\n'.repeat(5);
  const { runs, notes } = await readLog(context, `metric_name,timestamp,metric_value,status\n${rows}`);
  assert.equal(runs[0]!.run_flags, 'whole_seconds');
  assert.match(notes, /K6_CSV_TIME_FORMAT/);
});

test('JSON that shares some keys with k6 or vegeta is a plain table', async (context) => {
  const row = (more: object) => text(JSON.stringify({ sent_s: 0, latency_ms: 4, ...more }));
  const { runs } = await readLog(context, {
    'a.json': row({ type: 'read', metric: 'latency', data: 'x' }),
    'b.json': row({ type: 'Point', data: 'x' }),
    'c.json': row({ type: 'Point', metric: 'latency' }),
    'd.json': row({ seq: 0, code: 200 }),
  });
  assert.deepEqual(
    runs.map(({ client_version }) => client_version),
    [null, null, null, null],
  );
});

test('an old vegeta names no method', async (context) => {
  const { requests, column } = await readLog(context, text(TRUTH.map(vegetaRow)));
  assert.deepEqual(
    requests,
    REQUESTS.map((one) => one.replace(/^\w+/, 'request')),
  );
  assert.deepEqual(column('reason'), REASONS);
});

test('vegeta is recognised although its first answer is very long', async (context) => {
  const body = 'QUJD'.repeat(20_000);
  const { requests } = await readLog(context, {
    'a.csv': text(`${START_MS}000000,200,4000000,0,60000,,"${body}",,0,GET,http://a/,`),
    'b.json': text(JSON.stringify({ attack: 'big', ...vegetaHit(TRUTH[0]!, 0), body })),
  });
  assert.deepEqual(requests, ['read ok 0-4', 'read ok 0-4']);
});

test('an answer that vegeta could not read to its end is no success, despite its status', async (context) => {
  const cut = { ...TRUTH[1]!, error: 'unexpected EOF' };
  const { requests } = await readLog(context, text(JSON.stringify(vegetaHit(cut, 0))));
  assert.deepEqual(requests, ['write unknown 0-25']);
});

test('the time of JMeter is the start, unless it is told to be the end', async (context) => {
  assert.match((await readLog(context, jmeter('start'))).notes, /--columns end=timeStamp/);
  const { requests, notes } = await readLog(context, jmeter('end'), { columns: 'end=timeStamp' });
  assert.deepEqual(requests, REQUESTS);
  assert.doesNotMatch(notes, /--columns/);
  await assertUserError(readLog(context, jmeter('end'), { columns: 'kind=verb' }), /no column verb/);
});

test('the threads of JMeter are its clients, and its other columns can be switched off', async (context) => {
  const log = (names: string, ...rows: string[]) =>
    text(
      `timeStamp,elapsed,${names}`,
      rows.map((row, i) => `${START_MS + 10 * i},4,${row}`),
    );
  const { requests, column, runs } = await readLog(context, {
    'a.jtl': log('threadName,success', 'Users 1-2,true', 'Users 1-1,false', 'Users 1-2,true'),
    'b.jtl': log('responseCode,success', '503,false'),
    'c.jtl': log('label', 'read'),
  });
  assert.deepEqual(requests, [
    'request ok 0-4',
    'request unknown 10-14',
    'request ok 20-24',
    'request fail 0-4',
    'read ok 0-4',
  ]);
  assert.deepEqual([column('client'), runs[0]!.workers], [[0, 1, 0, null, null], 2]);
});

test('hey counts from its own start, and is said to omit failures', async (context) => {
  const log = text(
    'response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset',
    TRUTH.filter(({ status }) => status > 0).map(
      ({ at, took, status }) =>
        `${took / 1000},0.0001,0.0002,0.0003,0.0004,0.0005,${status},${(300 + at) / 1000}`,
    ),
  );
  const { requests, column, runs, notes } = await readLog(context, log);
  assert.deepEqual(requests, [
    'request ok 0-4',
    'request ok 100-125',
    'request fail 200-202',
    'request unknown 300-303',
  ]);
  assert.deepEqual(column('error'), [null, null, '503', '502']);
  assert.equal(column('dueNs')[0], 300_000_000n);
  assert.deepEqual([runs[0]!.client_version, runs[0]!.started_at], ['hey', null]);
  assert.match(notes, /without a response/);
});

const ycsbBlock = (name: string, ...rows: [endMs: number, us: number][]) => [
  `${name} latency raw data: op, timestamp(ms), latency(us)`,
  ...rows.map(([endMs, us]) => `${name},${START_MS + endMs},${us}`),
];
const goYcsbRow = (name: string, startMs: number, us: number) => `${name},${START_MS + startMs}000,${us}`;

const YCSB_LOGS: Record<string, [log: string, errors: string[]]> = {
  YCSB: [
    text(
      'Loading workload...',
      ycsbBlock('UPDATE-FAILED', [1500, 1_000_000]),
      ycsbBlock('READ', [4, 4000]),
      '[READ], Average, 4000',
      ycsbBlock('READ-NOT_FOUND', [401, 1000]),
      ycsbBlock('INSERT', [125, 25_000]),
      ['Intended-READ', 'READ-MODIFY-WRITE', 'VERIFY', 'CLEANUP'].flatMap((name) =>
        ycsbBlock(name, [4, 4000]),
      ),
    ),
    ['READ-NOT_FOUND', 'UPDATE-FAILED'],
  ],
  'go-ycsb': [
    text(
      'Run finished, takes 1.5s',
      'operation,timestamp_us,latency_us',
      goYcsbRow('UPDATE_ERROR', 500, 1_000_000),
      goYcsbRow('READ', 0, 4000),
      goYcsbRow('READ_ERROR', 400, 1000),
      goYcsbRow('INSERT', 100, 25_000),
      ['TOTAL', 'READ_MODIFY_WRITE'].map((name) => goYcsbRow(name, 0, 4000)),
    ),
    ['READ_ERROR', 'UPDATE_ERROR'],
  ],
};

for (const [tool, [log, errors]] of Object.entries(YCSB_LOGS)) {
  test(`${tool} has each operation once, and does not tell whether a failed one took effect`, async (context) => {
    const { requests, column, runs } = await readLog(context, log);
    assert.deepEqual(requests, [
      'read ok 0-4',
      'write ok 100-125',
      'read unknown 400-401',
      'write unknown 500-1500',
    ]);
    assert.deepEqual(column('error'), [null, null, ...errors]);
    assert.deepEqual([runs[0]!.client_version, column('dueNs')[0]], [tool, BigInt(START_MS) * 1_000_000n]);
    const told = await readLog(context, log, { values: `read=insert,fail=${errors[1]}` });
    assert.deepEqual([told.requests[1], told.requests[3]], ['read ok 100-125', 'write fail 500-1500']);
  });
}

test('a file to which YCSB has appended a second run is refused', async (context) => {
  const log = text(ycsbBlock('READ', [4, 4000]), ycsbBlock('READ', [100_004, 4000]));
  await assertUserError(readLog(context, log), /several runs.*measurement\.raw\.output_file/);
});

test('--columns is said to be of no use for a tool', async (context) => {
  const { requests, notes } = await readLog(context, vegetaCsv, { columns: 'end=timestamp:ms' });
  assert.deepEqual(requests, REQUESTS);
  assert.match(notes, /--columns is not used/);
});
