import assert from 'node:assert/strict';
import { test } from 'vitest';
import { NOTES } from '../../src/vocabulary/notes.js';
import { afterFile } from '../helpers/after-file.js';
import { curvesIn, notesIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';

const systems = await openTotals(
  afterFile,
  `database,workers,throughput,mean_ms,p99_ms,note
  Alpha,1,100,1,5,"${NOTES.fewRequests}"
  Alpha,4,200,2,6,
  Alpha,8,300,3,7,
  Beta,1,90,2,5,
  Beta,4,120,4,8,`,
);

const textsOf = async (name: string) => curvesIn(await specOf(systems, name)).flatMap(({ texts }) => texts);

test('load-curve names each system once', async () => {
  assert.deepEqual(
    (await textsOf('load-curve')).filter((text) => /Alpha|Beta/.test(text)),
    ['Alpha', 'Beta'],
  );
});

test('of several curves, only one that ends early names a load', async () => {
  assert.deepEqual(
    (await textsOf('baseline')).filter((text) => /^\d/.test(text)),
    ['4 workers'],
  );
});

test('only a plot of the p99 has its caveat', async () => {
  assert.doesNotMatch(await captionOf(systems, 'baseline', 'long'), /1,000/);
  assert.match(await captionOf(systems, 'baseline', 'long', { statistic: 'p99' }), /1,000/);
});

test('a few scattered trials are drawn in place of error bars', async (t) => {
  const data = await openTotals(
    t,
    'workers,throughput,mean_ms\n1,60,1\n1,100,2\n1,140,3\n8,200,4\n8,300,5\n8,400,6',
  );
  const spec = await specOf(data, 'baseline');
  const [panel] = curvesIn(spec);
  assert.deepEqual([panel?.points.map(({ x }) => x), panel?.rules], [[100, 300], []]);
  assert.match(JSON.stringify(spec), /"x":140,"y":3/);
  assert.match(notesIn(spec), /3 trials \(small dots\)/);
  assert.match(await captionOf(data, 'baseline'), /3 trials; small dots/);
});
