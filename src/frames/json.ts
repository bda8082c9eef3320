import { resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { readInput } from '../common/inputs.js';
import { checkOptions } from './options.js';
import type { Danfo } from './values.js';

type ReadOptions = Parameters<Danfo['readJSON']>[1];

/** Matches a string, which is skipped, or an integer that may be too long for a number. */
const LONG_INTEGER = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])(-?\d{16,})(?![\d.eE])/g;

/** Replaces the readers of JSON. Those of danfojs never end if the text is not valid, and round Unix times in ns. */
export function jsonFunctions({
  DataFrame,
  toJSON,
}: Danfo): Pick<Danfo, 'readJSON' | 'streamJSON' | 'toJSON'> {
  return {
    async readJSON(path, options = {}) {
      return new DataFrame(await readData('readJSON', path, options), options.frameConfig);
    },
    async streamJSON(path, callback, given) {
      const options: ReadOptions = (given as ReadOptions) ?? {};
      const rows = await readData('streamJSON', path, options);
      if (!Array.isArray(rows)) throw new UserError(`${path}: expected a list of rows: use readJSON`);
      for (const [i, row] of rows.entries())
        callback(new DataFrame([row], { ...options.frameConfig, index: [i] }));
      return null;
    },
    toJSON(table, options) {
      checkOptions('toJSON', options, ['format', 'filePath']);
      return toJSON(table, options);
    },
  };
}

async function readData(reader: string, path: string, options: ReadOptions = {}): Promise<object> {
  checkOptions(reader, options, ['method', 'headers', 'frameConfig', 'url', 'uri']);
  const text = /^https?:/.test(path) ? await download(path, options) : readInput(resolve(path));
  const data = parseJsonOrLines(text, path);
  if (typeof data !== 'object' || data === null)
    throw new UserError(`${path}: expected rows or columns, received ${data}`);
  // JSON Lines with a single line
  return Array.isArray(data) || Object.values(data).every(Array.isArray) ? data : [data];
}

async function download(url: string, { method = 'GET', headers }: ReadOptions = {}): Promise<string> {
  const response = await fetch(url, { method, headers: { ...headers } as Record<string, string> });
  if (!response.ok) throw new UserError(`cannot read ${url}: the server answered ${response.status}`);
  return response.text();
}

function parseJsonOrLines(text: string, source: string): unknown {
  const quote = (match: string, digits?: string) =>
    digits && !Number.isSafeInteger(Number(digits)) ? `"${digits}"` : match;
  const exact = /\d{16}/.test(text) ? text.replace(LONG_INTEGER, quote) : text;
  try {
    return JSON.parse(exact);
  } catch (wholeError) {
    const rows: unknown[] = [];
    for (const [i, line] of exact.split('\n').entries())
      try {
        if (line.trim() || i === 0) rows.push(JSON.parse(line));
      } catch (lineError) {
        const [where, cause] = i === 0 ? [source, wholeError] : [`${source}, line ${i + 1}`, lineError];
        throw new UserError(
          `${where}: expected JSON, or a JSON object on each line: ${(cause as Error).message}\nIf the file was cut off, copy it again`,
          { cause },
        );
      }
    return rows;
  }
}
