// Stops a query where the type that DuckDB gives to a file's column may lead to a wrong result.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { escapeGlob, literal, quoteName, runSql } from '../../dataset/duck.js';
import { type NamedColumn, readSql } from '../../dataset/query-columns.js';
import { findTextCell, MISSING_VALUE, type QueryOverFiles } from '../../dataset/query-csv.js';
import { hasOption } from '../../dataset/query-readers.js';
import { columnOf, nodesOf, operandsOf, type SyntaxNode } from '../../dataset/query-syntax.js';
import { findVagueTime, plainName, unitIn } from '../logs/column-names.js';
import { meaningOf } from '../series/headings.js';
import { measureIn } from '../totals/headings.js';

export async function requireClearTypes(query: QueryOverFiles): Promise<void> {
  const doubt =
    (await findNumbersAsText(query)) ??
    (await findLostZero(query)) ??
    (await findVersionAsDate(query)) ??
    findUnquotedText(query);
  if (doubt) throw new UserError(doubt);
}

const QUANTITY = /(^|_)(percent|pct|bytes|[kmg]i?b(ps)?|cpus?|cores|ratio|loss|time|delay|std|stddev|p\d+)$/;

const isResult = (heading: string): boolean => Boolean(measureIn(heading) ?? meaningOf(heading));

function isMeasurement(heading: string): boolean {
  const isKnown = unitIn(`in_${heading}`) ?? isResult(heading);
  const name = plainName(heading.replace('%', ' percent'));
  return Boolean(isKnown) || findVagueTime([heading]) === 0 || QUANTITY.test(name);
}

/** Names a value such as the version 1.10 beside 1.9. Programs print numbers with equal decimals, or without such a zero. */
async function findLostZero({ duck, nodes, named }: QueryOverFiles): Promise<string | undefined> {
  const cast = operandsOf(/^(DOUBLE|FLOAT[48]?|DECIMAL)$/, nodes);
  const unclear = named
    .filter(
      ({ name, type, source }) => type === 'DOUBLE' && source.format !== 'parquet' && !isMeasurement(name),
    )
    .filter(({ isStated, uses }) => !isStated && !uses.every((use) => cast.includes(use)));
  for (const columns of groupBy(unclear, ({ name }) => name.toLowerCase()).values()) {
    const tables = columns.map((one, i) => `SELECT ${i} AS i, ${cellSql(one)}`);
    const spellings = await runSql<{ i: number; text: string; decimals: number }>(
      duck,
      `SELECT arg_min(i, cell) AS i, min(cell) AS text, length(regexp_extract(cell, '[.,](\\d+)$', 1))::INT AS decimals
       FROM (${tables.join(' UNION ALL ')}) WHERE decimals > 0
       GROUP BY decimals, regexp_matches(cell, ${literal(LOST_ZERO.source)}) ORDER BY decimals, text`,
    );
    const zero = spellings.find(({ text }) => LOST_ZERO.test(text));
    const other = spellings.find(({ decimals }) => decimals !== zero?.decimals);
    const column = zero && columns[zero.i];
    if (!column || !other) continue;
    const advice =
      column.source.format === 'csv'
        ? `use read_csv(…, types = {${literal(column.name)}: 'VARCHAR'}). If they are numbers, use 'DOUBLE' there`
        : `put them in quotes in the file. If they are numbers, write ${quoteName(column.name)}::double in every place`;
    const otherFile = columns[other.i]?.source.file;
    const beside = otherFile === column.source.file ? other.text : `${other.text} in ${otherFile}`;
    return `${placeOf(column)}: ${zero.text}, beside ${beside}, would lose its last zero. If these are names, as versions are, ${advice}`;
  }
  return undefined;
}

/** DuckDB reads the version 3.5.12 as a day in 2012. */
async function findVersionAsDate({ duck, named }: QueryOverFiles): Promise<string | undefined> {
  const dates = named.filter(
    ({ type, source, isStated }) => type === 'DATE' && source.format === 'csv' && !isStated,
  );
  for (const column of dates) {
    const [first] = await runSql<{ cell: string }>(
      duck,
      `SELECT ${cellSql(column)} WHERE cell <> '' LIMIT 1`,
    );
    if (first && /^\d\d?\.\d\d?\.\d\d?$/.test(first.cell))
      return `${placeOf(column)}: ${first.cell} may be a version or a date. For a version, use read_csv(…, types = {${literal(column.name)}: 'VARCHAR'}). For a date, use 'DATE' there`;
  }
  return undefined;
}

/** That of 2.0 does not count. */
const LOST_ZERO = /[.,]\d*[1-9]0+$/;
const placeOf = ({ source, name }: NamedColumn): string => `${source.file}, column ${name}`;

/** Selects a column's values as the file spells them. */
function cellSql({ name, source }: NamedColumn): string {
  if (source.format === 'csv')
    return `trim(${quoteName(name)}::VARCHAR) AS cell FROM ${readSql(source, ', all_varchar = true')}`;
  const field = literal(`"\\Q${name}\\E"\\s*:\\s*([-\\d.]+)`);
  return `unnest(regexp_extract_all(json, ${field}, 1)) AS cell FROM read_json_objects(${literal(escapeGlob(source.file))})`;
}

const EQUALITY = /^COMPARE_(EQUAL|NOTEQUAL|(NOT_)?IN|.*DISTINCT_FROM)$/;

/** To compare a text with 1.10, DuckDB makes a number of it. */
function findUnquotedText({ nodes, named }: QueryOverFiles): string | undefined {
  const isDecimal = (node: SyntaxNode) => node.literal?.kind === 'NUMERIC';
  const comparisons = nodes.map((node) => operandsOf(EQUALITY, [node]));
  const compared = comparisons.filter((operands) => operands.some(isDecimal)).flat();
  const text = named.find(
    ({ type, uses }) => type === 'VARCHAR' && uses.some((use) => compared.includes(use)),
  );
  if (!text) return undefined;
  return `${placeOf(text)}: the query compares this text with a number, so 1.1 would match 1.10. Put the number in 'quotes', or write ${quoteName(text.name)}::double`;
}

/** These also accept text, which they sort by its letters. */
const RANKING = /^(min|max|median|quantile\w*|greatest|least)$|^COMPARE_(LESS|GREATER|.*BETWEEN)/;
/** These are right for text, or make a number of it. */
const FOR_TEXT = new RegExp(
  `^(OPERATOR_CAST|regexp_\\w+|replace|split_part|count|!?~~\\*?)$|${EQUALITY.source}`,
);

/** Names the first cell that makes text of a column which is meant to hold numbers. Others may be labels, as 3, 5 and `all` are. */
async function findNumbersAsText({ duck, nodes, named }: QueryOverFiles): Promise<string | undefined> {
  const casts = operandsOf(/^OPERATOR_CAST$/, nodes);
  const handled = [...operandsOf(FOR_TEXT, nodes), ...casts.flatMap(nodesOf)];
  // after `n::double as n`, the name means the number
  const converted = nodes.filter(({ type_expr }) => type_expr).map(({ alias }) => alias?.toLowerCase());
  const isConverted = (use: SyntaxNode) => Boolean(use.column_names) && converted.includes(columnOf(use));
  const ranked = operandsOf(RANKING, nodes);
  const sorted = nodes.flatMap(({ orders = [] }) => orders.map(({ expression }) => expression));
  for (const column of named) {
    const uses = column.uses.filter(
      (use) => !isConverted(use) && (ranked.includes(use) || !handled.includes(use)),
    );
    if (uses.length === 0) continue;
    const isRanked = uses.some((use) => ranked.includes(use));
    const isOrdered = isRanked || uses.some((use) => sorted.includes(use));
    if (!isOrdered && hasOption(column.source.options, 'all_varchar')) continue;
    const cell = await findTextCell(duck, column, { mayHaveUnit: isRanked });
    const needsNumbers = isOrdered || isResult(column.name);
    if (cell && (needsNumbers || MISSING_VALUE.test(cell.text))) return cell.message;
  }
  return undefined;
}
