// Decides once what kind of input a file is.

import { type Head, isParquet, readHead } from './logs/head.js';
import type { Layout, Refusal } from './logs/layout.js';
import type { Told } from './logs/options.js';
import { type LogFile, logFileOf, plainLayoutOf, toolLayoutOf } from './logs/recognise.js';
import { layoutOfTable } from './logs/table.js';
import { parquetTable } from './logs/tables.js';
import { binaryFileReason, knownOutputReason } from './logs/tools/refused.js';
import { type FoundTable, tableIn } from './table/read.js';
import { summaryToolOf } from './totals/summaries/index.js';

type Kind =
  | { kind: 'log'; file: LogFile }
  | FoundTable
  | { kind: 'summary'; tool: string }
  | { kind: 'empty' }
  | ({ kind: 'unreadable' } & Refusal);

export type InputFile = Kind & { path: string };

/** @throws UserError if it is a log, but the user has to say more about it */
export async function classify(path: string, told: Told): Promise<InputFile> {
  const head = readHead(path);
  if (isParquet(head)) return { path, ...(await parquetKind(head, told)) };
  if (!head.lines.some((line) => line.trim())) return { path, kind: 'empty' };
  const found = await textKind(head, told);
  // a summary may follow any amount of other text
  const mayBeSummary = found.kind === 'unreadable' || found.kind === 'totals';
  const tool = mayBeSummary ? summaryToolOf(head, 'whole') : undefined;
  return tool ? { path, kind: 'summary', tool } : { path, ...found };
}

async function textKind(head: Head, told: Told): Promise<Kind> {
  const toolLayout = toolLayoutOf(head, told);
  if (toolLayout) return logKind(head, toolLayout, told);
  const knownOutput = knownOutputReason(head);
  const isOfTool = (knownOutput ?? summaryToolOf(head, 'head')) !== undefined;
  // the output of a tool is only read as a table if the user names its columns
  const ofTool = isOfTool && told.totalsColumns ? await tableIn(head, told) : undefined;
  if (ofTool?.kind === 'series') return ofTool;
  if (isOfTool) return { kind: 'unreadable', refusal: knownOutput ?? 'has no totals', isOfTool };
  const binary = binaryFileReason(head);
  if (binary) return { kind: 'unreadable', refusal: binary, isBinary: true };
  return (await tableIn(head, told)) ?? logKind(head, plainLayoutOf(head, told), told);
}

async function parquetKind(head: Head, told: Told): Promise<Kind> {
  const table = await parquetTable(head.path).catch(() => undefined);
  if (!table)
    return {
      kind: 'unreadable',
      refusal: 'is a Parquet file that is cut off, damaged or compressed as a whole',
      isOfTool: true,
    };
  return (await tableIn(head, told)) ?? logKind(head, layoutOfTable(table, told), told);
}

function logKind(head: Head, layout: Layout | Refusal, told: Told): Kind {
  return 'refusal' in layout
    ? { kind: 'unreadable', ...layout }
    : { kind: 'log', file: logFileOf(head, layout, told) };
}

const WITHOUT_REQUESTS = {
  series: 'is a time series, and has no single requests',
  totals: 'has only totals, and no single requests',
  summary: 'is the summary of a load tool. docs/reference/import.md#tools says how to log each request',
  empty: 'is empty',
};

/** Completes a sentence that begins with the file's path. */
export function whyNoLog(input: Exclude<InputFile, { kind: 'log' }>): string {
  return input.kind === 'unreadable' ? input.refusal : WITHOUT_REQUESTS[input.kind];
}
