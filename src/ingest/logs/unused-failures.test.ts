import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../tools/testing/logs.js';
import { assertUserError } from '../../tools/testing/rejects.js';

/** The last 50 of 300 rows have the second word. */
function logOf(usual: string, late: string): string {
  const rows = Array.from({ length: 300 }, (_, i) => `${i / 10},4,${i < 250 ? usual : late}\n`);
  return `sent_s,latency_ms,reply\n${rows.join('')}`;
}

test('an unused column with ok and err stops the import, and both suggestions work', async (context) => {
  const log = logOf('ok', 'err');
  await assertUserError(readLog(context, log), /column reply .* 50 rows.*outcome=reply.*outcome=none/s);
  assert.match((await readLog(context, log, { columns: 'outcome=reply' })).notes, /250 ok/);
  assert.match((await readLog(context, log, { columns: 'outcome=none' })).notes, /300 ok/);
});

test('other words for failure get a note', async (context) => {
  assert.match((await readLog(context, logOf('', 'read timed out'))).notes, /50 rows.*error=reply/);
  assert.doesNotMatch((await readLog(context, logOf('ferry', 'failover'))).notes, /word for failure/);
});
