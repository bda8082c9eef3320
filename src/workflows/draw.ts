import { basename, resolve } from 'node:path';
import { sourceOf } from '../dataset/source.js';
import { figuresOf } from '../figures/index.js';
import { chooseFigures, renderFigures } from '../figures/output/figures.js';
import type { FigureOutcome } from '../figures/output/pages.js';
import { misleadingNames } from '../figures/parts/aliases.js';
import { openDataset } from '../open/dataset.js';
import { pageTopOf } from '../pages/page-top.js';
import { orEmpty } from '../results/core/query.js';
import { exampleRuns } from '../results/runs/examples.js';

/** Draws all figures of a dataset that was just measured. */
export async function drawDataset(
  folder: string,
  out: string,
  formerNames: 'all' | 'true of their picture' = 'all',
): Promise<FigureOutcome[]> {
  // one thread is enough for the short queries, and leaves the other cores for drawing
  const data = await openDataset(folder, { threads: '1' });
  try {
    const shown = await orEmpty(exampleRuns(data).then(({ runs }) => runs.map(({ fault }) => fault)));
    return await renderFigures({
      chosen: chooseFigures(await figuresOf(data), []),
      answer: { ...(await pageTopOf(data)), source: sourceOf(folder) },
      hasAllFigures: true,
      includesAliases: true,
      exceptNames: formerNames === 'all' ? [] : misleadingNames(shown),
      sourceOf: () => sourceOf(folder),
      theme: 'light',
      dataset: basename(resolve(folder)),
      open: async () => data,
      out,
    });
  } finally {
    data.close();
  }
}
