import { resolve } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import type { Dataset, QueryParameters } from '../../dataset/open.js';
import { EXAMPLE, findDataset, REFERENCE } from '../../dataset/places.js';
import { type FigureName, figures, figuresOf } from '../../figures/index.js';
import type { ResultsOptions } from '../../ingest/temporary-dataset.js';
import { withDataset } from '../../open/dataset.js';
import { QUERY_TABLES } from '../../open/tables.js';
import { faultHint } from '../../results/derived/fault-hint.js';
import { leftOutWarning } from '../../results/derived/left-out.js';
import { type Defaults, defaultsOf } from '../../results/performance/defaults.js';
import {
  type Drawing,
  type DrawingOptions,
  drawFigure,
  type PendingDrawing,
  pendingDrawing,
} from '../display/drawing.js';
import type { Rows } from './declarations.js';
import type { Frame } from './frame.js';
import { nearestColumn } from './nearest-column.js';
import { openData } from './open-data.js';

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

  /** Returns the operation type and load with the most configurations, so that a notebook can run on any data. */
  defaults(): Promise<Defaults>;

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
 * Opens a dataset, or a file or folder of results, for queries, frames and figures.
 * @param path relative to the notebook or to a folder above it. Default: the environment variable DATASET, else data/reference,
 *   else the example that comes with the package
 * @param resultsOptions as for `ingest`. A dataset takes only `database`, which keeps the runs of that system
 * @throws UserError if there is no such data, or if it cannot be read
 */
export function openDataset(path: string | undefined, resultsOptions: ResultsOptions): Promise<Data>;
/** Opens a dataset, or a file or folder of results. The path is relative to the notebook, or to a folder above it. */
export function openDataset(path?: string): Promise<Data>;
// the second signature lets `paths.map(openDataset)` compile
export async function openDataset(path?: string, resultsOptions: ResultsOptions = {}): Promise<Data> {
  const dataset = await openData(path ?? announcedDefault(), resultsOptions);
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
    defaults: () => defaultsOf(dataset),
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
  const suggestion = nearestColumn(column, candidates);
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
