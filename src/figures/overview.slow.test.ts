import assert from 'node:assert/strict';
import { test } from 'vitest';
import { cellTextsIn } from '../tools/testing/drawn-marks.js';
import { openTotals, specOf } from '../tools/testing/five-plots.js';

const table = (followerP99: string) => `
  fault,role,throughput,mean_ms,p99_ms
  none,,1000,1,2
  backup,leader,500,2,40
  backup,follower,1000,1,${followerP99}`;

test('the overview shows p99 latency, unless another statistic is chosen', async (t) => {
  const data = await openTotals(t, table('2'));
  assert.match(String(cellTextsIn(await specOf(data, 'overview'))[1]), /: 20×/);
  assert.match(String(cellTextsIn(await specOf(data, 'overview', { statistic: 'mean' }))[1]), /: 2\.0×/);
});

test('the overview shows mean latency if a fault lacks p99', async (t) => {
  const data = await openTotals(t, table(''));
  assert.match(String(cellTextsIn(await specOf(data, 'overview'))[1]), /: 2\.0×/);
});
