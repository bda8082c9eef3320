// The one message for an unclear file: the problem, its columns with a few values, and a query to edit if one runs.

import { UserError } from '../common/errors.js';
import { scratchFolder } from '../common/files.js';
import { ImportRefusal } from './import-refusal.js';
import { draftQuery } from './query/draft.js';
import { type FileColumn, viewFile } from './query/file-columns.js';
import { findRunsOfQuery } from './query/find.js';
import type { UnclearFile } from './unclear-file.js';

const SHOWN_COLUMNS = 40;
const SHOWN_VALUES = 4;
const SHOWN_CHARACTERS = 110;

export async function refusalFor(file: UnclearFile): Promise<UserError> {
  const view = await viewFile(file.path, file.likely.folder);
  if (!view?.columns.some(({ values }) => values.length > 0)) return file;
  const shown = view.columns.slice(0, SHOWN_COLUMNS);
  const width = Math.max(...shown.map(({ name }) => name.length));
  const lines = shown.map((column) => `  ${column.name.padEnd(width)}  ${valuesText(column)}`);
  const omitted =
    view.columns.length > shown.length ? [`  and ${view.columns.length - shown.length} more`] : [];
  const problem = [file.message, 'Its columns, with some values:', ...lines, ...omitted].join('\n');
  const query = draftQuery(view, file);
  return new ImportRefusal(problem, (await doesRun(query)) ? query : undefined, view.source);
}

async function doesRun(query: string): Promise<boolean> {
  using scratch = await scratchFolder();
  try {
    await findRunsOfQuery({ paths: [], query }, scratch.path);
    return true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

function valuesText({ values }: FileColumn): string {
  const texts = values.map((value) =>
    JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? Number(part) : part)),
  );
  const text = [...new Set(texts)].slice(0, SHOWN_VALUES).join(', ');
  return text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}…` : text;
}
