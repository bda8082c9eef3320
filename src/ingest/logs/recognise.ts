import { type Head, objectIn, readHead } from './head.js';
import type { Layout, Refusal } from './layout.js';
import type { Told } from './options.js';
import { layoutOfTable } from './table.js';
import { csvTables, jsonTable, parquetTable } from './tables.js';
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
    isGzip || encoding !== 'utf-8' || bytes[0] === 0xef || /\r[^\n]/.test(bytes.toString('latin1'));
  return { path, isGzip, encoding, layout, needsDecoding };
}

async function layoutOf(head: Head, told: Told): Promise<Layout | Refusal> {
  if (head.bytes.toString('latin1', 0, 4) === 'PAR1') {
    const table = await parquetTable(head.path).catch(() => undefined);
    return table
      ? layoutOfTable(table, told)
      : { refusal: 'is a Parquet file that is cut off, damaged or compressed as a whole', isOfTool: true };
  }
  const firstLine = head.lines.find((line) => line.trim());
  if (firstLine === undefined) return { refusal: 'is empty: expected a row for each request' };
  for (const tool of TOOLS) {
    const layout = tool(head, told);
    if (!layout) continue;
    const hasFixedColumns = 'tool' in layout && layout.tool !== 'JMeter';
    if (hasFixedColumns && Object.keys(told.columns).some((role) => role !== 'lag' && role !== 'retries'))
      layout.notes.push(`the columns of ${layout.tool} are known, so --columns is not used for it`);
    return layout;
  }
  const refusal = refusalOf(head);
  if (refusal) return refusal;
  if (objectIn(firstLine)) return layoutOfTable(jsonTable(head, told), told);
  let widest: (Refusal & { width: number }) | undefined;
  for (const table of csvTables(head)) {
    const layout = layoutOfTable(table, told);
    if (!('refusal' in layout)) return layout;
    const width = table.columns.filter(({ name }) => name).length;
    if (width > (widest?.width ?? 0)) widest = { ...layout, width };
  }
  return (
    widest ?? {
      refusal:
        'is no log of requests: expected a table whose first line names its columns, such as sent_s,latency_ms, or the log of pgbench, k6, vegeta, hey, YCSB, go-ycsb or JMeter',
    }
  );
}
