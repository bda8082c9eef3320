// Draws seeded experiments of any shape, and compares the marks in Vega's scene graph with the CSV file and with the truth.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { groupBy } from '../../src/common/group.js';
import { figuresOf } from '../../src/figures/index.js';
import { openDataset } from '../../src/open/dataset.js';
import { merge } from '../../src/sharing/rewrite/merge.js';
import { ingestLogs } from '../helpers/data/logs.js';
import { randomExperiment, runsCsv, type TrueConfiguration } from '../helpers/data/made-up-experiment.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import {
  emptyNames,
  hiddenHarm,
  isMeasured,
  type ListedMean,
  leftOut,
  listedMeans,
  missingMark,
  skippedPoints,
  wrongErrorBar,
  wrongNames,
  wrongStyles,
  wrongValues,
} from '../helpers/figures/figure-properties.js';
import { type DrawnFigure, drawScene } from '../helpers/figures/scene.js';
import { seeds } from '../helpers/scaled.js';

async function openExperiment(t: TestContext, experiment: readonly TrueConfiguration[]) {
  const sources = groupBy(experiment, ({ source }) => source);
  const folders: string[] = [];
  for (const own of sources.values()) folders.push(await ingestLogs(t, { 'runs.csv': runsCsv(own) }));
  const folder = sources.has('') ? String(folders[0]) : join(temporaryFolder(t), 'merged');
  if (!sources.has('')) await merge(folders, folder, undefined, false, { names: [...sources.keys()] });
  const data = await openDataset(folder);
  t.onTestFinished(() => data.close());
  return data;
}

test.for(seeds({ small: 24, full: 700 }))(
  'the figures of experiment %i agree with its runs',
  async (seed, t) => {
    const experiment = randomExperiment(seed);
    t.skip(!experiment.some(isMeasured));
    const data = await openExperiment(t, experiment);
    const roles =
      seed % 2 === 0 ? ['leader-throughput', 'follower-latency'] : ['leader-latency', 'follower-throughput'];
    const sweeps = (await figuresOf(data)).filter(({ isMain }) => isMain).map(({ name }) => name);

    const problems: string[] = [];
    const withoutFault: DrawnFigure[] = [];
    let inLoadCurve: ListedMean[] = [];
    for (const name of ['overview', 'baseline', 'load-curve', ...roles, 'severity-levels', ...sweeps]) {
      const figure = await drawScene(data, name);
      if (!figure) continue;
      const listed = await listedMeans(figure, data, experiment);
      if (name === 'load-curve') inLoadCurve = listed;
      const found = [
        ...listed.flatMap((mean) => wrongValues(mean, experiment)),
        ...listed.flatMap((mean) => missingMark(mean, figure)),
        ...listed.flatMap((mean) => wrongErrorBar(mean, figure)),
        ...skippedPoints(figure),
        ...leftOut(figure, listed, experiment, inLoadCurve),
        ...wrongNames(listed, figure),
        ...wrongStyles(figure),
        ...emptyNames(figure),
      ];
      if (name === 'overview') found.push(...hiddenHarm(figure, experiment));
      // the overview never leaves out its last fault
      const faults = new Set(listed.flatMap(({ truth }) => (truth.role ? truth.fault : [])));
      if (name === 'overview' && figure.pages > 1 && faults.size > 1)
        found.push(`takes ${figure.pages} pages`);
      if (['baseline', 'load-curve'].includes(name)) withoutFault.push(figure);
      problems.push(...found.map((problem) => `${name}: ${problem}`));
    }
    assert.deepEqual([...new Set([...problems, ...wrongStyles(...withoutFault)])], []);
  },
);
