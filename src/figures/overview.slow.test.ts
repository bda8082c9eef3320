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

test('the heading says "relative to no fault" only if there is a run without a fault', async (t) => {
  const headingOf = async (rows: string) => {
    const data = await openTotals(t, `fault,role,throughput\ncrash,leader,300\ncrash,follower,800\n${rows}`);
    return /"(Performance with a fault[^"]*)"/.exec(JSON.stringify(await specOf(data, 'overview')))?.[1];
  };
  assert.equal(await headingOf('none,,900'), 'Performance with a fault, relative to no fault');
  assert.equal(await headingOf(''), 'Performance with a fault');
});
