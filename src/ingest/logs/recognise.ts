// Finds the layout of a log of requests.

import { ISO_TIME } from './dates.js';
import { type Head, objectIn } from './head.js';
import { layoutOfJsonLines } from './json-lines.js';
import type { Layout, Refusal } from './layout.js';
import type { Told } from './options.js';
import { layoutOfTable, NO_COLUMN, NO_READING } from './table.js';
import { csvTables, headerlessTable } from './tables.js';
import { TOOLS } from './tools/index.js';

/** A file with a row for each request. */
export interface LogFile extends Pick<Head, 'path' | 'isGzip'> {
  layout: Layout;
  needsDecoding: boolean;
}

export function logFileOf({ path, isGzip, isPlainText }: Head, layout: Layout, told: Told): LogFile {
  const isOneRun = told.columns.run?.name === NO_COLUMN;
  return {
    path,
    isGzip,
    layout: { ...layout, zone: layout.zone ?? told.timeZone, isCaptured: told.isCaptured, isOneRun },
    needsDecoding: layout.convert !== undefined || isGzip || !isPlainText,
  };
}

/** Undefined unless a known load tool wrote the file. */
export function toolLayoutOf(head: Head, told: Told): Layout | Refusal | undefined {
  for (const read of TOOLS.flatMap(({ readers }) => readers)) {
    const layout = read(head, told);
    if (!layout) continue;
    const hasFixedColumns = 'tool' in layout && layout.tool && layout.tool !== 'JMeter';
    const usedRoles = 'otherColumns' in layout ? ['run'] : ['run', 'lag', 'retries'];
    if (hasFixedColumns && Object.keys(told.columns).some((role) => !usedRoles.includes(role)))
      layout.notes.push(`the columns of ${layout.tool} are known, so --columns is not used for it`);
    return layout;
  }
  return undefined;
}

/** @throws UserError if it is a log, but the user has to tell more about it */
export function plainLayoutOf(head: Head, told: Told): Layout | Refusal {
  const firstLine = head.lines.find((line) => line.trim()) ?? '';
  if (objectIn(firstLine)) return layoutOfJsonLines(head, told);
  if (/^\s*[[{]\s*(\{|$)/.test(firstLine)) return NO_READING;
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
      refusal: 'has no header (--columns takes numbers from 1, as in time=1,throughput=2)',
    };
  return widest ?? NO_READING;
}
