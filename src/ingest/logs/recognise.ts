import { seriesIn } from '../series/recognise.js';
import { hasTotals, totalsTableIn } from '../totals/recognise.js';
import { ISO_TIME } from './dates.js';
import { type Head, objectIn, readHead } from './head.js';
import { layoutOfJsonLines } from './json-lines.js';
import type { Layout, Refusal } from './layout.js';
import type { Told } from './options.js';
import { layoutOfTable, NO_COLUMN } from './table.js';
import { csvTables, headerlessTable, parquetTable } from './tables.js';
import { TOOLS } from './tools/index.js';
import { refusalOf } from './tools/refused.js';

/** A file with a row for each request. */
export interface LogFile extends Pick<Head, 'path' | 'isGzip' | 'encoding'> {
  layout: Layout;
  needsDecoding: boolean;
}

/** Tells from the beginning of a file how to read it. @throws UserError if it is a log, but the user has to tell more about it */
export async function recognise(path: string, told: Told): Promise<LogFile | Refusal> {
  const head = readHead(path);
  const layout = await layoutOf(head, told);
  if ('refusal' in layout) return layout;
  const { isGzip, encoding, bytes } = head;
  const needsDecoding =
    layout.convert !== undefined ||
    isGzip ||
    encoding !== 'utf-8' ||
    bytes[0] === 0xef ||
    /\r[^\n]/.test(bytes.toString('latin1'));
  return {
    path,
    isGzip,
    encoding,
    layout: { ...layout, zone: layout.zone ?? told.timeZone, isCaptured: told.isCaptured },
    needsDecoding,
  };
}

const ONLY_TOTALS: Refusal = { refusal: 'has only totals, and no single requests' };
export const ONLY_SERIES: Refusal = { refusal: 'is a time series, and has no single requests' };

async function layoutOf(head: Head, told: Told): Promise<Layout | Refusal> {
  if (head.bytes.toString('latin1', 0, 4) === 'PAR1') {
    const table = await parquetTable(head.path).catch(() => undefined);
    if (table && (await seriesIn(head, told))) return ONLY_SERIES;
    if (table && hasTotals(table, told)) return ONLY_TOTALS;
    return table
      ? layoutOfTable(table, told)
      : { refusal: 'is a Parquet file that is cut off, damaged or compressed as a whole', isOfTool: true };
  }
  const firstLine = head.lines.find((line) => line.trim());
  if (firstLine === undefined) return { refusal: 'is empty: expected a row for each request' };
  for (const read of TOOLS.flatMap(({ readers }) => readers)) {
    const layout = read(head, told);
    if (!layout) continue;
    const hasFixedColumns = 'tool' in layout && layout.tool && layout.tool !== 'JMeter';
    const usedRoles = 'otherColumns' in layout ? ['run'] : ['lag', 'retries'];
    if (hasFixedColumns && Object.keys(told.columns).some((role) => !usedRoles.includes(role)))
      layout.notes.push(`the columns of ${layout.tool} are known, so --columns is not used for it`);
    return layout;
  }
  const refusal = refusalOf(head);
  const mayBeSeries = !refusal?.isOfTool || told.totalsColumns !== undefined;
  if (mayBeSeries && (await seriesIn(head, told))) return ONLY_SERIES;
  if (refusal) return refusal;
  if (totalsTableIn(head, told)) return ONLY_TOTALS;
  if (objectIn(firstLine)) return layoutOfJsonLines(head, told);
  const names = Object.values(told.columns).flatMap(({ name }) => (name === NO_COLUMN ? [] : name));
  const headerless = headerlessTable(head);
  if (headerless && names.length > 0 && names.every((name) => /^\d+$/.test(name)))
    return layoutOfTable(headerless, told);
  let widest: (Refusal & { width: number }) | undefined;
  for (const table of csvTables(head)) {
    const layout = layoutOfTable(table, told);
    if (!('refusal' in layout)) return layout;
    const width = table.columns.filter(({ name }) => name).length;
    if (width > (widest?.width ?? 0)) widest = { ...layout, width };
  }
  if (
    headerless?.columns.some(({ examples: [first = ''] }) => /^[\d.,]+$/.test(first) || ISO_TIME.test(first))
  )
    return {
      refusal: `has no header: its first line is ${JSON.stringify(firstLine.slice(0, 80))}. Name its columns by their numbers, like this: --columns start=1:s,latency=2:ms,outcome=3`,
    };
  return (
    widest ?? {
      refusal: `is no log of requests: expected a table whose first line names its columns, such as sent_s,latency_ms, or the log of one of these: ${TOOLS.map(({ name }) => name).join(', ')}`,
    }
  );
}
