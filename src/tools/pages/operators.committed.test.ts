import assert from 'node:assert/strict';
import { test } from 'vitest';
import { waitsTable } from './operators.js';

test('the waits include every trial, as a lower bound if its run ended too soon', async () => {
  const rows = (await waitsTable()).split('\n').map((row) => row.split(' | '));
  const outageAndFailover = (fault: string, client: string) => {
    const row = rows.findIndex(([label]) => label?.includes(fault));
    const column = rows[0]!.findIndex((heading) => heading.endsWith(client));
    return [rows[row]![column], rows[row + 1]![column]];
  };
  assert.deepEqual(outageAndFailover('killed', '1.11.1'), ['5.2 s (3.7 to 7.3)', '4.7 s (3.8 to 6.2)']);
  // Eight trials recovered, after 5.6 s on average. The other two lasted at least 10.5 and 10.8 s.
  assert.equal(outageAndFailover('killed', '1.18.1')[0], 'at least 6.6 s (3.8 to 10 or more)');
  // One trial had no new leader when it ended, 13 s after the fault.
  assert.equal(outageAndFailover('stopped', 'LXD')[1], 'at least 7.0 s (4.5 to 13 or more)');
  assert.equal(outageAndFailover('freezes', 'LXD')[0], 'at least 22 s');
});
