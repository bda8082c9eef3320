import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ESCAPED_START, unescapeFormula } from '../common/formulas.js';
import { readText } from '../common/read-text.js';
import { parseDataPackage } from './datapackage.js';
import { literal } from './duck.js';
import { PACKAGE_FILE } from './files.js';
import type { TableDef } from './schema.js';

/** Spreadsheets write CRLF, numbers such as 1.7E+18, and dates such as 5/1/2026 12:00. A text cell may have these too. */
const SPREADSHEET_TRACES = /\r|\dE\+\d|\d[/.]\d\d?[/.]\d{4} \d\d?:/;

export interface CsvFile {
  /** The names of the columns. Undefined if another program has rewritten the file, for example with quotes or semicolons. */
  readonly header: string[] | undefined;
  /** Wraps SQL that reads these columns of the file, so that it gives the true text of cells that `pack` has escaped. */
  withTrueText(from: string, columns: readonly string[]): string;
}

export function inspectCsv(folder: string, table: TableDef): CsvFile {
  const bytes = readFileSync(join(folder, table.file));
  const text = bytes.toString().replace(/^\ufeff/, '');
  // a dataset has no datapackage.json while it is being made
  const isOriginal = () =>
    !existsSync(join(folder, PACKAGE_FILE)) ||
    resourceIn(folder, table.file)?.hash === `sha256:${hash('sha256', bytes)}`;
  const [header] = /^[a-z0-9_]+(,[a-z0-9_]+)*(?=\n)/.exec(text) ?? [];
  const isEscaped = text.includes("'") && resourceIn(folder, table.file)?.formulasEscaped;
  return {
    header: SPREADSHEET_TRACES.test(text) && !isOriginal() ? undefined : header?.split(','),
    withTrueText(from, columns) {
      if (!isEscaped) return from;
      const texts = table.columns
        .filter(({ name, type }) => type === 'VARCHAR' && columns.includes(name))
        .map(({ name }) => `regexp_replace("${name}", ${literal(ESCAPED_START)}, '\\1') as "${name}"`);
      return texts.length > 0 ? `(select * replace (${texts.join(', ')}) from ${from})` : from;
    },
  };
}

/** Returns the true text of a cell in a file of `folder`, which may be a package. */
export function trueText(folder: string, file: string, cell: string): string {
  const unescaped = unescapeFormula(cell);
  return unescaped !== cell && resourceIn(folder, file)?.formulasEscaped ? unescaped : cell;
}

function resourceIn(folder: string, file: string) {
  const path = join(folder, PACKAGE_FILE);
  if (!existsSync(path)) return undefined;
  return parseDataPackage(readText(path), path).resources.find((one) => one.path === file);
}
