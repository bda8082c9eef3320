import assert from 'node:assert/strict';
import { test } from 'vitest';
import { renderSpec } from '../../render/render.js';
import type { Spec } from '../../render/spec.js';
import { type Axis, encodeAxis, horizontalTicks, verticalTicks } from './ticks.js';

test.for([0.0007, 0.03, 0.26, 0.66])('a log axis of ratios from %f has a tick at 1×', (from) => {
  for (const to of [7, 30, 740, 3000, 50_000]) {
    const axis: Axis = { domain: [from, to], isLog: true, suffix: '×' };
    const horizontal = [74, 110, 200, 500].map((width) => horizontalTicks(axis, width));
    for (const ticks of [verticalTicks(axis), ...horizontal])
      assert.ok(
        ticks.some(([, label]) => label === '1×'),
        `to ${to}: ${ticks}`,
      );
  }
});

test('a narrow axis of percentages has a tick at 100%', () => {
  const ticks = horizontalTicks({ domain: [0, 135], isLog: false, suffix: '%' }, 90);
  assert.deepEqual(ticks.at(-1), [100, '100%']);
});

test('a tick that a user adds to a spec gets a label', async () => {
  const x = encodeAxis(
    { domain: [0, 2000], isLog: false, suffix: '×' },
    [
      [0, '0'],
      [500, 'limit'],
    ],
    {},
  );
  x.axis.values.push(1250.5);
  const spec = { data: { values: [{ ratio: 1 }] }, mark: 'point', encoding: { x: { field: 'ratio', ...x } } };
  assert.match((await renderSpec(spec as Spec)).svg, />0<.*>limit<.*>1,250\.5×</s);
});

test('an axis that begins below 0 has round ticks', () => {
  const ticks = horizontalTicks({ domain: [-2.47, 9.9], isLog: false }, 600);
  assert.deepEqual(
    ticks.map(([value]) => value),
    [-2, 0, 2, 4, 6, 8],
  );
});
