import { setTimeout as pause } from 'node:timers/promises';
import type { Converter } from 'tslab/dist/converter.js';
import { packagePath } from '../../common/paths.js';
import { loadCanvas } from '../../figures/render/load-canvas.js';

import { loadModule } from '../../loader/program.js';
import { frame } from '../data/frame.js';

const SAMPLE_CELL = `import { openDataset, plot } from 'dqlite-reliability';
const rows = await (await openDataset()).frame('runs');
plot(rows, { mark: 'bar', x: 'a', y: 'b' })`;

/** Lets messages and signals in between two steps. */
const PAUSE_MS = 5;

/** Does the loading and compiling that the first cells would wait for. It runs no cell, and stops once one has arrived. */
export async function warmUp(converter: Converter, hasCell: () => boolean): Promise<void> {
  const rows = [
    { a: 1, b: 'b' },
    { a: 2, b: 'b' },
  ];
  const steps = [
    () => void loadCanvas().catch(() => {}),
    () => converter.convert('', SAMPLE_CELL),
    () => loadModule('index.js'),
    () => frame(rows),
    async () => (await import('../plot/plot.js')).plot(rows, { mark: 'bar', x: 'a', y: 'b', interval: true }),
    queryStudy,
  ];
  for (const step of steps) {
    if (hasCell()) return;
    try {
      await step();
    } catch {} // the cell that needs this reports the error
    await pause(PAUSE_MS);
  }
}

/** V8 optimizes the code behind `performance`, which is the same for every dataset. */
async function queryStudy(): Promise<void> {
  const { withDataset } = await import('../../open/dataset.js');
  const { configurationSummaries } = await import('../../results/performance/summaries.js');
  await withDataset(packagePath('data/shipped/study'), configurationSummaries);
}
