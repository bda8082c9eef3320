import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../tools/testing/after-file.js';
import { openSynthetic } from '../tools/testing/synthetic-dataset.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import baseline from './baseline.js';
import loadCurve from './load-curve.js';

const data = await openSynthetic(afterFile, { operations: 60_000 });

for (const width of ['column', 454, 'full'] as const)
  test(`width ${width}: latency is drawn against throughput, and each point has its workers beside it`, async () => {
    const answer = await baseline.query(data, { without2022: true });
    const layout = await layoutAt(baseline.spec(answer), width);
    assert.deepEqual(textProblems(layout), []);
    assert.ok(layout.texts.some(({ text }) => text === 'Throughput (requests/s)'));
    assert.equal(layout.points!.length, 16);
    for (const [i, point] of layout.points!.entries()) {
      const isNear = ({ left, top }: typeof point) => Math.hypot(left - point.left, top - point.top) < 20;
      assert.ok(
        layout.texts.some((one) => one.text === String(i + 1) && isNear(one)),
        `${i + 1} workers`,
      );
    }
  });

test('the load curve has the same throughput as the baseline, not a ratio', async () => {
  const answer = await baseline.query(data, {});
  const [, perS] = /"per_s":([\d.]+)/.exec(JSON.stringify(baseline.spec(answer)))!;
  assert.ok(JSON.stringify(loadCurve.spec(await loadCurve.query(data, {}))).includes(`"value":${perS}`));
});
