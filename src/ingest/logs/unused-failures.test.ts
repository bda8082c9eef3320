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
] as const)(
  'a column with %j and %j stops the import, unless the user says that all succeeded',
  async ([usual, late, heading], context) => {
    const log = logOf(usual, late, heading);
    await assertUserError(readLog(context, log), /word for failure in 50 rows/);
    assert.equal(successesOf(await readLog(context, log, { columns: 'outcome=none' })), 300);
  },
);

test('similar words, and the phases of an experiment, are no failures', async (context) => {
  assert.equal(successesOf(await readLog(context, logOf('ferry', 'failover'))), 300);
  assert.equal(successesOf(await readLog(context, logOf('before', 'failure', 'phase'))), 300);
});

test('a query says which requests succeeded with a condition', async (context) => {
  const query = "select sent_s, latency_ms, reply = 'fine' as outcome from data";
  assert.equal(successesOf(await readLog(context, logOf('fine', 'timeout'), { query })), 250);
});
