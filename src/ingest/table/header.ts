// Finds the header and the separator of a table in a text file.

import type { Head } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import type { Table } from '../logs/table.js';
import { csvTables, headerlessTable } from '../logs/tables.js';
import { meaningOf } from '../series/headings.js';
import { descriptionIn } from '../totals/headings.js';

/** The header is the line with the most names above values: a title has fewer, and a row has numbers. */
export function headerIn(head: Head): Table | undefined {
  const namesOf = ({ columns }: Table) =>
    columns.flatMap(({ name, examples }) => (/\p{L}/u.test(name) && examples.length > 0 ? name : []));
  const countKnown = (table: Table) =>
    namesOf(table).filter((name) => meaningOf(name) ?? descriptionIn(name)).length;
  const withRows = [...csvTables(head)].filter(({ columns }) =>
    columns.slice(1).some(({ examples }) => examples.length > 0),
  );
  return withRows.sort((a, b) => namesOf(b).length - namesOf(a).length || countKnown(b) - countKnown(a))[0];
}

/** A table whose columns the user names by their numbers has no header. */
export function textTableIn(head: Head, told: Told): Table | undefined {
  const names = Object.values({ ...told.columns, ...told.totalsColumns }).map(({ name }) => name);
  if (!names.some((name) => /^\d+(\+\d+)*$/.test(name))) return headerIn(head);
  return listOfNumbers(head) ?? tableBelowBanner(head) ?? headerlessTable(head);
}

function listOfNumbers({ path, lines }: Head): Table | undefined {
  if (!lines.every((line) => Number.isFinite(Number(line)))) return undefined;
  return {
    path,
    titleLines: 0,
    source: { format: 'csv', separator: ',', quote: '"', width: 1, hasHeader: false },
    columns: [{ name: '1', sql: 'c0', examples: [] }],
  };
}

const NUMERIC_ROW = /^[\d.]+(,[\d.]+)+\s*$/;

/** A load tool may print its version and options above its rows. */
function tableBelowBanner(head: Head): Table | undefined {
  const titleLines = head.lines.findIndex((line) => /^\s*-?\d/.test(line));
  if (titleLines < 1 || !NUMERIC_ROW.test(head.lines[titleLines] ?? '')) return undefined;
  const table = headerlessTable({ ...head, lines: head.lines.filter((line) => NUMERIC_ROW.test(line)) });
  return table && { ...table, titleLines };
}
