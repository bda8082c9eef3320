// Finds the runs in a JSON file, and flattens each into a row.

import { UserError } from '../../common/errors.js';
import { requireShallowIn } from '../../common/nesting.js';
import { descriptionIn, isResult, measureIn } from './headings.js';
import { kindNamed } from './run.js';

type JsonObject = Record<string, unknown>;
export type FlatRecord = Record<string, string>;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Parses one JSON document, or JSON Lines. @throws UserError if the text is neither, or is nested too deeply */
export function parseJson(text: string, path: string): unknown {
  const content = parseDocumentOrLines(text, path);
  requireShallowIn(path, content);
  return content;
}

function parseDocumentOrLines(text: string, path: string): unknown {
  // Python writes these words, which are not JSON
  const strict = text.replace(/"(?:[^"\\]|\\.)*"|-?\b(NaN|Infinity)\b/g, (match, word) =>
    word ? 'null' : match,
  );
  try {
    return JSON.parse(strict);
  } catch (cause) {
    return strict.split('\n').map((line, i) => {
      try {
        return line.trim() ? JSON.parse(line) : {};
      } catch {
        const problem =
          i > 0
            ? `, line ${i + 1}: expected an object of JSON`
            : `: not valid JSON: ${(cause as Error).message}`;
        throw new UserError(path + problem, { cause });
      }
    });
  }
}

/**
 * Returns a record for each run. Runs are the items of a list, or the values of an object whose keys name them. They inherit the fields above them.
 * @param isWanted whether a heading is that of a throughput or a latency
 */
export function jsonRecords(
  value: unknown,
  isWanted: (heading: string) => boolean = isResult,
  depth = 0,
): FlatRecord[] {
  if (Array.isArray(value)) return value.flatMap((item) => jsonRecords(item, isWanted, depth + 1));
  if (!isObject(value)) return [];
  const rows = rowsOfColumns(value);
  if (rows) return jsonRecords(rows, isWanted, depth);
  const hasResults = (record: FlatRecord) =>
    Object.keys(record).some(isWanted) || ('value' in record && Object.values(record).some(isWanted));
  const whole = flatten(value);
  const children = Object.entries(value)
    .filter(([key, child]) => Array.isArray(child) || !(kindNamed(key) || measureIn(key)))
    .map(([key, child]) => ({ key, records: jsonRecords(child, isWanted, depth + 1) }))
    .filter(({ records }) => records.some(hasResults));
  const lists = children.filter(({ records }) => records.length > 1);
  const runs = children.filter(
    (child) => lists.length === 0 || lists.includes(child) || !CONTAINER.test(child.key),
  );
  // a list inside a run has its samples, whereas one beside the summary of a file has the runs
  if (runs.length === 0 || (hasResults(whole) && (depth > 0 || lists.length === 0))) return [whole];
  const rest = Object.entries(value).filter(([key]) => !children.some((child) => child.key === key));
  const inherited = Object.entries(flatten(Object.fromEntries(rest))).filter(
    ([heading]) => !isWanted(heading),
  );
  return runs.flatMap(({ key, records }) => {
    let heading = 'name';
    while (records.some((record) => heading in record) || heading in whole) heading = `group_${heading}`;
    return records.map((record) => ({
      ...Object.fromEntries(inherited),
      ...(!CONTAINER.test(key) && { [heading]: key }),
      ...record,
    }));
  });
}

/** Turns a table that is stored by columns, as pandas stores it, into rows. */
function rowsOfColumns(table: JsonObject): JsonObject[] | undefined {
  const { columns, data } = table;
  if (Array.isArray(columns) && Array.isArray(data) && data.every(Array.isArray))
    return data.map((row) => Object.fromEntries(columns.map((name, i) => [name, row[i]])));
  const cells = Object.values(table).map((column) =>
    column && typeof column === 'object' ? Object.entries(column) : [],
  );
  const [first = []] = cells;
  const isColumn = (column: typeof first) =>
    column.length === first.length && column.every(([index, cell]) => /^\d+$/.test(index) && !isObject(cell));
  if (first.length === 0 || !cells.every(isColumn)) return undefined;
  return first.map((_, row) =>
    Object.fromEntries(Object.keys(table).map((name, i) => [name, cells[i]?.[row]?.[1]])),
  );
}

/** These keys only group other fields. */
const CONTAINER =
  /^(config(uration)?|params|parameters|settings|options|args|results?|metrics|stats|statistics|summary|data|runs|performance|percentiles|value)$/i;

/** `{ config: { threads }, latency_ms: { p99 } }` gets the headings `threads` and `latency_ms.p99`. */
function flatten(object: JsonObject): FlatRecord {
  const leaves = leavesOf(object, []);
  const shortNames = leaves.map(({ path }) => {
    const last = path.at(-1) ?? '';
    const isLoad = /^(workers|rate)$/.test(descriptionIn(last)?.role ?? '');
    return (!isLoad && path.filter((key) => !CONTAINER.test(key)).join('.')) || last;
  });
  return Object.fromEntries(
    leaves.map(({ path, text }, i) => {
      const short = shortNames[i] ?? '';
      return [shortNames.indexOf(short) === shortNames.lastIndexOf(short) ? short : path.join('.'), text];
    }),
  );
}

/** A longer list holds samples, not a parameter. */
const MAX_LIST_CHARACTERS = 60;

function leavesOf(value: unknown, path: string[]): { path: string[]; text: string }[] {
  if (isObject(value))
    return Object.entries(value).flatMap(([key, child]) => leavesOf(child, [...path, key]));
  if (!Array.isArray(value)) return [{ path, text: String(value ?? '') }];
  const text = JSON.stringify(value);
  const hasSamples = text.length > MAX_LIST_CHARACTERS || value.some(isObject) || path.some(isResult);
  return hasSamples ? [] : [{ path, text }];
}
