import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { textLayoutOf, textProblems } from '../../../test/helpers/figures/text-boxes.js';
import { svgSize } from '../../figures/render/svg.js';
import { openDataset } from '../data/data.js';
import { panels } from './panels.js';
import { plot } from './plot.js';

const RUNS = 'fault,role,threads,tps,mean_ms\nnone,,8,400,2\nflood,leader,8,100,8\nflood,follower,8,360,3\n';
const data = await openDataset(await ingestLogs(afterFile, { 'runs.csv': RUNS }));
afterAll(() => data.close());

test.for([1, 2])('in %d columns, figures and a plot keep their texts, and none overlap', async (columns) => {
  const own = plot(await data.frame('performance'), {
    mark: 'bar',
    x: 'mean_ms',
    y: 'setting',
    labels: true,
    title: 'Mine',
  });
  const figures = [data.figure('leader-throughput'), data.figure('follower-throughput')];
  const { svg, spec, caption } = await panels([...figures, own], { columns });
  const layout = await textLayoutOf(spec);
  const [leader, follower, mine] = [/25%/, /90%/, /^Mine$/].map((pattern) =>
    layout.texts.find(({ text }) => pattern.test(text)),
  );
  assert.ok(leader && follower && mine);
  assert.equal(follower.top > leader.bottom, columns === 1);
  assert.ok(mine.top > follower.bottom);
  assert.deepEqual(textProblems(layout), []);
  assert.equal(Math.round(svgSize(svg)[0]), 672);
  assert.match(caption ?? '', /on the leader.*on a follower/);
});
