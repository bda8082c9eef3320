import { basename } from 'node:path';
import { readDataPackage } from '../dataset/datapackage.js';
import type { Dataset } from '../dataset/open.js';
import { defaultTitle, isDefaultTitle, titleInFolder } from '../dataset/title.js';
import { mainFigureNames } from '../figures/output/main-figure.js';
import { openingOf } from '../format/findings/opening.js';
import type { PageTop } from '../format/page/header.js';
import { setupLine } from '../format/setup/line.js';
import { allRuns } from '../results/runs/run.js';

/** @param relabel renames systems and faults */
export async function pageTopOf(data: Dataset, relabel = (text: string) => text): Promise<PageTop> {
  const { title } = await readDataPackage(data.folder);
  const runs = await allRuns(data);
  const folder = basename(data.folder);
  const isDerived = isDefaultTitle(title, runs, folder);
  return {
    title: isDerived ? relabel(titleInFolder(defaultTitle(runs), folder)) : title,
    setup: relabel(await setupLine(data)),
    opening: await openingOf(data, relabel),
    mainFigures: await mainFigureNames(data),
  };
}
