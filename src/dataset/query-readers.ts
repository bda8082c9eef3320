// Makes the readers of a user's query see what is in the files. By default, DuckDB takes types from the first rows, and rounds later values.

import { basename } from 'node:path';
import { UserError } from '../common/errors.js';
import { type Duck, literal } from './duck.js';
import * as csv from './query-csv.js';
import { columnOf, mayBeComputed, operandsOf, placeOf, type SyntaxNode, usesOf } from './query-syntax.js';

/** A path or a table function in a query, and the files that it names. */
export interface Reader {
  node: SyntaxNode;
  patterns: readonly string[];
  files: readonly string[];
}

const WHOLE_FILES = { csv: ['sample_size', 'files_to_sniff'], json: ['sample_size', 'maximum_sample_files'] };
/** These also accept text, which they sort by its letters. */
const RANKING_FUNCTION = /^(min|max|median|quantile\w*)$/;

/** Rewrites the readers of a query, and keeps what it finds out about their files for the messages. */
export class Readers {
  private readonly sniffed: { file: Awaited<ReturnType<typeof csv.sniff>>[number]; options: string }[] = [];
  /** The columns that stay text, because numbers would merge different values. */
  private readonly labels: string[] = [];

  /** @param nodes those of the whole query, which tell how it uses each column */
  constructor(
    private readonly duck: Duck,
    private readonly nodes: readonly SyntaxNode[],
  ) {}

  /**
   * @param nodes those of this text
   * @throws UserError if rows would be left out, or numbers sorted as text
   */
  async rewrite(text: string, nodes: readonly SyntaxNode[], readers: readonly Reader[]): Promise<string> {
    const calls = readers.flatMap((reader) => {
      const format = formatOf(reader.node.function?.function_name ?? reader.files[0] ?? '');
      if (!format) return [];
      const { start, end, options } = placeOf(text, reader.node);
      const unset = WHOLE_FILES[format].filter((name) => !csv.hasOption(options, name));
      const added = unset.map((name) => `, ${name} = -1`).join('');
      return { ...reader, format, start, end, added, options: options + added };
    });
    const types = await this.checkCsv(calls.filter(({ format }) => format === 'csv'));
    const edits = calls.map((call) => {
      const { node, format, start, end, patterns } = call;
      const added = call.added + (types.get(call) ?? '');
      // DuckDB names the table of a path after its file
      const alias = node.alias ? '' : ` AS ${literal(basename(patterns[0] ?? '').split('.')[0] || 'file')}`;
      const sql = node.function
        ? `${text.slice(start, end - 1)}${added})`
        : `read_${format}(${literal(patterns[0] ?? '')}${added})${alias}`;
      return { start, end, sql };
    });
    // DuckDB would sort a label by its letters, and round it to compare it with an integer
    const operands = nodes.flatMap((node) => operandsOf(node, nodes));
    const places = this.labels
      .flatMap((label) => usesOf(label, operands, nodes))
      .map((use) => placeOf(text, use));
    for (const end of new Set(places.map((place) => place.end)))
      edits.push({ start: end, end, sql: '::DOUBLE' });
    let rewritten = text;
    for (const { start, end, sql } of edits.sort((a, b) => b.start - a.start))
      rewritten = rewritten.slice(0, start) + sql + rewritten.slice(end);
    return rewritten;
  }

  /** Returns what in a file makes the query fail, if anything does. */
  async explain({ message }: Error): Promise<string | undefined> {
    const named = new Set(this.nodes.map(columnOf));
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

  /** Returns the option that keeps labels as text, for each source that needs it. */
  private async checkCsv(sources: readonly csv.CsvSource[]): Promise<Map<csv.CsvSource, string>> {
    const { duck, nodes } = this;
    const ranking = nodes.filter(({ function_name = '' }) => RANKING_FUNCTION.test(function_name));
    const ranked = ranking
      .flatMap(({ children = [] }) => children)
      .filter((use) => !mayBeComputed(use, nodes));
    const decimals = new Map<csv.CsvSource, string[]>();
    for (const source of sources) {
      const { options } = source;
      const files = await csv.sniff(duck, source);
      for (const file of files) {
        this.sniffed.push({ file, options });
        if (!csv.hasOption(options, 'skip|ignore_errors')) await csv.requireNoSkippedData(file);
        const cell = await csv.findTextCell(
          duck,
          file,
          options,
          (name) => usesOf(name, ranked, nodes).length > 0,
        );
        if (cell) throw new UserError(cell);
      }
      const columns = files.flatMap((file) => file.columns.filter(({ type }) => type === 'DOUBLE'));
      if (!csv.hasOption(options, 'd?types|column_types|columns|all_varchar|decimal_separator'))
        decimals.set(source, [...new Set(columns.map(({ name }) => name))]);
    }
    const labels = await csv.mergingColumns(duck, [...decimals.keys()], [...decimals.values()].flat());
    this.labels.push(...labels);
    const optionOf = (names: readonly string[]) => {
      const types = names
        .filter((name) => labels.includes(name))
        .map((name) => `${literal(name)}: 'VARCHAR'`);
      return types.length > 0 ? `, types = {${types}}` : '';
    };
    return new Map([...decimals].map(([source, names]) => [source, optionOf(names)]));
  }
}

function formatOf(pathOrFunction: string): keyof typeof WHOLE_FILES | undefined {
  if (/^read_csv(_auto)?$|\.[ct]sv(\.gz|\.zst)?$/i.test(pathOrFunction)) return 'csv';
  const isJson = /^read_(nd)?json(_auto)?$|\.(jsonl?|ndjson)(\.gz|\.zst)?$/i.test(pathOrFunction);
  return isJson ? 'json' : undefined;
}
