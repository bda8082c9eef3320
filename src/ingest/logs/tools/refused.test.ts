import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../../test/helpers/rejects.js';

/** The beginning of a file, and what the refusal must name. */
const FILES: [string | Buffer, RegExp][] = [
  ['1800000000 17 20925 78887607 1828 6517\n', /pgbench with --aggregate-interval.*--log alone/],
  ['pgbench (17.2)\n', /pgbench, but ends before its totals/],
  ['starting vacuum\ntransaction type: <builtin>\n', /output of pgbench/],
  ['  http_req_duration......: avg=4ms\n', /summary of k6.*--out json/],
  ['{"root_group": {}}\n', /summary of k6/],
  ['{"root_group" : {}}\n', /summary of k6/],
  ['Requests      [total, rate, throughput]  40, 10.2, 9.2\n', /report of vegeta.*vegeta encode/],
  ['{"latencies":{"total":1}}\n', /report of vegeta/],
  ['\x7f\x03\x01\x01\x06Result\x01\x00\x01\x0c\x01\x06Attack\x01\x0c\x00\x01\x03Seq', /gob.*vegeta encode/],
  ['[OVERALL], RunTime(ms), 10\n', /totals of YCSB that cannot be read/],
  ['READ   - Takes(s): 9.9, Count: 40\n', /totals of go-ycsb that cannot be read/],
  [Buffer.from('\0\0\0\0\x063.13.5\0'), /binary log.*Gatling/],
  ['Summary:\n\nResponse time histogram:\n', /summary of hey.*-o csv/],
  ['Running 10s test\n  Thread Stats   Avg      Stdev\n', /wrk/],
  ['Type,Name,Request Count\n', /Locust/],
  ['[ 10s ] thds: 2 tps: 174.80\n', /sysbench/],
  ['4 Connections per thread\n', /memtier/],
  ['#[Histogram log format version 1.3]\n', /HdrHistogram/],
  ['{\n  "ClientId": 10,\n  "Input": {\n', /etcd.*start_ns,end_ns/],
  ['PK\x03\x04', /workbook.*CSV UTF-8/],
  [Buffer.from([1, 0, 2]), /not text/],
  ['[{"sent_s": 0, "latency_ms": 1}]\n', /no known headings/],
  [' [\n  {"sent_s": 0}\n]\n', /no known headings/],
  ['{\n  "sent_s": 0\n}\n', /no known headings/],
  ['PAR1 and no more', /Parquet.*cut off/],
  ['Dear reader\n', /no known headings/],
];

test('files without single requests are refused by name, with what to do', async (context) => {
  for (const [content, message] of FILES) await assertUserError(readLog(context, content), message);
});

test('a table is not refused for quoting such a file', async (context) => {
  const quotes = [
    'pgbench (17.2)',
    'Requests [total, rate]',
    '{"latencies":{',
    '[OVERALL], RunTime',
    'READ - Takes(s): 1',
    'Response time histogram:',
    ' Thread Stats Avg',
    'Timestamp,User Count',
    'sysbench 1',
    '[ 1s ] thds: 2',
    'ALL STATS',
    '#[Histogram log format',
    '[{',
    '1800000000 1 2 3 4 5',
  ];
  const rows = quotes.map((quote, i) => `${i};1;said ${quote}\n`);
  const { requests } = await readLog(context, `sent_s;latency_ms;error\n${rows.join('')}`);
  assert.equal(requests.length, quotes.length);
});
