import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';

/** The last 50 of 300 rows have the second word. */
function logOf(usual: string, late: string, heading = 'reply'): string {
  const rows = Array.from({ length: 300 }, (_, i) => `${i / 10},4,${i < 250 ? usual : late}\n`);
  return `sent_s,latency_ms,${heading}\n${rows.join('')}`;
}

const successesOf = ({ requests }: { requests: string[] }) =>
  requests.filter((text) => text.includes(' ok ')).length;

test.for([
  ['ok', 'err', 'reply'],
  ['', 'read timed out', 'reply'],
  ['get', 'err', 'what'],
  ['done', 'Timeout ', 'reply'],
  ['put', 'err', 'op'],
  ['ferry', 'failover', 'reply'],
  ['true', 'false', 'committed'],
  ['0', '7', 'rc'],
  ['200', '503', 'http'],
  ['1', '2', 'status_id'],
] as const)(
  'a column with %j and %j is asked about, and both answers work',
  async ([usual, late, heading], context) => {
    const log = logOf(usual, late, heading);
    const isEmpty = usual === '';
    const options = isEmpty
      ? { columns: `error=${heading}` }
      : { columns: `outcome=${heading}`, values: `ok=${usual}` };
    await assertUserError(
      readLog(context, log),
      new RegExp(`--columns ${options.columns}.*outcome=none`, 's'),
    );
    assert.equal(successesOf(await readLog(context, log, options)), 250);
    assert.equal(successesOf(await readLog(context, log, { columns: 'outcome=none' })), 300);
  },
);

test('a usual reply beside all sorts of messages is asked about, and so are failures alone', async (context) => {
  let count = 0;
  const varied = logOf('done', 'LATE').replaceAll('LATE', () => `E${count++}`);
  await assertUserError(readLog(context, varied), /outcome=reply --values ok=done/);
  await assertUserError(readLog(context, logOf('timeout', 'timeout')), /outcome=reply/);
});

test.for([
  ['before', 'failure', 'phase'],
  ['a', 'b', 'node'],
  ['1', '2', 'conn_id'],
  ['3', '4', 'term'],
  ['/a', '/b', 'url'],
  ['0', '1', 'retries'],
  ['1', '2', 'queue_ms'],
  ['get', 'transfer', 'op'],
  ['512', '512', 'bytes'],
] as const)('%j and %j in the column %s are no outcomes', async ([usual, late, heading], context) => {
  assert.equal(successesOf(await readLog(context, logOf(usual, late, heading))), 300);
});

test('measurements, and a header that repeats, are no outcomes', async (context) => {
  const header = 'sent_s,latency_ms,bytes,mode\n';
  const rows = Array.from({ length: 300 }, (_, i) => `${i % 150 ? '' : header}${i / 10},4,${i % 40},a\n`);
  assert.equal(successesOf(await readLog(context, rows.join(''))), 300);
});

test('a query says which requests succeeded with a condition', async (context) => {
  const query = "select sent_s, latency_ms, reply = 'fine' as outcome from data";
  assert.equal(successesOf(await readLog(context, logOf('fine', 'timeout'), { query })), 250);
});
