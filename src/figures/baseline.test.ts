import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../tools/testing/after-file.js';
import { openSynthetic } from '../tools/testing/synthetic-dataset.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import baseline from './baseline.js';
import loadCurve from './load-curve.js';
import { widthInPx } from './render/width.js';

const data = await openSynthetic(afterFile, { operations: 60_000 });

for (const width of ['column', 454, 'full'] as const)
  test(`width ${width}: the published, recomputed and measured points are drawn, some with their workers beside them`, async () => {
    const layout = await layoutAt(baseline.spec(await baseline.query(data, {}), widthInPx(width)), width);
    assert.deepEqual(textProblems(layout), []);
    assert.equal(layout.points!.length, 16 + 15 + 16);
    // points are in the order of their loads, so the two curves of 2022 alternate
    for (const placeOf of [
      (workers: number) => Math.max(0, 2 * workers - 3),
      (workers: number) => 30 + workers,
    ])
      for (const workers of [1, 2, 4, 8, 16]) {
        const point = layout.points![placeOf(workers)]!;
        const isNear = ({ left, top }: typeof point) => Math.hypot(left - point.left, top - point.top) < 26;
        assert.ok(
          layout.texts.some((one) => one.text === String(workers) && isNear(one)),
          `${workers} workers`,
        );
      }
  });

test('the load curve has the same throughput as the baseline, not a ratio', async () => {
  const answer = await baseline.query(data, { without2022: true });
  const [, perS] = /"per_s":([\d.]+)/.exec(JSON.stringify(baseline.spec(answer)))!;
  assert.ok(JSON.stringify(loadCurve.spec(await loadCurve.query(data, {}))).includes(`"value":${perS}`));
});
