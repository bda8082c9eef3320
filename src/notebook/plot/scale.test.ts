import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Drawing } from '../display/drawing.js';
import { plot } from './plot.js';

const waits = [
  { node: 'raft1', fault: 'stop', ms: 10 },
  { node: 'raft2', fault: 'stop', ms: 40 },
  { node: 'raft3', fault: 'pause', ms: 500 },
];
const y = { field: 'ms', scale: 'log' } as const;

test('bars and areas begin at the end of a logarithmic axis, and even the shortest is visible', async () => {
  const [least, middle, most] = (await bars(plot(waits, { mark: 'bar', x: 'node', y }))).map(
    ({ height }) => height,
  );
  assert.ok(least! > 10 && middle! > least! && most! > middle!, `${least}, ${middle}, ${most} px high`);
  const counts = { aggregate: 'count', scale: 'log' } as const;
  for (const { height } of await bars(plot(waits, { mark: 'bar', x: 'fault', y: counts })))
    assert.ok(height > 10, `${height} px for one row or two`);
  assert.ok('svg' in (await plot(waits, { mark: 'area', x: 'node', y })));
});

test('refuses zeros and stacks on a logarithmic axis', async () => {
  const zero = [...waits, { node: 'raft4', fault: 'none', ms: 0 }];
  await assert.rejects(
    plot(zero, { mark: 'point', x: 'node', y }),
    /^UserError: ms is 0, negative or infinite in 1 of 4 rows/,
  );
  const stacked = { mark: 'bar', x: 'fault', y, color: 'node', stack: true } as const;
  await assert.rejects(plot(waits, stacked), /can only be stacked on a linear axis/);
});

test('ranges on a logarithmic scale have equal widths, and contain every value once', async () => {
  const many = Array.from({ length: 301 }, (_, i) => ({ ms: 10 ** (i / 100) }));
  const ranges = async (bin: boolean | number) => {
    const drawn = await bars(
      plot(many, { mark: 'bar', x: { field: 'ms', scale: 'log', bin }, y: { aggregate: 'count' } }),
    );
    const widths = drawn.map(({ width }) => width);
    assert.ok(Math.max(...widths) - Math.min(...widths) < 0.1, widths.join(', '));
    return drawn.map(({ label }) => Number(/Number of rows: (\d+)/.exec(label)![1]));
  };
  assert.deepEqual(await ranges(3), [100, 100, 101]);
  assert.deepEqual(await ranges(2), [200, 101]);
  const ten = await ranges(true);
  assert.ok(ten.length <= 10 && ten.length > 5, `${ten.length} ranges`);
  assert.equal(
    ten.reduce((a, b) => a + b),
    301,
  );
});

test('points, lines and colours can show ranges', async () => {
  const x = { field: 'ms', scale: 'log', bin: true } as const;
  for (const mark of ['point', 'line', 'area', 'rect'] as const)
    assert.ok('svg' in (await plot(waits, { mark, x, y: { aggregate: 'count' } })), mark);
  assert.ok('svg' in (await plot(waits, { mark: 'point', x: 'node', y: 'ms', color: x })));
});

/** The size in px and the label of each bar, from left to right. */
async function bars(drawing: Promise<Drawing>) {
  const drawn = await drawing;
  assert.ok('svg' in drawn);
  const found = drawn.svg.matchAll(
    /aria-label="([^"]*)"[^>]*aria-roledescription="bar"[^>]* d="M([\d.]+),([\d.]+)h([\d.]+)v([\d.]+)/g,
  );
  const sizes = [...found].map(([, label, left, , width, height]) => {
    return { label: label!, left: Number(left), width: Number(width), height: Number(height) };
  });
  assert.ok(sizes.length > 0, 'no bars');
  return sizes.toSorted((a, b) => a.left - b.left);
}
