import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { ingestLogs, readLog, writeFiles } from '../../../test/helpers/data/logs.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { withDataset } from '../../open/dataset.js';
import { writtenKeys } from './written-keys.js';

const HEADER = 'due_s,latency_ms,outcome,kind,key,value,final\n';

/** Ten writes a second for 20 s, and then a final read of each key. `found` returns what that read finds. */
function table(
  found: (i: number) => string,
  key = (i: number) => `order-${i}`,
  outcome = (_: number) => 'ok',
) {
  const numbers = [...Array(200).keys()];
  const writes = numbers.map((i) => `${i / 10},2,${outcome(i)},write,${key(i)},v${i},\n`);
  const reads = numbers.map((i) => `${50 + i / 1000},1,ok,read,${key(i)},${found(i)},true\n`);
  return HEADER + writes.join('') + reads.join('');
}

async function resultOf(t: TestContext, text: string) {
  const out = await ingestLogs(t, { 'log.csv': text }, { fault: 'crash', injectAt: '5' });
  const [row] = await withDataset(out, (data) =>
    data.query<Record<string, unknown>>(
      `SELECT lost_writes::INTEGER AS lost, verified_writes::INTEGER AS verified, unverified_writes::INTEGER AS unverified, consistency,
         round(duration_s) AS seconds, disruption_s
       FROM impact JOIN runs USING (run_id)`,
    ),
  );
  return { out, row };
}

const WHOLE = { lost: 0, verified: 200, unverified: 0, consistency: 'valid', seconds: 20, disruption_s: 0 };

test('a table with keys and final reads gets a verdict, and the wait for those reads is no outage', async (t) => {
  const { out, row } = await resultOf(
    t,
    table((i) => `v${i}`),
  );
  assert.deepEqual(row, WHOLE);
  assert.equal((await runCli(['check', '--data', out, '--max-lost', '0'])).exitCode, 0);
});

test('a write is lost if its key is gone or has another value, unless it was not acknowledged', async (t) => {
  const found = (i: number) => (i >= 60 && i < 70 ? '' : i === 100 ? 'other' : `v${i}`);
  const { out, row } = await resultOf(
    t,
    table(found, String, (i) => (i === 69 ? 'unknown' : 'ok')),
  );
  assert.deepEqual([row!['lost'], row!['verified'], row!['consistency']], [10, 189, 'invalid']);
  const { all, exitCode } = await runCli(['check', '--data', out, '--max-lost', '0']);
  assertTells(all, '10 lost');
  assert.equal(exitCode, 1);
});

test('a write that no final read has checked passes no gate', async (t) => {
  const { out, row } = await resultOf(t, table((i) => `v${i}`).replace(/.*read,order-7,.*\n/, ''));
  assert.deepEqual([row!['lost'], row!['unverified']], [0, 1]);
  const { all, exitCode } = await runCli(['check', '--data', out, '--max-lost', '0']);
  assertTells(all, 'inconclusive', '1 acknowledged write');
  assert.equal(exitCode, 1);
});

test('pandas writes the numbers of a column with gaps as 17.0, and a mark as True', async (t) => {
  const text = table((i) => `${i}.0`)
    .replace(/,v(?=\d)/g, ',')
    .replaceAll('true', 'True');
  assert.deepEqual((await resultOf(t, text)).row, WHOLE);
});

test('without marked final reads, keys and values are not checked, because a value may be anything', async (t) => {
  const { notes } = await readLog(t, 'sent_s,latency_ms,kind,key,value\n0,1,write,a,9.99\n1,1,read,a,12\n');
  assertTells(notes, 'not checked', '--columns final=NAME');
});

const MISTAKES = {
  '0,1,ok,write,,1,\n9,1,ok,read,a,1,true': /expected the key/,
  '0,1,ok,write,a,,\n9,1,ok,read,a,1,true': /expected the value that was written/,
  '0,1,ok,write,a,1,\n9,1,ok,write,a,2,true': /only a read can be final/,
  '0,1,ok,write,a,1,\n9,1,ok,read,a,1,last': /true for a final read/,
  '0,1,ok,write,a,1,\n1,1,ok,scrub,a,2,\n9,1,ok,read,a,1,true': /read or write.*--values/,
  '0,1,ok,write,a,1,\n1,1,ok,read,a,1,true\n9,1,ok,write,b,1,':
    /final reads after all other requests.* 8\.0 s/,
};
for (const [rows, message] of Object.entries(MISTAKES))
  test(`a mistake is named, and refused if the keys were asked for: ${message.source}`, async (t) => {
    const text = `${HEADER}${rows}\n`;
    await assertUserError(readLog(t, text, { columns: 'key=key' }), message);
    assert.match((await readLog(t, text)).notes, new RegExp(`not checked: .*${message.source}`));
  });

test('the keys that the toolkit reads back are those of the acknowledged writes', async (t) => {
  const rows =
    '0,1,ok,write,b,1\n1,1,unknown,write,c,1\n2,1,ok,read,d,\n3,1,ok,write,a,1\n4,1,ok,write,b,2\n';
  const folder = writeFiles(t, { 'log.csv': HEADER.replace(',final', '') + rows });
  assert.deepEqual(await writtenKeys(folder, {}), ['b', 'a']);
});
