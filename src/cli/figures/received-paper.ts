// A paper's file that came in a package may be from anybody. It runs no code, and reads and writes only in its dataset's folder.

import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { UserError } from '../../common/errors.js';
import { isInside } from '../../common/paths.js';
import { checksummedFiles, readDataPackage } from '../../dataset/datapackage.js';
import { isDataset } from '../../dataset/places.js';
import {
  isFigureFile,
  isSavedPlot,
  type Paper,
  type PaperEntry,
  type PaperOptions,
  SECTIONS,
  withDefaults,
} from './paper-file.js';

/** Every entry, with the defaults. */
export function allEntries(paper: Paper): PaperEntry[] {
  const entries = SECTIONS.flatMap((section) => paper[section]);
  return entries.map(([name, own]) => [name, withDefaults(own, paper.defaults)]);
}

/** Why an entry cannot travel with a dataset, whatever its data is. */
export function obstacleOf({ figure = '', sql }: PaperOptions): string | undefined {
  if (sql) return undefined;
  if (isFigureFile(figure)) return `it needs the code in ${basename(figure)}`;
  return isSavedPlot(figure) ? `${basename(figure)} is a saved plot, which has data of its own` : undefined;
}

/** @throws UserError if a dataset lists the paper's file among its own, and the file reaches beyond that dataset */
export async function confineIfReceived(paper: Paper): Promise<void> {
  const folder = await datasetThatLists(resolve(paper.file));
  if (!folder) return;
  const isWithin = (path: string) =>
    realPathOf(path) === realPathOf(folder) || isInside(realPathOf(folder), realPathOf(path));
  const refuse = (name: string, reason: string): never => {
    throw new UserError(
      `${paper.file}: ${name}: ${reason}\nA paper's file that came with a dataset runs no code, and stays in its folder. If you trust it, copy it to another name`,
    );
  };
  if (!isWithin(paper.out)) refuse('out', `it writes to ${paper.out}`);
  for (const [name, options] of allEntries(paper)) {
    const { data, query, font = [], palette } = options;
    const paths = [data ?? [], font, typeof palette === 'string' ? palette : []].flat();
    const outside = paths.find((path) => !isWithin(path));
    const obstacle = obstacleOf(options) ?? (outside && `it reads ${outside}`);
    if (obstacle) refuse(name, obstacle);
    if (query || !data || !isDataset(data)) refuse(name, 'it does not use the dataset');
  }
}

async function datasetThatLists(file: string, folder = dirname(file)): Promise<string | undefined> {
  if (isDataset(folder)) {
    const description = await readDataPackage(folder);
    const listed = [
      ...(description.attachments ?? []),
      ...checksummedFiles(description).map(({ path }) => path),
    ];
    const name = relative(folder, file).replaceAll(sep, '/').toLowerCase();
    if (listed.some((path) => path.toLowerCase() === name)) return folder;
  }
  return dirname(folder) === folder ? undefined : datasetThatLists(file, dirname(folder));
}

/** Follows the symbolic links of a path that need not exist yet. */
function realPathOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(realPathOf(dirname(resolve(path))), basename(path));
}
