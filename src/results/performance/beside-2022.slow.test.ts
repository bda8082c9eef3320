import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openSynthetic } from '../../../test/helpers/data/synthetic-dataset.js';
import { published } from '../derived/published.js';
import { comparePublished } from './beside-2022.js';

test('published values are relative to the value without a fault in their own figure', () => {
  const rows = published();
  const find = (figure: string, label: string) =>
    rows.find((row) => row.figure === figure && row.label === label)!;
  assert.equal(rows.length, 54);
  assert.equal(find('leader-throughput', 'Slow CPU').ratio, 65772 / 562905);
  assert.equal(find('leader-latency', 'Mem Contention').ratio, 0.967998 / 0.865786);
  assert.equal(find('memory-levels', '30MB').value, 381969 / 60);
  assert.equal(find('baseline', '1 worker').ratio, 1);
});

test('our value is relative to our own baseline', async (context) => {
  const data = await openSynthetic(context, {
    operations: 60_000,
    keep: ({ scenario, workers }) =>
      scenario === 'slow-cpu-leader' || (scenario === 'baseline' && workers === 9),
  });
  const rows = await comparePublished(data);
  const find = (figure: string, label: string) =>
    rows.find((row) => row.figure === figure && row.label === label)!;
  // in the made-up data, three CPU hogs leave 0.12 of the baseline's reads
  assert.ok(Math.abs(find('leader-throughput', 'Slow CPU').oursRatio!.value - 0.12) < 0.01);
  assert.ok(Math.abs(find('cpu-levels', '2 cores').oursRatio!.value - 0.3) < 0.01);
  assert.equal(find('leader-throughput', 'Baseline').oursRatio!.value, 1);
  assert.equal(find('follower-throughput', 'Mem Contention').ours, null);
});
