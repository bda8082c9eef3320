// Loads the cells of a text table, a JSON file or a Parquet file.

import { statSync } from 'node:fs';
import { readText } from '../../common/read-text.js';
import { openDuck } from '../../dataset/duck.js';
import { queryRows } from '../../dataset/open.js';
import { EXAMPLE_ROWS, type Head, isParquet, objectIn } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import { sourceSql } from '../logs/source-sql.js';
import { meaningOf } from '../series/headings.js';
import { headingNamed, isOutage, isResult } from '../totals/headings.js';
import { type FlatRecord, jsonRecords, parseJson } from '../totals/json-records.js';
import { type Cells, cleaned } from './cells.js';
import { csvCells } from './csv-cells.js';
import { textTableIn } from './header.js';
import { withoutTotals } from './json-samples.js';
import { pivoted } from './long-table.js';

/** The first rows are enough to tell what a table is. */
type Extent = 'head' | 'whole';

export const isJson = ({ lines }: Head): boolean => /^\s*(\[\s*)?\{/.test(lines.slice(0, 3).join(''));

/** Undefined if the file is no table. */
export async function loadCells(head: Head, told: Told, extent: Extent): Promise<Cells | undefined> {
  if (isParquet(head)) return pivoted(cellsOfRecords(head.path, await parquetRecords(head.path, extent)));
  if (isJson(head)) return jsonCells(head, told, extent);
  const table = textTableIn(head, told);
  if (!table) return undefined;
  const lines = extent === 'head' ? head.lines.slice(0, 10 * EXAMPLE_ROWS) : readText(head.path).split('\n');
  return pivoted(csvCells(table, lines, extent === 'head'));
}

async function parquetRecords(path: string, extent: Extent): Promise<FlatRecord[]> {
  using duck = await openDuck({ threads: '1' });
  const limit = extent === 'head' ? `LIMIT ${EXAMPLE_ROWS}` : '';
  return await queryRows(duck, {
    sql: `SELECT coalesce(COLUMNS(*)::VARCHAR, '') FROM ${sourceSql({ format: 'parquet' }, [path])} ${limit}`,
  });
}

/** A JSON document has to be parsed whole. A larger one is no table. */
const MAX_DOCUMENT_BYTES = 20e6;

function jsonCells({ path, lines }: Head, told: Told, extent: Extent): Cells | undefined {
  const isLines = lines.length > 1 && objectIn(lines[0] ?? '') !== undefined;
  if (!isLines && statSync(path).size > MAX_DOCUMENT_BYTES) return undefined;
  const text = isLines && extent === 'head' ? lines.slice(0, EXAMPLE_ROWS).join('\n') : readText(path);
  const whole = parseJson(text, path);
  const document = told.totalsColumns?.['time'] ? withoutTotals(whole) : whole;

  const toldNames = Object.entries(told.totalsColumns ?? {}).flatMap(([role, { name }]) =>
    meaningOf(role) ? name : [],
  );
  const isWanted = (heading: string) =>
    isResult(heading) || isOutage(heading) || toldNames.some((name) => headingNamed([heading], name));
  let records = jsonRecords(document, isWanted);
  // the samples of a series may have only counts
  if (!records.some((record) => Object.keys(record).some(isWanted)) && !isLines)
    records = jsonRecords(document, (heading) => isWanted(heading) || meaningOf(heading) !== undefined);
  const [first] = [document].flat();
  const isReshaped = !Object.keys(first ?? {}).some(isWanted);
  return pivoted({ ...cellsOfRecords(path, records), isReshaped });
}

function cellsOfRecords(path: string, records: readonly FlatRecord[]): Cells {
  const names = new Set<string>();
  for (const record of records) for (const name in record) if (name) names.add(name);
  const lines = records.flatMap((record, i) => (Object.values(record).some(Boolean) ? i + 1 : []));
  const columns = [...names].map((name) => ({
    heading: cleaned(name),
    cells: lines.map((line) => cleaned(records[line - 1]?.[name] ?? '')),
  }));
  return { path, separator: ',', columns, lines, hasRecords: true };
}
