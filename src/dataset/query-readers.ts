// Makes the readers of a user's query see what is in the files. By default, DuckDB takes types from the first rows, and rounds later values.

import { basename } from 'node:path';
import { UserError } from '../common/errors.js';
import { type Duck, literal } from './duck.js';
import * as csv from './query-csv.js';
import { columnsIn, nodesOf, placeOf, type SyntaxNode } from './query-syntax.js';

/** A path or a table function in a query, and the files that it names. */
export interface Reader {
  node: SyntaxNode;
  patterns: readonly string[];
  files: readonly string[];
}

const WHOLE_FILES = { csv: ['sample_size', 'files_to_sniff'], json: ['sample_size', 'maximum_sample_files'] };
const TEXT_FUNCTION = /^(\|\||concat\w*|count|starts_with|contains|regexp_\w+|split_part|replace|trim|~~)$/;
/** These also accept text, which they sort by its letters. */
const RANKING_FUNCTION = /^(min|max|median|quantile\w*)$/;

/** Rewrites the readers of a query, and keeps what it finds out about their files for the messages. */
export class Readers {
  private readonly sniffed: { file: Awaited<ReturnType<typeof csv.sniff>>[number]; options: string }[] = [];

  /** @param nodes those of the whole query, which tell how it uses each column */
  constructor(
    private readonly duck: Duck,
    private readonly nodes: readonly SyntaxNode[],
  ) {}

  /** @throws UserError if rows would be left out, or numbers sorted as text */
  async rewrite(text: string, readers: readonly Reader[]): Promise<string> {
    let sql = text;
    const placed = readers.map((reader) => ({ ...reader, ...placeOf(text, reader.node) }));
    for (const { node, patterns, files, start, end, options } of placed.sort((a, b) => b.start - a.start)) {
      const format = formatOf(node.function?.function_name ?? files[0] ?? '');
      if (!format) continue;
      const unset = WHOLE_FILES[format].filter((name) => !csv.hasOption(options, name));
      let added = unset.map((name) => `, ${name} = -1`).join('');
      if (format === 'csv') added += await this.checkCsv({ files, options: options + added });
      // DuckDB names the table of a path after its file
      const alias = node.alias ? '' : ` AS ${literal(basename(patterns[0] ?? '').split('.')[0] || 'file')}`;
      const call = node.function
        ? `${text.slice(start, end - 1)}${added})`
        : `read_${format}(${literal(patterns[0] ?? '')}${added})${alias}`;
      sql = sql.slice(0, start) + call + sql.slice(end);
    }
    return sql;
  }

  /** Returns what in a file makes the query fail, if anything does. */
  async explain({ message }: Error): Promise<string | undefined> {
    const named = columnsIn(this.nodes, this.nodes);
    const takesAll = this.nodes.some((node) => node.class === 'STAR');
    const isUsed = (column: string) => named.has(column.toLowerCase()) || takesAll;
    for (const { file, options } of this.sniffed) {
      const isAboutText = /VARCHAR|convert string/.test(message);
      const cause =
        (await csv.findUnevenRow(this.duck, file)) ??
        (isAboutText ? await csv.findTextCell(this.duck, file, options, isUsed) : undefined);
      if (cause) return cause;
    }
    const [, unreadable] = /Error when sniffing file "(.*)"/.exec(message) ?? [];
    if (unreadable)
      return `${unreadable} mixes line ends, quotes or numbers of fields. Correct it, or use read_csv(…, strict_mode = false)`;
    const [, missing] = /Referenced column "(.*?)" not found/.exec(message) ?? [];
    const [only, other] = this.sniffed.map(({ file }) => file);
    const names = only?.columns.map(({ name }) => name) ?? [];
    if (!missing || !only || other || names.some((name) => name.toLowerCase() === missing.toLowerCase()))
      return undefined;
    return `the query’s column ${missing} is not in ${only.file}, which has: ${names.join(', ')}. If its header is below line 1, use read_csv(…, skip = LINES)`;
  }

  /** Returns the option that keeps columns as text, if any need it. */
  private async checkCsv(source: csv.CsvSource): Promise<string> {
    const { duck, nodes } = this;
    const { options } = source;
    const ranking = nodes.filter(({ function_name = '' }) => RANKING_FUNCTION.test(function_name));
    const ranked = columnsIn(
      ranking.flatMap(({ children = [] }) => children.filter((child) => child.column_names)),
      nodes,
    );
    const files = await csv.sniff(duck, source);
    for (const file of files) {
      this.sniffed.push({ file, options });
      if (!csv.hasOption(options, 'skip|ignore_errors')) await csv.requireNoSkippedData(file);
      const cell = await csv.findTextCell(duck, file, options, (name) => ranked.has(name.toLowerCase()));
      if (cell) throw new UserError(cell);
    }
    if (csv.hasOption(options, 'd?types|column_types|columns|all_varchar|decimal_separator')) return '';
    const computed = columnsIn(nodes.flatMap(operandsOf), nodes);
    const decimals = files.flatMap(({ columns }) => columns.filter(({ type }) => type === 'DOUBLE'));
    const names = [...new Set(decimals.map(({ name }) => name))];
    const labels = names.filter((name) => !computed.has(name.toLowerCase()));
    const types = (await csv.mergingColumns(duck, source, labels)).map(
      (name) => `${literal(name)}: 'VARCHAR'`,
    );
    return types.length > 0 ? `, types = {${types}}` : '';
  }
}

function formatOf(pathOrFunction: string): keyof typeof WHOLE_FILES | undefined {
  if (/^read_csv(_auto)?$|\.[ct]sv(\.gz|\.zst)?$/i.test(pathOrFunction)) return 'csv';
  const isJson = /^read_(nd)?json(_auto)?$|\.(jsonl?|ndjson)(\.gz|\.zst)?$/i.test(pathOrFunction);
  return isJson ? 'json' : undefined;
}

/** The parts of a node that have to be numbers. */
function operandsOf(node: SyntaxNode): SyntaxNode[] {
  if (/THAN|BETWEEN/.test(node.type ?? '')) return nodesOf(node);
  return node.function_name && !TEXT_FUNCTION.test(node.function_name) ? (node.children ?? []) : [];
}
