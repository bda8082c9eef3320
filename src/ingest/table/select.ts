// Runs a generated `select` over the cells of a table. Its macros read numbers, units and times as people write them.

import { UserError } from '../../common/errors.js';
import { readColumns } from '../../dataset/columns.js';
import { type Duck, literal, openDuck } from '../../dataset/duck.js';
import { UNIT_WORDS } from '../logs/column-names.js';
import { isDecimalComma } from '../logs/formats.js';
import { UNIT_NS, type Unit } from '../logs/layout.js';
import { INFINITE } from '../totals/status.js';
import { UnclearFile } from '../unclear-file.js';
import { plainNumberSql } from '../values-sql.js';
import { type Cells, type Column, hasNoNumber, isNumber, placeOf } from './cells.js';
import { isFailedShare, isLatency } from './measures.js';
import { option } from './questions.js';
import { type MeasureColumn, optionOf } from './roles.js';

const UNIT_CASES = Object.entries(UNIT_WORDS).map(
  ([unit, words]) => `WHEN regexp_matches(word, ${literal(words.source)}) THEN ${UNIT_NS[unit as Unit]}`,
);

/** The class of all letters takes DuckDB milliseconds to compile, each time that a macro repeats it. */
export const UNIT_LETTERS = '(?i:[a-zµμ]+)';

/** A file has one decimal mark, which only decides where a number fits both. Without `printf`, 719 µs would be 0.7190000000000001 ms. */
const MACROS = `
  CREATE MACRO with_point(text) AS TRY_CAST(${plainNumberSql('text')} AS DOUBLE);
  CREATE MACRO with_comma(text) AS TRY_CAST(${plainNumberSql('text', true)} AS DOUBLE);
  CREATE MACRO ns_of_unit(word) AS CASE ${UNIT_CASES.join(' ')} END;
  CREATE MACRO is_plain(cell) AS TRY_CAST(cell AS DOUBLE) IS NOT NULL;
  CREATE MACRO unit_ns(cell) AS if(is_plain(cell), NULL, ns_of_unit(translate(lower(regexp_extract(cell, '\\d ?(${UNIT_LETTERS})$', 1)), 'µμ', 'uu')));
  CREATE MACRO scaled(number, factor) AS if(factor = 1, number, printf('%.14g', number::DOUBLE * factor)::DOUBLE)`;

let sharedDuck: Promise<Duck> | undefined;

/** A folder may have hundreds of tables, and opening DuckDB takes longer than reading one. */
async function openWithMacros(): Promise<Duck> {
  const duck = await openDuck({ threads: '1' });
  // it would run the regular expressions in a `coalesce` for all cells, and not only for the few that are no plain numbers
  const optimizers = `${duck.settings['disabled_optimizers']},common_subexpressions`;
  await duck.connection.run(`SET disabled_optimizers = ${literal(optimizers)}; ${MACROS}`);
  return duck;
}

const RATE_SUFFIX = '(?i) ?((ops?|req|tx)?/s(ec)?|[tqr]ps)$';
const UNCLEAR_NUMBER = /^[1-9]\d{0,2}[.,]\d{3}(?!\d|[.,])/;
const COUNTS = /^(count|errors|attempted|cumulative(_errors)?)$/;

/** Builds the expressions of one `select` over the table `cells`, which has `row_no` and the columns that they use. */
export class Selection {
  private readonly columns: Column[] = [];
  private clockColumn: Column | undefined;
  private readonly checks: ((row: number) => Error)[] = [];
  readonly hasDecimalComma: boolean | undefined;

  /** @param measured the columns that have numbers for certain. Others may have versions, addresses or lists */
  constructor(
    private readonly table: Cells,
    measured: readonly Column[],
  ) {
    const isClear = (cell: string) => /[.,]/.test(cell) && isNumber(cell) && !UNCLEAR_NUMBER.test(cell);
    const marked = measured.flatMap(({ cells }) => cells.find(isClear) ?? []);
    // a spreadsheet writes semicolons because of its decimal commas, so there any column may show these
    for (const { cells } of table.separator === ';' ? table.columns : [])
      marked.push(cells.find((cell) => /^\d+,\d+\D*$/.test(cell) && isClear(cell)) ?? '');
    this.hasDecimalComma = isDecimalComma(marked.map((cell) => cell.replace(/[^\d]+$/, '')));
  }

  /** Null where a cell has no number. */
  text(column: Column): string {
    if (!this.columns.includes(column)) this.columns.push(column);
    return `cell_${this.columns.indexOf(column)}`;
  }

  /** As a time, -1 is a number. As a measure, it means that there is none. */
  clock(column: Column): string {
    this.clockColumn = column;
    return this.text(column);
  }

  /** Stops the query with an error about the current row. */
  refuse(errorAt: (row: number) => Error): string {
    return `error(concat('refused ', ${this.checks.push(errorAt) - 1}, ' ', row_no))`;
  }

  /** Null if the text is no number. */
  number(text: string, isWhole = false): string {
    const thousands = `if(regexp_matches(${text}, '^[1-9]\\d{0,2}[.,]\\d{3}$'), translate(${text}, '.,', '')::DOUBLE, NULL)`;
    const readings = this.hasDecimalComma
      ? [`with_comma(${text})`, `with_point(${text})`]
      : [`TRY_CAST(${text} AS DOUBLE)`, `with_point(${text})`, `with_comma(${text})`];
    return `coalesce(${isWhole && this.hasDecimalComma === undefined ? [thousands, ...readings] : readings})`;
  }

  /** A time is in seconds, but a latency in ms. */
  measure(measure: MeasureColumn): string {
    const { column, role, factor = 1 } = measure;
    const isTime = isLatency(measure) || /^(seconds|outage_s|failover_s)$/.test(role);
    const cell = this.text(column);
    const amount = isTime
      ? `if(unit_ns(${cell}) IS NULL, ${cell}, regexp_replace(${cell}, ' ?${UNIT_LETTERS}$', ''))`
      : `if(is_plain(${cell}), ${cell}, regexp_replace(${cell}, '${isFailedShare(measure) ? ' ?%$' : RATE_SUFFIX}', ''))`;
    if (!COUNTS.test(role)) this.requireClearMark(column);
    const number = this.number(amount, COUNTS.test(role));
    const wrong = this.refuse((row) => this.wrongCell(column, row));
    // an infinite outage did not recover
    const infinite = role.endsWith('_s') ? "'inf'::DOUBLE" : 'NULL';
    const ownFactor = role === 'failed_fraction' ? `if(ends_with(${cell}, '%'), 0.01, 1)` : factor;
    const scaled = `scaled(${number}, ${isTime ? this.unitFactor(measure) : ownFactor})`;
    return `CASE WHEN ${cell} IS NULL THEN NULL WHEN ${cell} = 'inf' THEN ${infinite} WHEN ${number} >= 0 THEN ${scaled} ELSE ${wrong} END`;
  }

  private unitFactor(measure: MeasureColumn): string {
    const { column, unit = isLatency(measure) ? undefined : 's' } = measure;
    const cell = this.text(column);
    const unknown = this.refuse(
      (row) =>
        new UnclearFile(
          this.table.path,
          `${placeOf(this.table, row, column.heading)}: the unit of ${column.cells[row]} is not known (see --columns ${optionOf(measure)}=NAME:ms)`,
        ),
    );
    const ns = unit ? UNIT_NS[unit] : unknown;
    return `coalesce(unit_ns(${cell}), ${ns}) / ${isLatency(measure) ? 1e6 : 1e9}`;
  }

  private wrongCell({ heading, cells }: Column, row: number): UserError {
    const expected = cells[row]?.startsWith('-') ? 'a number of at least 0' : 'a number';
    return new UserError(
      `${placeOf(this.table, row, heading)}: expected ${expected}, received ${JSON.stringify(cells[row])}. Leave it empty if it was not measured, or leave the column out with ${option('ignore', heading)}`,
    );
  }

  /** Between semicolons, 1.234 may mean thousands too. */
  private requireClearMark({ heading, cells }: Column): void {
    if (this.hasDecimalComma !== undefined) return;
    const mayBeThousands = (cell: string) => cell.includes(',') || this.table.separator === ';';
    const row = cells.findIndex((cell) => UNCLEAR_NUMBER.test(cell) && mayBeThousands(cell));
    const [text] = UNCLEAR_NUMBER.exec(cells[row] ?? '') ?? [];
    if (!text) return;
    throw new UserError(
      `${placeOf(this.table, row, heading)}: ${text} may mean thousands or decimals: write ${text.replace(/\D/, '')} for thousands, or ${text}0 for decimals`,
    );
  }

  /** @param ifNull what a missing number becomes */
  async run(select: string, ifNull: number | null): ReturnType<typeof readColumns> {
    sharedDuck ??= openWithMacros();
    const { connection } = await sharedDuck;
    const lists = this.columns.map((_, i) => `, unnest(string_split($${i + 1}, chr(0))) AS text_${i}`);
    const split = `SELECT unnest(range(${this.table.lines.length}))::INTEGER AS row_no ${lists.join('')}`;
    // around `unnest` itself, `nullif` would take several times as long
    const withNulls = this.columns.map((_, i) => `, nullif(text_${i}, '') AS cell_${i}`);
    const cells = `SELECT row_no ${withNulls.join('')} FROM (${split})`;
    const texts = this.columns.map((column) =>
      column.cells.map(column === this.clockColumn ? asTime : asWritten).join('\0'),
    );
    const result = await connection
      .run(`WITH cells AS MATERIALIZED (${cells}) ${select}`, texts)
      .catch((cause: Error) => {
        const [, check, row] = /refused (\d+) (\d+)/.exec(cause.message) ?? [];
        throw this.checks[Number(check)]?.(Number(row)) ?? cause;
      });
    return await readColumns(result, Infinity, ifNull);
  }
}

const asTime = (cell: string): string => (cell.startsWith('-1') ? cell : asWritten(cell));

function asWritten(cell: string): string {
  if (!hasNoNumber(cell)) return cell;
  return INFINITE.test(cell) ? 'inf' : '';
}
