// Finds the files that a query calls `data`.

import { readdirSync, statSync } from 'node:fs';
import { dirname, extname, join, sep } from 'node:path';
import { UserError } from '../../common/errors.js';
import { naturalOrder } from '../../common/natural-order.js';
import { literal } from '../../dataset/duck.js';
import { PACKAGE_FILE } from '../../dataset/files.js';

const NO_RESULTS = /^(\.|~\$|node_modules$|mapping\.csv$)/;

/** `a.CSV`, `a.csv.gz` and `a.csv.3` end in `.csv`. */
export const endingOf = (file: string): string => extname(file.toLowerCase().replace(/(\.\d+)?(\.gz)?$/, ''));

export function filesIn(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' });
  const datasets = names.filter((name) => name.endsWith(sep + PACKAGE_FILE)).map(dirname);
  return names
    .filter((name) => !datasets.some((dataset) => name.startsWith(dataset + sep)))
    .filter((name) => !name.split(sep).some((part) => NO_RESULTS.test(part)))
    .sort(naturalOrder)
    .map((name) => join(path, name))
    .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
}

/** @param endings those that the query names. They only choose among the files of a folder */
export function dataFilesIn(path: string, endings: readonly string[]): string[] {
  const all = filesIn(path);
  const found = [...new Set(all.map(endingOf))];
  const wanted = endings.length === 0 && found.length === 1 ? found : endings;
  const files = all.filter((file) => file === path || wanted.includes(endingOf(file)));
  if (files.length > 0) return files;
  if (all.length === 0) throw new UserError(`${path} has no files`);
  const choices = found.map((ending) => `data(${literal(ending)})`).join(' or ');
  throw new UserError(
    `${path} has files with the endings ${found.map(literal).join(', ')}. Name those to read: in place of data, write ${choices}`,
  );
}
