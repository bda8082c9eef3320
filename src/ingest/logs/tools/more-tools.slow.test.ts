import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../../test/helpers/data/logs.js';

const T = 1_800_000_000_000;
const text = (...lines: string[]) => `${lines.join('\n')}\n`;
const tabs = (...lines: string[]) => text(...lines.map((line) => line.replaceAll('|', '\t')));

test('BenchBase heads Unix seconds with “microseconds”', async (context) => {
  const { requests, runs } = await readLog(
    context,
    text(
      'Transaction Type Index,Transaction Name,Start Time (microseconds),Latency (microseconds),Worker Id (start number),Phase Id (index in config file)',
      '6,WriteCheck,1800000000.100000,2000,8,1',
      '2,Balance,1800000030.100000,5000,3,1',
    ),
  );
  assert.deepEqual([requests, runs[0]!.workers], [['request ok 0-2', 'request ok 30000-30005'], 2]);
});

test('oha, with a last line that is whole or cut off', async (context) => {
  const log = text(
    'request-start,DNS,DNS+dialup,Response-delay,request-duration,bytes,status',
    '0.1,0,0,0.003,0.004,9,200',
  );
  const { requests } = await readLog(context, {
    'a.csv': `${log}0.2,0,0,0.001,0.002,9,503`,
    'b.csv': `${log}0.2,0,0,0.001,0.002,9,50`,
  });
  assert.deepEqual(requests, ['request ok 0-4', 'request fail 100-102', 'request ok 0-4']);
});

test('the text of Gatling, in its four layouts, without groups', async (context) => {
  const [ok, ko] = [`${T}|${T + 4}|OK| `, `${T + 10}|${T + 30}|KO|Connection refused`];
  const { requests } = await readLog(context, {
    '2.1.log': tabs(
      `Sim|id|RUN|${T}| |2.0`,
      `s|1|REQUEST||get|${T}|${T + 1}|${T + 3}|${T + 4}|OK| `,
      `s|1|REQUEST||get|${T + 10}|${T + 11}|${T + 12}|${T + 30}|KO|Connection refused`,
    ),
    '2.3.log': tabs(`RUN|Sim||id|${T}| |2.0`, `REQUEST|s|1||get|${ok}`, `REQUEST|s|1||get|${ko}`),
    '3.3.log': tabs(
      `RUN|Sim|id|${T}| |3.3.1`,
      `USER|s|1|START|${T}|${T}`,
      `REQUEST|1||say "hi|${ok}`,
      `REQUEST|1||get|${ko}`,
    ),
    '3.9.log': `${tabs(
      'ASSERTION|AAEB',
      `RUN|Sim|id|${T}| |3.9.5`,
      `REQUEST|g|get|${ok}`,
      `REQUEST|g|get|${ko}`,
      `GROUP|g|${T}|${T + 30}|24|KO`,
    )}REQUEST\tg\tget\t${T}\t18`,
  });
  assert.deepEqual(requests, Array(4).fill(['request ok 0-4', 'request fail 10-30']).flat());
});

const TRANSACTION = 'Number of samples in transaction : 1, number of failing samples : 0';

test('JMeter’s transactions and sub-results are no further requests, in CSV and in XML', async (context) => {
  const rows = [
    `${T},9,GET,200,OK,t 1-1,text,true`,
    `${T},4,GET-0,302,Found,t 1-1,text,true`,
    `${T + 4},5,GET-1,200,OK,t 1-1,text,true`,
    `${T + 10},3,step-0,503,"A & ""B""",t 1-1,text,false`,
    `${T + 10},3,step,200,"${TRANSACTION}",t 1-1,,false`,
  ];
  const sample = (ms: number, t: number, label: string, more = 's="true" rc="200" rm="OK"') =>
    `<httpSample t="${t}" ts="${T + ms}" lb="${label}" ${more} tn="t 1-1"`;
  const { requests, column, notes } = await readLog(context, {
    'a.jtl': text(
      'timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success',
      ...rows,
    ),
    'b-no-header.jtl': text(...rows).trimEnd(),
    'c-unfinished.xml': text(
      '<?xml version="1.0" encoding="UTF-8"?>',
      '<testResults version="1.2">',
      `${sample(0, 9, 'GET')}>`,
      `  ${sample(0, 4, 'old')}/>${sample(4, 5, 'new')}><responseData>&lt;sample/&gt;</responseData></httpSample>`,
      '</httpSample>',
      `<sample t="3" ts="${T + 10}" lb="step" s="false" rm="${TRANSACTION}">`,
      `  ${sample(10, 3, 'step-0', 's="false" rc="503" rm="A &amp; &quot;B&#x22;"')}/>`,
      '</sample>',
      '<httpSample t="3" ts="18',
    ),
  });
  assert.deepEqual(requests, Array(3).fill(['read ok 0-9', 'request fail 10-13']).flat());
  assert.deepEqual(column('error').filter(Boolean), Array(3).fill('503 A & "B"'));
  assert.match(notes, /left out 2 rows of sub-results, such as GET-0/);
  await assert.rejects(readLog(context, text(rows[4]!)), /only the sums of transaction controllers/);
});

test('YCSB’s names that begin with Raw mean the same', async (context) => {
  const block = (name: string, us: number) => [
    `${name} latency raw data: op, timestamp(ms), latency(us)`,
    `${name},${T + us / 1000},${us}`,
  ];
  const { requests } = await readLog(
    context,
    text(
      ...['RawREAD', 'RawIntended-READ', 'RawCLEANUP', 'RawUPDATE-FAILED'].flatMap((name, i) =>
        block(name, 1000 * (i + 1)),
      ),
    ),
  );
  assert.deepEqual(requests, ['read ok 0-1', 'write unknown 0-4']);
});

test('a loop around curl has only a time and a status', async (context) => {
  const { requests, runs } = await readLog(context, {
    'a.log': text('1800000000 200', '1800000001 000'),
    'b.log': text('1800000000.000000000,200', '1800000001.000000000,000'),
    'c.log': text('[2027-01-15 09:00:00] HTTP 200', '[2027-01-15 09:00:01] HTTP 000'),
    'd.log': text('23:59:59 - up', '00:00:00 - down'),
    'e.csv': text('timestamp,status', '2027-01-15T09:00:00+01:00,200', '2027-01-15T09:00:01+01:00,000'),
    'f.csv': text('time_s;ok', '0;true', '1;false'),
    'g.csv': text('My probe', 'status, host, time', '200, a, 1800000000', '000, a, 1800000001'),
  });
  assert.deepEqual(requests, Array(7).fill(['request ok 0-0', 'request unknown 1000-1000']).flat());
  assert.deepEqual(new Set(runs.map(({ run_flags }) => run_flags)), new Set(['no_latency']));
  await assert.rejects(readLog(context, text('1800000000 200', 'curl: (7) Failed')), /line 2.*curl: \(7\)/);
  const unnamed = text('time_s,took,status', '0,3,200');
  await assert.rejects(readLog(context, unnamed), /no known headings/);
  const wide = await readLog(context, unnamed, { columns: 'latency=none' });
  assert.deepEqual(wide.requests, ['request ok 0-0']);
});

test('a damaged file gets no words of DuckDB', async (context) => {
  for (const damaged of [
    text('0 1 1000 0 1800000000 5', '0 2 1000 0 99999999999999999 5'),
    text(
      '{"attack":"","seq":0,"code":200,"timestamp":"2027-01-15T09:00:00Z","latency":1,"bytes_out":0}',
      '{"latency":"slow"}',
    ),
    text('sent_s,latency_ms', '0,1', `1,${'9'.repeat(5_000_000)}`),
    text('sent_ns,latency_ns', '1,1', '9223372036854775800,100'),
  ])
    await assert.rejects(readLog(context, damaged), ({ name, message }) => {
      assert.doesNotMatch(message, /Error|overflow|cast|INT64/i);
      return name === 'UserError';
    });
});
