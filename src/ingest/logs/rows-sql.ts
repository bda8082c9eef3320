import { literal } from '../../dataset/duck.js';
import { ATTEMPT_REASONS } from '../../vocabulary/attempts.js';
import { MISSING_WORDS } from '../missing-values.js';
import { instantSql, plainNumberSql, shiftedSql } from '../values-sql.js';
import { type Field, type Layout, TIME_ROLES, type TimeField, UNIT_NS } from './layout.js';
import {
  endingSql,
  errorTextSql,
  FALSE_WORDS,
  isStatusSql,
  isSuccessSql,
  isUnderstoodSql,
  opSql,
  TRUE_WORDS,
} from './meanings.js';
import { sourceSql } from './source-sql.js';

/** How a request can end, as its outcome and its reason. */
export const ENDINGS = [
  ['ok', null],
  ['dropped', null],
  ...Object.keys(ATTEMPT_REASONS).map((reason) => [
    reason === 'lost' || reason === 'error' ? 'unknown' : 'fail',
    reason,
  ]),
] as readonly (readonly [string, string | null])[];

/** A rule for each row. `isBroken` is SQL over the columns of {@link rowsSql}. */
export interface Check {
  isBroken: string;
  field: Field;
  expected: string;
}

/** A chosen limit. A longer latency has the wrong unit, or is a time. */
const MAX_LATENCY_NS = 86_400e9;
const MISSING = `(${MISSING_WORDS.map(literal).join(', ')})`;
/** These may have been written to a key. */
const POSSIBLE_VALUES = `('?', 'nil', '#n/a', '\\n')`;

/**
 * Returns SQL for the requests in files of one layout. The strict way is fast, and fails at anything unusual. The lenient way also reads
 * what spreadsheets write, and has the number of each record, for messages.
 */
export function rowsSql(layout: Layout, paths: readonly string[], way: 'strict' | 'lenient'): string {
  const { fields, source, values, isRequest } = layout;
  const isStrict = way === 'strict';
  const times = TIME_ROLES.flatMap((role) => (fields[role] ? [{ role, ...fields[role] }] : []));
  const numbers = isStrict && !isRequest ? times.filter(({ unit }) => unit !== 'iso') : [];
  const types = Object.fromEntries(numbers.map((field) => [field.sql, numberType(field)])) as Record<
    string,
    string
  >;
  if (isStrict && source.format === 'csv') Object.assign(types, source.types);
  if (isStrict && fields.client && !layout.hasNamedClients) types[fields.client.sql] = 'UINTEGER';
  const from = sourceSql(source, paths, types, layout.hasDecimalComma);
  const text = (field?: Field) => `(${field?.sql ?? 'NULL'})::VARCHAR`;
  const [outcome, error] = [
    text(fields.outcome),
    errorTextSql(text(fields.error), fields.outcome ? [] : values.ok),
  ];
  const ns = times.map(
    (field) =>
      `${shiftedSql(isStrict ? strictNs(field, layout) : lenientNs(field, layout), field.unit === 'iso' ? layout.shifts : [])} AS ${field.role}_at`,
  );
  const client = layout.hasNamedClients
    ? `if(${text(fields.client)} IS NULL, NULL, hash(${text(fields.client)}) >> 33)::INTEGER`
    : `${isStrict ? 'CAST' : 'TRY_CAST'}(${fields.client?.sql ?? 'NULL'} AS UINTEGER)::INTEGER`;
  const first = fields.due ? 'due_at' : fields.start && 'start_at';
  const usesLatency = fields.latency && !(fields.due && fields.end);
  // a request without an answer may have -1 for its latency, or 0 for its end
  const latency = usesLatency
    ? 'if(latency_at < 0 AND row_ending > 1, NULL, latency_at)'
    : fields.end && `if(end_at <= 0 AND end_at < ${first} AND row_ending > 1, NULL, end_at - ${first})`;
  const lag = fields.due && fields.start ? 'start_at - due_at' : (layout.lagNs ?? '0');
  const reasons = ENDINGS.map(([name, reason]) => literal(reason ?? name)).join(', ');
  const ending = `list_position([${reasons}], ${endingSql(outcome, 'error_text', values)})`;
  const toldReason = `CASE ${outcome} || ' ' || ${text(fields.reason)} ${ENDINGS.map((pair, i) => `WHEN '${pair.join(' ')}' THEN ${i + 1}`).join(' ')} END`;
  return `
    SELECT *, if(is_success AND error_text IS NULL, 1, ${fields.reason ? `coalesce(${toldReason}, ${ending})` : ending})::UTINYINT AS row_ending,
      ${latency ?? '0::BIGINT'} AS row_latency_ns, ${first || 'end_at - coalesce(row_latency_ns, 0)'} AS row_due_ns,
      ${lag} AS row_lag_ns, (${fields.kind ? opSql(text(fields.kind), values) : 3})::UTINYINT AS row_op,
      if(row_ending <= 2, NULL, coalesce(error_text, ${outcome})) AS row_error,
      ${plainSql(text(fields.key))} AS row_key, ${plainSql(text(fields.value))} AS row_value, ${isAmongSql(text(fields.final), TRUE_WORDS)} AS row_final
    FROM (
      SELECT *, ${ns.join(', ')}, ${client} AS row_client, ${error} AS error_text,
        ${fields.outcome ? `coalesce(${isSuccessSql(outcome, values)}, false)` : 'true'} AS is_success
      FROM (SELECT *, file_index::INTEGER AS row_file${isStrict ? '' : ', row_number() OVER () AS row_record'} FROM ${from})
      WHERE ${isRequest ?? 'true'} AND ${isStrict ? 'true' : isNoFillerSql(layout)})`;
}

export function checksOf(layout: Layout, way: 'strict' | 'lenient'): Check[] {
  const { fields, values, hasNamedClients } = layout;
  const checks: Check[] = [];
  const add = (field: Field | undefined, isBroken: string, expected: string) =>
    field && checks.push({ field, isBroken, expected });
  const expectedIn = (field?: TimeField) =>
    field?.unit === 'iso'
      ? `a time such as ${field.isTimeOfDay ? '09:00:00.123' : '2027-01-15T09:00:00.123Z'}`
      : `a number of ${field?.unit}`;
  if (way === 'lenient') {
    for (const role of TIME_ROLES) {
      const isNumber = `isfinite(TRY_CAST((${fields[role]?.sql})::VARCHAR AS DOUBLE))`;
      if (fields[role]?.unit !== 'iso')
        add(
          fields[role],
          `${role}_at IS NULL AND ${isNumber} AND abs(TRY_CAST(${fields[role]?.sql} AS DOUBLE)) > 1e9`,
          `${expectedIn(fields[role])}, but this is too large for that unit`,
        );
      const neverEnded = `row_ending > 1 AND regexp_matches((${fields[role]?.sql})::VARCHAR, '^ *[-+]?(inf(inity)?|∞|time ?out) *$', 'i')`;
      const isExcused = role === 'latency' || role === 'end' ? neverEnded : 'false';
      add(
        fields[role],
        `${role}_at IS NULL AND ${isGiven(fields[role])} AND NOT (${isExcused})`,
        expectedIn(fields[role]),
      );
    }
    if (!hasNamedClients)
      add(fields.client, `row_client IS NULL AND ${isGiven(fields.client)}`, 'a whole number from 0');
  }
  const time = fields.due ?? fields.start ?? fields.end;
  const latency = fields.due && fields.end ? fields.end : (fields.latency ?? fields.end);
  add(time, 'row_due_ns IS NULL', expectedIn(time));
  add(
    fields.outcome,
    `CASE WHEN is_success OR error_text IS NOT NULL THEN false ELSE ${isUnderstoodSql(`(${fields.outcome?.sql})::VARCHAR`, values)} IS NOT TRUE END`,
    'an outcome such as ok, fail, unknown, dropped, true, false or an HTTP status. Name the values that mean success like this: --values ok=VALUE+VALUE',
  );
  add(
    time,
    'row_due_ns NOT BETWEEN -4e18::BIGINT AND 4.2e18::BIGINT',
    `${expectedIn(time)} before the year 2100 (is the unit right?)`,
  );
  add(
    latency,
    'row_latency_ns IS NULL AND row_ending = 1',
    `${expectedIn(latency)}, because the request succeeded`,
  );
  add(
    latency,
    'row_latency_ns < 0',
    latency === fields.end ? 'an end that is not before the start' : 'a latency of 0 or more',
  );
  add(latency, `row_latency_ns > ${MAX_LATENCY_NS}`, 'a latency of less than a day (is the unit right?)');
  if (fields.due) add(fields.start, 'row_lag_ns < -1e9', 'a start that is not before the request was due');
  add(fields.run, `(${fields.run?.sql}) IS NULL`, 'the name of a run');
  // a doubt ends the strict way, because only the lenient one can tell its line
  return [...checks, ...keyChecksOf(layout), ...(way === 'strict' ? doubtsOf(layout) : [])];
}

/** A row that breaks one of these can be read in two ways. */
export function doubtsOf({ tool, fields: { outcome, error }, isCaptured }: Layout): Check[] {
  if (!outcome || !error || error.isTold || tool || isCaptured) return [];
  return [
    {
      field: error,
      isBroken: `CASE WHEN error_text IS NULL THEN false ELSE is_success AND NOT ${isStatusSql(outcome.sql)} END`,
      expected: `no error, because the column ${outcome.label} says that the request succeeded. Such requests count as failed. If the outcome decides, add --columns error=none`,
    },
  ];
}

/** What the rows of a table must meet for its writes to be checked. */
export function keyChecksOf({ fields: { kind, key, value, final } }: Layout): Check[] {
  if (!key) return [];
  const isNoMark = isAmongSql(`(${final?.sql})::VARCHAR`, FALSE_WORDS);
  const rules: [Field | undefined, string, string][] = [
    [
      kind,
      'row_op = 3 AND row_ending <> 2',
      'read or write, because the table has keys. Name other words like this: --values read=VALUE,write=VALUE',
    ],
    [key, 'row_key IS NULL AND row_ending <> 2', 'the key of the request'],
    [value, 'row_value IS NULL AND row_op = 2 AND row_ending <> 2', 'the value that was written'],
    [
      final,
      `NOT row_final AND ${isGiven(final)} AND NOT ${isNoMark}`,
      'true for a final read, and otherwise false or nothing',
    ],
    [final, 'row_final AND row_op <> 1', 'no mark, because only a read can be final'],
  ];
  return rules.flatMap(([field, isBroken, expected]) => (field ? { field, isBroken, expected } : []));
}

const isGiven = (field?: Field): string => `lower(trim((${field?.sql})::VARCHAR)) NOT IN ${MISSING}`;

/** A key or a value; null for none. pandas and spreadsheets make 17.0 of 17. */
const plainSql = (text: string) =>
  `if(lower(trim(${text})) IN ${MISSING} AND lower(trim(${text})) NOT IN ${POSSIBLE_VALUES}, NULL, regexp_replace(trim(${text}), '^(\\d+)[.,]0+$', '\\1'))`;

const isAmongSql = (text: string, words: readonly string[]) =>
  `coalesce(lower(trim(${text})) IN (${words.map(literal).join(', ')}), false)`;

const numberType = ({ unit }: TimeField) => (unit === 'ns' ? 'BIGINT' : 'DOUBLE');

const withDate = (text: string, { isTimeOfDay }: TimeField) =>
  isTimeOfDay ? `'1970-01-01 ' || ${text}` : text;

function strictNs(field: TimeField, { hasDecimalComma, source }: Layout): string {
  if (field.unit === 'iso')
    return `epoch_ns((${withDate(field.sql, field)})::${source.format === 'parquet' ? 'VARCHAR::' : ''}TIMESTAMPTZ_NS)`;
  // DuckDB would take the point in 1.000 for a decimal one
  if (hasDecimalComma && (field.unit === 'ns' || (source.format === 'csv' && source.separator === ',')))
    return `error('decimal comma')::BIGINT`;
  return scaled(`(${field.sql})::${numberType(field)}`, field);
}

function lenientNs(field: TimeField, { hasDecimalComma }: Layout): string {
  const text = `trim((${field.sql})::VARCHAR)`;
  if (field.unit === 'iso') return instantSql(withDate(text, field));
  const number = plainNumberSql(text, hasDecimalComma);
  return `TRY(${scaled(`(${number})::${numberType(field)}`, field)})`;
}

function scaled(number: string, { unit, isLarge }: TimeField): string {
  if (unit === 'ns' || unit === 'iso') return number;
  return isLarge
    ? `(${number} * ${UNIT_NS[unit] / 1000})::BIGINT * 1000`
    : `(${number} * ${UNIT_NS[unit]})::BIGINT`;
}

/** Leaves out rows of empty cells, and the header where it is repeated because files were joined. */
function isNoFillerSql(layout: Layout): string {
  const { source } = layout;
  if (source.format !== 'csv' || !source.hasHeader) return 'true';
  const cells = Array.from({ length: source.width }, (_, i) => `c${i}`);
  return `trim(concat(${cells.join(', ')})) <> '' AND NOT ${isHeaderSql(layout)}`;
}

export function isHeaderSql({ source, fields }: Layout): string {
  if (source.format !== 'csv' || !source.hasHeader || source.gnuplot) return 'false';
  const { sql, label } = (fields.due ?? fields.start ?? fields.end)!;
  return `coalesce(starts_with(trim(${sql}, ' \ufeff'), ${literal(label)}), false)`;
}
