import assert from 'node:assert/strict';
import { test } from 'vitest';
import { textLayoutOf, textProblems } from '../../../test/helpers/figures/text-boxes.js';
import { tickLabelsIn } from '../../../test/helpers/figures/tick-labels.js';
import { svgSize } from '../../figures/render/svg.js';
import { panels } from './panels.js';
import { plot } from './plot.js';

const runs = ['etcd', 'dqlite'].flatMap((system) =>
  [1, 2, 4].map((workers) => ({ system, workers, rate: 1000 * workers, ms: workers / 10 })),
);
const line = (y: 'rate' | 'ms', title: string) =>
  plot(runs, { mark: 'line', x: 'workers', y, color: 'system', title });

test.for([1, 2])('in %d columns, plots keep their titles and axes, and share a legend', async (columns) => {
  const { svg, spec } = await panels([line('rate', '(a) Rate'), line('ms', '(b) Time')], { columns });
  const layout = await textLayoutOf(spec);
  const [a, b] = layout.texts.filter(({ text }) => text.startsWith('('));
  assert.ok(a && b);
  assert.deepEqual([b.left > a.right, b.top > a.bottom], [columns === 2, columns === 1]);
  const ends = tickLabelsIn(svg).map((ticks) => ticks.at(-1));
  assert.deepEqual(ends, ['4', '4,000', '4', '0.4']);
  assert.equal(layout.texts.filter(({ text }) => text === 'etcd').length, 1);
  assert.deepEqual(textProblems(layout), []);
  assert.equal(svgSize(svg)[0], 672);
});

test('a panel keeps its own colours and notes, and does not turn names that fit', async () => {
  const x = { field: 'system' } as const;
  const bars = plot(runs, {
    mark: 'bar',
    x,
    y: 'ms',
    color: { field: 'workers', scale: 'nominal' },
    interval: true,
  });
  const { svg } = await panels([line('rate', 'Rate'), bars]);
  assert.equal(svg.match(/aria-roledescription="legend"/g)?.length, 2);
  assert.match(svg, /No interval: 6 of 6/);
  assert.doesNotMatch(svg, /rotate\(270/);
});

test('panels refuses what is no drawing, and tells of a plot without rows', async () => {
  await assert.rejects(panels([line('ms', ''), runs as never]), /panel 2 .*plot\(…\)/s);
  await assert.rejects(panels([]), /list of plots/);
  await assert.rejects(panels([line('ms', '')], { columns: 0 }), /columns is 0/);
  const empty = plot(runs.slice(0, 0), { mark: 'bar', x: 'ms', y: 'system' });
  await assert.rejects(panels([line('ms', ''), empty]).save('x.pdf'), /no rows/);
});
