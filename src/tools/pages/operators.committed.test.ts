import assert from 'node:assert/strict';
import { test } from 'vitest';
import { waitsTable } from './operators.js';

test('trials that were too short to show recovery are inconclusive, and others are not', async () => {
  const rows = (await waitsTable()).split('\n').map((row) => row.split(' | '));
  const lxd = rows[0]?.indexOf('LXD') ?? -1;
  const outage = (fault: string): string => rows.find(([label]) => label?.includes(fault))?.[lxd] ?? '';
  // the endings of the unrecovered trials in data/settings: 2 too short and 1 unclear; 1 worse and 3 too short; 10 worse
  assert.match(outage('hands over'), /^0\.0\d* s.*, inconclusive in 3 of 10$/);
  assert.match(outage('is killed'), /, not recovered in 1 of 10, inconclusive in 3 of 10$/);
  assert.equal(outage('freezes'), 'not recovered');
});
