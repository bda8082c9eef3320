// Runs the query of an import, in place of recognizing its files.

import { basename, dirname, join, resolve } from 'node:path';
import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import { isInside } from '../../common/paths.js';
import { quoteName } from '../../dataset/duck.js';
import { type FileQuery, type FileQueryOptions, openFileQuery } from '../../dataset/file-query.js';
import { isQueryFile } from '../../dataset/places.js';
import type { DataUse } from '../../dataset/query-data.js';
import type { FoundRuns } from '../find-runs.js';
import type { LogOptions } from '../logs/options.js';
import type { RunOptions } from '../stated-run.js';
import { flagOf } from '../unused-options.js';
import { isNumberColumn, MEASURES, STANDARD_NAMES, shapeOf } from './columns.js';
import { dataFilesIn, filesIn } from './data-files.js';
import { asLines, copyPath, type DataTable, dataSql, dataTableOf } from './data-table.js';
import { runsOfResult } from './runs.js';

export interface QueryOptions {
  /**
   * One SQL `select` over local files, or a `.sql` file with one. Its columns have the standard names of
   * docs/measurements.md. It may call the given files `data`.
   */
  query?: string;
  /** Where relative paths in the query count from. Default: the working directory. */
  queryFolders?: readonly string[];
}

type Options = QueryOptions & LogOptions & RunOptions & { paths: readonly string[]; mapping?: string };

const REPLACED_OPTIONS = ['columns', 'mapping', 'oneRun', 'split', 'timeZone'] as const;

export const hasQuery = ({ query, paths }: Options): boolean =>
  query !== undefined || (paths.length === 1 && paths.every(isQueryFile));

/** @param scratch a folder that lasts until the requests are read */
export async function findRunsOfQuery(options: Options, scratch: string): Promise<FoundRuns> {
  const replaced = REPLACED_OPTIONS.find((name) => options[name]);
  if (replaced)
    throw new UserError(
      `${flagOf(replaced)} does not apply to a query, whose columns say that: leave it out`,
    );
  const [given = '', ...paths] =
    options.query === undefined ? options.paths : [options.query, ...options.paths];
  const text = isQueryFile(given) ? readInput(given) : given;
  const folders = [...(isQueryFile(given) ? [dirname(given)] : []), ...(options.queryFolders ?? ['.'])];
  const dataFiles: string[] = [];
  const open = (rewrite?: DataTable['rewrite']) => {
    const data = (use: DataUse) => {
      const files = paths.flatMap((path) => dataFilesIn(path, use.endings));
      dataFiles.push(...files.filter((file) => !dataFiles.includes(file)));
      const copyOf = (file: string) => copyPath(scratch, dataFiles.indexOf(file));
      return dataSql(files, use, copyOf, rewrite);
    };
    return runQuery(text, { folders, scratch, data: paths.length > 0 ? data : undefined });
  };
  const fail = (error: unknown): never => {
    throw error instanceof UserError ? inTermsOfData(error, dataFiles, scratch) : error;
  };
  // DuckDB's own reading of `data` comes first, so that a query that works on it keeps its meaning
  const { query, names } = await open()
    .catch(async (error) => {
      if (dataFiles.length === 0 || !(error instanceof UserError)) throw error;
      const { rewrite, problem } = await dataTableOf(dataFiles, scratch);
      if (!rewrite || (rewrite === asLines && !/\bline\b/i.test(text))) throw problem ?? error;
      return await open(rewrite);
    })
    .catch(fail);
  using _ = query;
  const files = query.files.flatMap((file) => (isInside(scratch, file) ? [] : file));
  if (files.length < query.files.length) files.unshift(...dataFiles);
  const unread = paths.find((path) => !files.some((file) => isPartOf(path, file)));
  if (unread)
    throw new UserError(`the query does not read ${unread}. Write “from data” in it, or give only the query`);
  rejectOverriddenOptions(names, options);
  const result = { ...query, shape: shapeOf(names), names, path: join(scratch, 'query') };
  const locations = await runsOfResult(result, options).catch(fail);
  const leftOut =
    dataFiles.length > 0
      ? paths.flatMap(filesIn).filter((file) => !dataFiles.includes(file) && !files.includes(file))
      : [];
  const notes = [
    ...(new Set(files).size > 1 ? [`read ${someOf(files)}`] : []),
    ...(leftOut.length > 0 ? [`left out ${someOf(leftOut)}`] : []),
  ].map((note) => ({ about: 'query', note }));
  return { locations, ignored: [], notes, columns: [], query: { text, files } };
}

function someOf(files: readonly string[]): string {
  const [first = '', ...others] = new Set(files);
  return others.length > 0 ? `${first} and ${counted(others.length, 'other file')}` : first;
}

/** Names the user's files in place of their copies, and says how `data` takes options. */
function inTermsOfData(error: UserError, files: readonly string[], scratch: string): UserError {
  let { message } = error;
  for (const [i, file] of files.entries()) message = message.replaceAll(copyPath(scratch, i), () => file);
  if (files.some((file) => message.includes(basename(file))))
    message = message.replaceAll(/(read_\w+)\(…,/g, '$1(data,');
  return message === error.message ? error : new UserError(message, { cause: error });
}

async function runQuery(text: string, options: FileQueryOptions) {
  const query = await openFileQuery(text, options);
  try {
    return { query, names: await storeResult(query) };
  } catch (error) {
    query[Symbol.dispose]();
    throw error;
  }
}

/** The options that these columns leave without an effect. */
const COLUMNS_OF_OPTIONS = {
  fault: ['fault'],
  injectAt: ['inject_at_s', 'lift_at_s'],
  liftAt: ['inject_at_s', 'lift_at_s'],
  duration: ['duration_s'],
} as const;

function rejectOverriddenOptions(names: readonly string[], options: Options): void {
  for (const [option, columns] of Object.entries(COLUMNS_OF_OPTIONS)) {
    const column = columns.find((name) => names.includes(name));
    if (column && Reflect.get(options, option) !== undefined)
      throw new UserError(
        `${flagOf(option)} cannot be combined with the query’s column ${column}: use only columns, or only options`,
      );
  }
  if (options.values && shapeOf(names) !== 'requests')
    throw new UserError('--values only applies to a query of requests: leave it out');
}

const isPartOf = (path: string, file: string): boolean =>
  resolve(path) === resolve(file) || isInside(path, file);

const UNKNOWN_TABLE = /Table with name .* does not exist|No extension found/;
const DATA_ADVICE = '\nFor a file with any ending, give its path beside the query, and write “from data”';

const NUMBER_TYPE = /^(U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?$|FLOAT|DOUBLE|DECIMAL)/;

/** Makes the table `result`, whose columns are numbers or texts. Returns their names. */
async function storeResult({ duck: { connection }, sql, fail }: FileQuery): Promise<string[]> {
  const statement = await connection
    .prepare(sql)
    .catch((cause) => fail(cause, UNKNOWN_TABLE.test(cause.message) ? DATA_ADVICE : ''));
  // DuckDB names a column as its file does, also if the query has it in lower case
  const names = Array.from({ length: statement.columnCount }, (_, i) => statement.columnName(i)).map(
    (name) => STANDARD_NAMES.find((standard) => standard === name.toLowerCase()) ?? name,
  );
  shapeOf(names); // before the query runs
  const columns = names.map((name, i) => {
    const [column, type] = [quoteName(name), statement.columnType(i).toString()];
    if (isNumberColumn(name) && /^(TIME|INTERVAL|DATE)/.test(type))
      throw new UserError(
        `the query’s column ${name} is a ${type}: expected a number. For seconds, use epoch(…)`,
      );
    const isNumber =
      isNumberColumn(name) ||
      (NUMBER_TYPE.test(type) && !/^(client|key|value|outcome|final|error)$/.test(name));
    // as text, a FLOAT of 1.1 does not become 1.10000002
    const number = `${column}${type === 'FLOAT' ? '::VARCHAR' : ''}::DOUBLE`;
    const mayBeInfinite = name === 'outage_s' || name === 'failover_s';
    const isValue = mayBeInfinite ? `NOT isnan(${number})` : `isfinite(${number})`;
    // a log may have millions of rows, and its reader trims these itself
    const text =
      MEASURES.requests.includes(name) && name !== 'kind'
        ? `${column}::VARCHAR`
        : `trim(nfc_normalize(translate(${column}::VARCHAR, '\u00a0\u202f', '  ')))`;
    return `${isNumber ? `if(${isValue}, ${number}, NULL)` : text} AS ${column}`;
  });
  await connection.run(`CREATE TABLE raw_result AS ${sql}`).catch(fail);
  // people part the rows of a table with empty ones. Among results alone, such a row is a run that failed
  const hasOnlyResults = names.every((name) => MEASURES.runs.includes(name));
  const isFilled = hasOnlyResults
    ? 'true'
    : names.map((name) => `${quoteName(name)} IS NOT NULL`).join(' OR ');
  await connection
    .run(`CREATE TABLE result AS SELECT ${columns} FROM raw_result WHERE ${isFilled}`)
    .catch(fail);
  return names;
}
