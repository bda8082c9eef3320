// The one message for an unclear file: the problem, its columns with a few values, and a query that selects them.

import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { UserError } from '../common/errors.js';
import { isInside } from '../common/paths.js';
import { literal } from '../dataset/duck.js';
import { ImportRefusal } from './import-refusal.js';
import { endingOf, filesIn } from './query/data-files.js';
import { dataTableOf } from './query/data-table.js';
import type { FileColumn } from './query/file-columns.js';
import type { UnclearFile } from './unclear-file.js';

const SHOWN_COLUMNS = 40;
const SHOWN_VALUES = 4;
const SHOWN_CHARACTERS = 110;

/** @param paths the files and folders that the user gave */
export async function refusalFor(
  file: UnclearFile,
  paths: readonly string[],
  scratch: string,
): Promise<UserError> {
  const given = paths.find((path) => resolve(path) === resolve(file.path) || isInside(path, file.path));
  const ending = endingOf(file.path);
  const isRead = (path: string) => paths.includes(path) || endingOf(path) === ending;
  const files = paths.flatMap(filesIn).filter(isRead);
  const otherEndings = new Set(
    paths
      .flatMap(filesIn)
      .filter((path) => !isRead(path))
      .map(endingOf),
  );
  const { columns } = await dataTableOf([file.path], scratch);
  if (!columns.some(({ values }) => values.length > 0)) return file;
  const ofFiles: FileColumn[] = files.length > 1 ? [{ sql: 'filename', values: files }] : [];
  const all = [...ofFiles, ...columns];
  const shown = all.slice(0, SHOWN_COLUMNS);
  const width = Math.max(...shown.map(({ sql }) => sql.length));
  const lines = shown.map((column) => `  ${column.sql.padEnd(width)}  ${valuesText(column)}`);
  const omitted = all.length > shown.length ? [`  and ${all.length - shown.length} more`] : [];
  const leftOut =
    otherEndings.size > 0
      ? [
          `The query leaves out the files that end in ${[...otherEndings].map(literal).join(', ')}. To read those, name their ending in data(…)`,
        ]
      : [];
  const problem = [file.message, 'Its columns, with some values:', ...lines, ...omitted, ...leftOut].join(
    '\n',
  );
  const items = shown.map(({ sql, alias }) => (alias ? `${sql} as ${alias}` : sql));
  const table = paths.some((path) => statSync(path).isDirectory()) ? `data(${literal(ending)})` : 'data';
  return new ImportRefusal(problem, `select ${items.join(', ')} from ${table}`, given ?? file.path);
}

function valuesText({ values }: FileColumn): string {
  const texts = values.map((value) =>
    JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? Number(part) : part)),
  );
  const text = [...new Set(texts)].slice(0, SHOWN_VALUES).join(', ');
  return text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}…` : text;
}
