import { escapeGlob, literal } from '../../dataset/duck.js';
import type { Source } from './layout.js';

const filesSql = (paths: readonly string[]) =>
  `[${paths.map((path) => literal(escapeGlob(path))).join(', ')}], hive_partitioning = false`;

/** Returns SQL that reads each line of JSON Lines as one value, `json`. */
export function objectsSql(path: string): string {
  return `read_ndjson_objects(${filesSql([path])}, compression = 'uncompressed')`;
}

/** Returns SQL that reads files as one table. `numberTypes` has the columns that are parsed as numbers at once, which is fastest. */
export function sourceSql(
  source: Source,
  paths: readonly string[],
  numberTypes: Readonly<Record<string, string>> = {},
  hasDecimalComma = false,
): string {
  const files = filesSql(paths);
  if (source.format === 'parquet') return `read_parquet(${files})`;
  const types =
    source.format === 'json'
      ? Object.entries(source.types)
      : Array.from({ length: source.width }, (_, i) => [`c${i}`, numberTypes[`c${i}`] ?? 'VARCHAR'] as const);
  const columns = `compression = 'uncompressed', columns = {${types.map(([name, type]) => `${literal(name)}: ${literal(type)}`).join(', ')}}`;
  if (source.format === 'json') return `read_json(${files}, format = 'newline_delimited', ${columns})`;
  const { separator, quote, hasHeader } = source;
  return `read_csv(${files}, auto_detect = false, header = ${hasHeader}, delim = ${literal(separator)}, quote = ${literal(quote)},
    escape = ${literal(quote)}, max_line_size = 4000000, buffer_size = 8000000,
    decimal_separator = '${hasDecimalComma && separator !== ',' ? ',' : '.'}', ${columns})`;
}
