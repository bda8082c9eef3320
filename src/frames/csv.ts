import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { csvLine } from '../common/csv.js';
import { UserError } from '../common/errors.js';
import { readInput } from '../common/inputs.js';
import { fromContent } from './cells.js';
import { checkOptions } from './options.js';
import { type Danfo, isMissing, normalizeColumn } from './values.js';

/** The texts that pandas reads as missing values. */
const MISSING_VALUE =
  /^(#N\/A|#N\/A N\/A|#NA|-1\.#IND|-1\.#QNAN|-?nan|-?NaN|1\.#IND|1\.#QNAN|<NA>|N\/A|NA|NULL|None|n\/a|null)?$/;
const NUMBER = /^\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?\s*$/i;
/** `toCSV` writes `Infinity`, and pandas writes `inf`. */
const INFINITE = /^\s*[-+]?inf(inity)?\s*$/i;

/** Papa Parse, the parser that danfojs uses for CSV. */
export interface Papa {
  parse(
    text: string,
    options: object,
  ): {
    data: Record<string, string>[];
    meta: { fields?: string[] };
    errors: { code: string; message: string; row?: number }[];
  };
}

const READ_OPTIONS =
  'frameConfig dynamicTyping header delimiter delimitersToGuess newline quoteChar escapeChar comments preview skipEmptyLines skipFirstNLines transform transformHeader beforeFirstChunk fastMode encoding'.split(
    ' ',
  );

type ReadOptions = NonNullable<Parameters<Danfo['readCSV']>[1]> & {
  readonly dynamicTyping?: boolean | Readonly<Record<string, boolean>> | ((column: string) => boolean);
};

/** Returns `readCSV`. As in pandas, a column of numbers is parsed. It stays text if one of its integers would lose digits. */
export function csvReader({ DataFrame }: Danfo, { parse }: Papa): Danfo['readCSV'] {
  return async (path, { dynamicTyping = true, frameConfig = {}, ...papaOptions }: ReadOptions = {}) => {
    checkOptions('readCSV', papaOptions, READ_OPTIONS);
    const isTyped = (name: string, i: number) => {
      if (frameConfig.dtypes?.[i] === 'string') return false;
      if (typeof dynamicTyping === 'function') return dynamicTyping(name);
      return typeof dynamicTyping === 'object' ? dynamicTyping[name] : dynamicTyping;
    };
    if (/^https?:/.test(path))
      throw new UserError(`expected a file, received the URL ${path}: download it first`);
    const text = readInput(resolve(path)).replace(/\n$/, '');
    const options = { delimiter: ',', ...papaOptions };
    const [first = []] = parse(text, { ...options, header: false, preview: 1 }).data;
    // empty lines are skipped, unless the file has a single column: there, an empty line is a missing value
    const skipEmptyLines = Object.keys(first).length > 1;
    const { data, meta, errors } = parse(text, { header: true, skipEmptyLines, ...options });
    // both would lose values. Too few fields are missing values, as in pandas
    const error = errors.find(({ code }) => code === 'TooManyFields' || code === 'MissingQuotes');
    if (error)
      throw new UserError(
        `${path}: ${error.message}\nMend the file, or name its separator with { delimiter: ';' }`,
      );
    const columns = meta.fields ?? Object.keys(first);
    const cells = columns.map((name, i) => {
      const texts = data.map((row) => row[name] ?? '');
      return normalizeColumn(parseColumn(texts, isTyped(name, i)));
    });
    const index = frameConfig.index?.slice();
    return fromContent(DataFrame, { columns, cells, rowCount: data.length, ...frameConfig, index });
  };
}

function parseColumn(texts: readonly string[], isTyped = true): unknown[] {
  const present = texts.filter((text) => !MISSING_VALUE.test(text));
  const convertAll = (convert: (text: string) => unknown, missing: unknown) =>
    texts.map((text) => (MISSING_VALUE.test(text) ? missing : convert(text)));
  if (isTyped && present.every((text) => isExactNumber(text) || INFINITE.test(text)))
    return convertAll(parseNumber, Number.NaN);
  if (isTyped && present.every((text) => /^(true|false)$/i.test(text)))
    return convertAll((text) => /true/i.test(text), null);
  return convertAll((text) => text, null);
}

const parseNumber = (text: string): number =>
  Number(INFINITE.test(text) ? text.replace(/inf\w*/i, 'Infinity') : text);

/** Whether a text is a number. An integer counts only if a JavaScript number keeps all its digits. */
function isExactNumber(text: string): boolean {
  const number = Number(text);
  return NUMBER.test(text) && (/[.e]/i.test(text) || Number.isSafeInteger(number) || String(number) === text);
}

/** Writes a DataFrame or Series to a file, or returns the text if there is no `filePath`. Missing values become empty fields. */
export const toCSV: Danfo['toCSV'] = (table, options = {}) => {
  checkOptions('toCSV', options, ['filePath', 'sep', 'header']);
  const { filePath, sep = ',', header = true } = options;
  const cell = (value: unknown) => (isMissing(value) ? null : value);
  const line = (values: readonly unknown[]) => csvLine(values.map(cell), sep);
  const rows = [...(header ? [table.columns] : []), ...(table['$data'] as unknown[][])];
  const text = table.ndim === 1 ? line(table['$data']) : rows.map((row) => `${line(row)}\n`).join('');
  if (filePath === undefined) return text;
  return writeFileSync(filePath.endsWith('.csv') ? filePath : `${filePath}.csv`, text);
};
