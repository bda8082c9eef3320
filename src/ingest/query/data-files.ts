// Finds the files that a query calls `data`.

import { readdirSync, statSync } from 'node:fs';
import { extname, join, sep } from 'node:path';
import { naturalOrder } from '../../common/natural-order.js';
import { isParquet, readHead } from '../logs/head.js';
import { binaryFileReason } from '../logs/tools/refused.js';

const NO_RESULTS = /^(\.|~\$|node_modules$|mapping\.csv$)|\.(md|ipynb|sql|svg)$/i;

/** A folder stands for its files that have the ending of the largest one. */
export function dataFilesIn(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => !name.split(sep).some((part) => NO_RESULTS.test(part)))
    .sort(naturalOrder)
    .map((name) => ({ file: join(path, name), stats: statSync(join(path, name), { throwIfNoEntry: false }) }))
    .flatMap(({ file, stats }) => (stats?.isFile() ? { file, size: stats.size } : []));
  const largest = files.toSorted((a, b) => b.size - a.size).find(({ file }) => mayBeTable(file));
  return files.map(({ file }) => file).filter((file) => largest && endingOf(file) === endingOf(largest.file));
}

/** The number in `client.3` is no ending. */
const endingOf = (file: string): string => extname(file).replace(/^\.\d+$/, '');

function mayBeTable(file: string): boolean {
  const head = readHead(file);
  return isParquet(head) || !binaryFileReason(head);
}
