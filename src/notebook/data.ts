import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { closestName, UserError, unknownName } from '../common/errors.js';
import { openDataset as open, withDataset } from '../compat/open.js';
import { QUERY_TABLES } from '../compat/tables.js';
import type { Dataset, QueryParameters } from '../dataset/open.js';
import { EXAMPLE, findDataset, listDatasets, REFERENCE, refuseLeftOutOfPackage } from '../dataset/places.js';
import { type FigureName, figures, figuresOf } from '../figures/index.js';
import { faultHint } from '../results/derived/fault-hint.js';
import { leftOutWarning } from '../results/derived/left-out.js';
import type { Rows } from './declarations.js';
import {
  type Drawing,
  type DrawingOptions,
  drawFigure,
  type PendingDrawing,
  pendingDrawing,
} from './drawing.js';
import type { Frame } from './frame.js';

/** `sql` and `query` refuse queries with more rows than this. A million rows take about a gigabyte. */
const MAX_ROWS = 1_000_000;

/** The open datasets, so that stopping a cell can interrupt their queries. */
export const openDatasets = new Set<Dataset>();

/** The queries that have no answer yet. A cell waits for them. */
export const runningQueries = new Set<Promise<unknown>>();

export interface Data extends Omit<Dataset, 'frame'> {
  /**
   * Runs an SQL query (in DuckDB’s dialect). In a notebook, the rows are typed.
   * @example await data.sql('select scenario, count(*) as runs from runs group by all order by all')
   */
  sql<const S extends string>(text: S, parameters?: QueryParameters): Promise<Rows<S>[]>;

  /** Returns a danfojs DataFrame. `text` is a query, or the name of a table. Times in ns are strings. */
  frame<const S extends string, R extends object = Rows<S>>(
    text: S,
    parameters?: QueryParameters,
  ): Promise<Frame<R>>;

  /** Draws a figure from this dataset. `show` displays it. @throws UserError if there is no such figure */
  figure(name: FigureName | (string & {}), options?: DrawingOptions): PendingDrawing;
}

/** Returns the dataset to use if the user names none: the environment variable DATASET, else `fallback` if it exists, else the example. */
export function defaultDataset(fallback = REFERENCE): string {
  const fromEnvironment = process.env['DATASET'];
  if (fromEnvironment) return findDataset(fromEnvironment) ?? resolve(fromEnvironment);
  return findDataset(fallback) ?? EXAMPLE;
}

/**
 * Opens a dataset for queries, frames and figures.
 * @param folder a path, relative to the notebook or to a folder above it. Default: the environment variable DATASET, else data/reference,
 *   else the example that comes with the package
 * @throws UserError if there is no dataset
 */
export async function openDataset(folder?: string): Promise<Data> {
  // even beside a small dataset, a cell may query large files
  const dataset = await open(resolveDataset(folder ?? announcedDefault()), {
    threads: String(availableParallelism()),
  });
  openDatasets.add(dataset);
  let hasWarned = false;
  const answer = async <A>(result: Promise<A>, text: string, parameters?: QueryParameters): Promise<A> => {
    const running = Promise.all([
      explainErrors(result, text, parameters),
      hasWarned ? undefined : leftOutWarning(dataset, text).catch(() => undefined), // the user's own query tells what is wrong
      faultHint(dataset, text).catch(() => undefined),
    ]);
    runningQueries.add(running);
    const [rows, warning, hint] = await running.finally(() => runningQueries.delete(running));
    if (warning && !hasWarned) console.warn(`warning: ${warning}`);
    if (hint) console.warn(`warning: ${hint}`);
    hasWarned ||= warning !== undefined;
    return rows;
  };
  const query = (text: string, parameters?: QueryParameters) =>
    answer(dataset.query(text, parameters, MAX_ROWS), text, parameters);
  return {
    ...dataset,
    query: query as Data['query'],
    sql: query as Data['sql'],
    close: () => {
      openDatasets.delete(dataset);
      dataset.close();
    },
    frame: ((text, parameters) => answer(dataset.frame(text, parameters), text, parameters)) as Data['frame'],
    figure: (name, options = {}) => pendingDrawing(drawByName(dataset, name, options)),
  };
}

function announcedDefault(): string {
  const folder = defaultDataset();
  const name = folder === EXAMPLE ? 'the small example' : REFERENCE;
  if (!process.env['DATASET'])
    console.warn(`note: this is ${name}. For another dataset, pass its folder; listDatasets() names them`);
  return folder;
}

async function drawByName(dataset: Dataset, name: string, options: DrawingOptions): Promise<Drawing> {
  const all = figures.some((one) => one.name === name) ? figures : await figuresOf(dataset);
  const figure = all.find((one) => one.name === name);
  const names = all.map((one) => one.name);
  if (!figure) throw unknownName('figure', name, names);
  if (options.run && !figure.ofRun) {
    const runFigures = figures.filter((one) => one.ofRun).map((one) => one.name);
    throw new UserError(
      `the figure ${name} does not draw single runs: leave out the option "run"\nFigures with this option: ${runFigures.join(', ')}\n"npm run explore" shows any run over time`,
    );
  }
  const draw = (data: Dataset) => drawFigure(data, figure, options);
  return options.database === undefined ? draw(dataset) : withDataset(dataset.folder, draw, options.database);
}

/** Finds a dataset in the current folder or in one above it. @throws UserError if there is none */
export function resolveDataset(folder: string): string {
  const path = findDataset(folder);
  if (path) return path;
  refuseLeftOutOfPackage(folder);
  throw new UserError(
    `no dataset in ${resolve(folder)}, nor in ${folder} relative to any parent folder\nExpected: a folder that "npm run ingest" made\nThere are: ${listDatasets().join(', ')}`,
  );
}

/** Replaces the error of a failed query by a short `UserError` that does not repeat the query. */
function explainErrors<A>(result: Promise<A>, text: string, parameters: object = {}): Promise<A> {
  return result.catch((cause: unknown) => {
    if (cause instanceof UserError || !(cause instanceof Error)) throw cause;
    if (text.replace(/--.*/g, '').trim() === '')
      throw new UserError('the query is empty\nExpected: SQL, or the name of a table, such as runs', {
        cause,
      });
    if (/bind parameter index/.test(cause.message)) throw unknownParameter(text, Object.keys(parameters));
    throw new UserError(shortMessage(cause.message));
  });
}

function shortMessage(message: string): string {
  const [, column, names = ''] = UNKNOWN_COLUMN.exec(message) ?? [];
  if (column) return `no such column: ${column}${columnHint(column, names.match(/\w+/g) ?? [])}`;
  const [summary = ''] = message.replace(/^Failed to extract statements: /, '').split(/\n+(LINE \d+:|\t)/);
  return summary.replace(/\s+/g, ' ').trim();
}

const UNKNOWN_COLUMN = /(?:Referenced column|a column named) "(\w+)".*(?:\nCandidate bindings: (.*))?/;

function columnHint(column: string, candidates: readonly string[]): string {
  const owners = QUERY_TABLES.filter(({ columns }) => columns.some(({ name }) => name === column));
  if (owners.length > 0) return ` (it is in ${owners.map(({ name }) => name).join(', ')})`;
  const suggestion =
    candidates.find((name) => name.startsWith(`${column}_`)) ?? closestName(column, candidates);
  return suggestion ? ` (did you mean ${suggestion}?)` : '';
}

function unknownParameter(text: string, passedNames: readonly string[]): UserError {
  const parameterNames = [...text.matchAll(/\$(\w+)/g)].map(([, name]) => name!);
  const name = passedNames.find((one) => !parameterNames.includes(one)) ?? '';
  if (parameterNames.length > 0) return unknownName('parameter', name, parameterNames);
  return new UserError(
    `unknown parameter: ${name}\nThe query has no $${name}. For “?” placeholders, pass an array, such as ['raft1']`,
  );
}
