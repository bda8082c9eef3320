// The one message for an unclear file: the problem, its columns with a few values, and a query to edit.

import type { UserError } from '../common/errors.js';
import { ImportRefusal } from './import-refusal.js';
import { draftQuery } from './query/draft.js';
import { type FileColumn, viewFile } from './query/file-columns.js';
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
  return new ImportRefusal(problem, draftQuery(view, file), view.source);
}

function valuesText({ values }: FileColumn): string {
  const texts = values.map((value) =>
    JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? Number(part) : part)),
  );
  const text = [...new Set(texts)].slice(0, SHOWN_VALUES).join(', ');
  return text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}…` : text;
}
