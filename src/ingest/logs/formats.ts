import { literal } from '../../dataset/duck.js';
import { UnclearFile } from '../unclear-file.js';
import { EXAMPLE_ROWS } from './head.js';
import { type Layout, TIME_ROLES, type WholeFile } from './layout.js';

const MARKED = String.raw`^[-+]?[\d\s'’]*[.,][\d.,]+([eE][-+]?\d+)?$`;
/** Such as 1,234, which may be thousands or decimals. */
const UNCLEAR = String.raw`^[-+]?[1-9]\d{0,2}[.,]\d{3}$`;

/** Whether numbers have a comma for decimals. Undefined if none of them shows that. */
export function isDecimalComma(numbers: readonly string[]): boolean | undefined {
  const clear = numbers.find((one) => new RegExp(MARKED).test(one) && !new RegExp(UNCLEAR).test(one));
  return clear === undefined ? undefined : /^[^,]*,[^.,]*$|^[^,]*\.[^,]*\.[^,]*$/.test(clear);
}

/** Between semicolons, 1.234 may be thousands. Elsewhere a point is for decimals until a number with a comma comes. */
export function isPointInDoubt({ tool, source, hasDecimalComma }: Layout): boolean {
  return !tool && source.format === 'csv' && source.separator === ';' && hasDecimalComma === undefined;
}

/**
 * Takes from all rows how a table writes numbers and clients, where its first rows have left that open.
 * @throws UserError if all numbers with a mark may mean thousands or decimals
 */
export async function withFormats(layout: Layout, path: string, file: WholeFile): Promise<Layout> {
  const { tool, source, fields } = layout;
  const numbers = TIME_ROLES.flatMap((role) =>
    fields[role] && fields[role].unit !== 'iso' ? fields[role].sql : [],
  );
  if (tool || source.format !== 'csv' || layout.hasDecimalComma !== undefined || numbers.length === 0)
    return withNamedClients(layout, file);
  const examples = await file.query<{ text: string; isLate: boolean }>(
    `SELECT min(text) AS text, min(record) > ${EXAMPLE_ROWS} AS "isLate"
     FROM (SELECT record, trim(unnest([${numbers.join(', ')}])) AS text FROM (SELECT *, row_number() OVER () AS record FROM file))
     WHERE regexp_matches(text, ${literal(MARKED)}) GROUP BY regexp_matches(text, ${literal(UNCLEAR)}), contains(text, ',') ORDER BY 1`,
  );
  const texts = examples.map(({ text }) => text);
  const hasDecimalComma = isDecimalComma(texts);
  const unclear = texts.find((text) => text.includes(',') || isPointInDoubt(layout));
  if (hasDecimalComma !== undefined || !unclear)
    return withNamedClients({ ...layout, hasDecimalComma: hasDecimalComma ?? false }, file);
  const hasComma = texts.some((text) => text.includes(','));
  // a capture that begins with whole numbers is read as English, unless both its separator and its mark speak against that
  const isLate = examples.every((example) => example.text !== unclear || example.isLate);
  if (layout.isCaptured && isLate && !(hasComma && source.separator === ';'))
    return withNamedClients({ ...layout, hasDecimalComma: false }, file);
  const [thousands, decimals] = hasComma
    ? ["thousands = ','", "decimal_separator = ','"]
    : ["thousands = '.', decimal_separator = ','", "decimal_separator = '.'"];
  throw new UnclearFile(
    path,
    `${path}: ${unclear} may mean thousands or decimals. In a query, read thousands from read_csv(data, ${thousands}), and decimals from read_csv(data, ${decimals})`,
  );
}

async function withNamedClients(layout: Layout, file: WholeFile): Promise<Layout> {
  const { tool, source, fields, hasNamedClients } = layout;
  if (tool || hasNamedClients || !fields.client || source.format === 'parquet') return layout;
  const { sql, label } = fields.client;
  const client = source.format === 'json' ? `json ->> ${literal(`/${label}`)}` : sql;
  const names = await file.query(
    `SELECT 1 FROM (SELECT trim(${client}) AS client FROM file)
     WHERE client <> ${literal(label)} AND NOT regexp_matches(lower(client), '^(\\d{1,9}(\\.0)?|na|n/a|nan|null|none|-|)$') LIMIT 1`,
  );
  return { ...layout, hasNamedClients: names.length > 0 };
}
