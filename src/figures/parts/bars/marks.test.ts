import assert from 'node:assert/strict';
import { test } from 'vitest';
import { exactly } from '../layout/scale-estimate.js';
import type { Axis } from '../layout/ticks.js';
import { barLayers } from './marks.js';
import { layOutRow } from './row-layout.js';

const WIDTH = 300;
const axis: Axis = { domain: [0.1, 100], isLog: true };

/** Where the stem of a ratio starts and ends. */
function stemOf(ratio: number): { from: number; to: number } {
  const bar = exactly(ratio);
  const columns = [{ title: '', axis, cellIndex: 0 }];
  const { cells: [cell] = [] } = layOutRow(
    { label: '', cells: [{ text: `${ratio}×`, bar, reference: 1 }] },
    { columns, tablePx: WIDTH, labelPx: 0, columnPx: WIDTH },
  );
  assert.ok(cell);
  const [stems] = barLayers([{ ...cell, bar, label: '', middle: 6 }], axis, WIDTH, 12);
  const [{ from, to }] = (stems as unknown as { data: { values: [{ from: number; to: number }] } }).data
    .values;
  return { from, to };
}

test('on a log axis, a stem leads from the baseline to the dot', () => {
  assert.deepEqual(stemOf(20), { from: 1, to: 20 });
  assert.deepEqual(stemOf(0.5), { from: 1, to: 0.5 });
});

test('at the end of the axis, the stem stops before the text', () => {
  const { to } = stemOf(100);
  assert.ok(to > 30 && to < 60, String(to));
});
