import { z } from '../../common/bundled/zod.js';
import { spreadsheetCsv } from '../../common/csv.js';
import { UserError } from '../../common/errors.js';
import { figures } from '../../figures/index.js';
import type { PlotOptions } from '../../notebook/plot/options.js';
import { buildPlot, renderPlot } from '../../notebook/plot/plot.js';
import { cached } from '../../results/core/query.js';
import { faultHint } from '../../results/derived/fault-hint.js';
import { leftOutWarning } from '../../results/derived/left-out.js';
import { reportSections } from '../report/content.js';
import { type PageFigure, prepareFigure } from '../report/page-figure.js';
import { runViews } from '../report/run-view.js';
import type { Tabular } from '../report/tabular.js';
import type { ExplorerData } from './database.js';

/** The page shows or draws at most this many rows of a query. CSV downloads have no such limit, nor do requests that set `allRows`. */
const MAX_ROWS = 5_000;
/** A run with more requests is thinned. */
const MAX_RUN_REQUESTS = 100_000;

const sectionsOf = cached((data) => reportSections(data as ExplorerData));

type Handler = (
  data: ExplorerData,
  request: Record<string, string>,
  signal?: AbortSignal,
) => Promise<unknown>;

const HANDLERS: Record<string, Handler> = {
  '/rows': async (data, { sql = '', allRows }, signal) => {
    const { names, rows } = await data.select(sql, signal);
    return {
      names,
      rows: (allRows ? rows : rows.slice(0, MAX_ROWS)).map((row) => row.map(toJsonCell)),
      total: rows.length,
      warning: (await faultHint(data, sql)) ?? (await leftOutWarning(data, sql)),
    };
  },
  '/csv': async (data, { sql = '' }, signal) => {
    const result = await data.select(sql, signal);
    return spreadsheetCsv(result.names, asObjects(result));
  },
  '/plot': async (data, { sql = '', mark, x, y, color }, signal) => {
    const result = await data.select(sql, signal);
    if (result.rows.length > MAX_ROWS)
      throw new UserError(`${result.rows.length} rows, expected at most ${MAX_ROWS}: aggregate them in SQL`);
    const options = { mark, x, y, ...(color && { color }) } as PlotOptions<Record<string, unknown>>;
    const built = await buildPlot(asObjects(result), options);
    if ('missing' in built) throw new UserError(`there is nothing to draw: ${built.missing}`);
    // the page has no options of `plot` but its menus
    const notes = built.source.notes.map((note) =>
      note.replace('add interval: true', 'use avg and GROUP BY'),
    );
    return (await renderPlot({ ...built.source, notes }, built.rows, '')).spec;
  },
  '/sections': sectionsOf,
  '/run': async (data, { run = '' }) => (await runViews(data, [run], MAX_RUN_REQUESTS))[0],
  '/figures': async (data, { run = '' }) => {
    const runFigures: PageFigure[] = [];
    for (const figure of figures.filter(({ ofRun }) => ofRun))
      runFigures.push(...(await prepareFigure(data, figure, run)));
    return runFigures;
  },
};

/** Handles a request of the page, and returns CSV or JSON. @throws UserError for an unknown path, a malformed request, or a DuckDB error */
export async function handleRequest(
  data: ExplorerData,
  path: string,
  body: unknown,
  signal?: AbortSignal,
): Promise<string> {
  const handler = HANDLERS[path];
  const { success, data: request } = z.record(z.string(), z.string()).safeParse(body);
  if (!handler || !success) throw new UserError(`unknown or malformed request: ${path}`);
  const response = await handler(data, request, signal);
  if (typeof response === 'string') return response;
  return JSON.stringify(response, (_, one) => (typeof one === 'bigint' ? String(one) : one));
}

/** JSON has no Infinity and no NaN. */
function toJsonCell(value: unknown): unknown {
  return typeof value === 'number' && !Number.isFinite(value) ? String(value) : value;
}

function asObjects({ names, rows }: Tabular): Record<string, unknown>[] {
  return rows.map((row) => Object.fromEntries(names.map((name, i) => [name, row[i]])));
}
