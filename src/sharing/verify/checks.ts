import { type Duck, literal, runSql } from '../../dataset/duck.js';
import { IS_READ } from '../../dataset/requests.js';
import { type Column, TABLES, type TableDef } from '../../dataset/schema.js';
import { RESULTS } from '../../results/index.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { ERROR_CLASSES } from '../../vocabulary/outcomes.js';
import type { Check } from './problem.js';

/** Returns the checks of a table's values, references, unique key and row order. `readable` names the tables that could be loaded. */
export async function tableChecks(duck: Duck, table: TableDef, readable: ReadonlySet<string>) {
  const { name, file, key, columns, sortedBy } = table;
  const [count] = await runSql<{ n: bigint }>(duck, `select count(*) as n from ${name}`).catch(() => []);
  if (count?.n === 0n) return [];
  const rules = [...columns.flatMap((column) => columnRules(column, readable)), ...(TABLE_RULES[name] ?? [])];
  // one query for all rules is enough in the usual case that none is broken. If it finds a row or fails, each rule gets its own query
  const anyViolation = `select 1 from ${name} where ${rules.map(([, condition]) => condition).join(' or ')} limit 1`;
  const violations = await runSql(duck, anyViolation).catch(() => ['unreadable']);
  const ruleQueries = (violations.length === 0 ? [] : rules).map(
    ([column, condition, problem]) => `
      select min(_row) as row, '${column}' as "column",
        ${literal(problem)} || coalesce(', received "' || min_by("${column}"::varchar, _row) || '"', '') as problem
      from ${name} where ${condition}`,
  );
  const duplicateQuery = `
    select max(_row) as row, '${key?.join(', ')}' as "column", 'comes twice' as problem
    from ${name} group by ${key?.join(', ')} having count(*) > 1`;
  const orderQuery = `
    select min(_row) as row, 'is not in the order of ${sortedBy.join(', ')}' as problem from (
      select _row, row_number() over (order by ${sortedBy.map((one) => `${one} nulls first`).join(', ')}, _row) as place
      from ${name}) where _row <> place`;
  return [...ruleQueries, ...(key ? [duplicateQuery] : []), orderQuery].map((sql) => ({ file, sql }));
}

/** `condition` is SQL that is true for invalid rows, and `problem` is the message for such a row. */
type Rule = readonly [column: string, condition: string, problem: string];

function columnRules(column: Column, readable: ReadonlySet<string>): Rule[] {
  const { name, optional, oneOf, minimum, references } = column;
  const [referenced = '', key] = references?.split('.') ?? [];
  const rules: [applies: boolean, condition: string, problem: string][] = [
    [!optional, 'is null', 'is missing'],
    [!!oneOf, `not in (${oneOf?.map(literal).join(', ')})`, `expected one of ${oneOf?.join(', ')}`],
    [minimum !== undefined, `< ${minimum}`, `expected at least ${minimum}`],
    [readable.has(referenced), `not in (select "${key}" from ${referenced})`, `is not in ${referenced}`],
  ];
  return rules.flatMap(([applies, condition, problem]) =>
    applies ? [[name, `"${name}" ${condition}`, problem] as const] : [],
  );
}

const TABLE_RULES: Readonly<Record<string, readonly Rule[]>> = {
  operations: [
    [
      'latency_ns',
      `(latency_ns is null) <> (outcome <> 'ok')`,
      'expected a value if the outcome is ok, and nothing for other outcomes',
    ],
    [
      'error',
      `(error is null) <> (outcome = 'ok')`,
      'expected nothing if the outcome is ok, and a value for other outcomes',
    ],
    [
      'error_class',
      `(error_class is null) <> (outcome = 'ok')`,
      `expected no value if the outcome is ok, and otherwise one of ${ERROR_CLASSES.join(', ')}`,
    ],
  ],
};

/** SQL for the number of lines that a group of requests took up in the files of the capture. An error message can span several lines. */
const LINE_COUNT = "count(*) + sum(coalesce(length(error) - length(replace(error, chr(10), '')), 0))";

/** Checks that compare several columns, rows or tables with each other. */
export const CROSS_CHECKS: readonly Check[] = [
  {
    file: TABLES.operations.file,
    sql: `select min(_row) as row, 'seq' as "column", 'expected the rows of this worker to be numbered from 0 without gaps' as problem
          from operations group by run_id, op, worker having max(seq) <> count(*) - 1`,
  },
  {
    file: TABLES.sources.file,
    sql: `select _row as row, 'lines' as "column", lines || ' lines are not the sum of lines_kept, lines_layout, lines_cut and lines_refused' as problem
          from sources where lines <> lines_kept + lines_layout + lines_cut + lines_refused`,
  },
  {
    file: TABLES.sources.file,
    sql: `with counted as (
            select run_id, op, worker, ${LINE_COUNT} as n from operations group by all
            union all select run_id, null, null, ${LINE_COUNT} from attempts group by run_id)
          select _row as row, 'lines_kept' as "column", 'says ' || lines_kept || ', but the requests had ' || coalesce(n, 0) || ' lines' as problem
          from sources s left join counted c on c.run_id = s.run_id and c.op is not distinct from s.op and c.worker is not distinct from s.worker
          where lines_kept <> coalesce(n, 0) and s.run_id in (select run_id from counted)`,
  },
  {
    file: RESULTS.errors.file, // despite its name, this table counts all requests by outcome, including the successful ones
    sql: `with kept as (select run_id, if(op = 'query', 'read', 'write') as kind, sum(lines_kept) as lines from sources where op is not null group by all)
          select min(t._row) as row, 'n' as "column", 'says ' || sum(n) || ', but ' || coalesce(any_value(lines), 0) || ' lines were kept' as problem
          from errors t left join kept using (run_id, kind) join runs using (run_id) where driver_role <> 'client' group by run_id, kind having sum(n) > coalesce(any_value(lines), 0)`,
  },
  {
    file: TABLES.runs.file,
    sql: `with counted as (
            select run_id, coalesce(sum(n) filter (where kind = 'write' and outcome = 'ok'), 0) as n
            from errors join runs using (run_id) where driver_role <> 'client' group by run_id
            union all select run_id, count(*) filter (where op = 'exec' and outcome = 'ok') from operations
            where run_id not in (select run_id from errors) group by run_id
            union all select run_id, count(distinct operation) filter (where outcome = 'ok' and not ${IS_READ} and op <> '${ANY_REQUEST}') from attempts group by run_id)
          select _row as row, 'acknowledged_writes' as "column", 'says ' || acknowledged_writes || ', but ' || n || ' writes succeeded' as problem
          from runs join counted using (run_id) where status <> 'failed' and acknowledged_writes <> n`,
  },
  {
    file: TABLES.runs.file,
    sql: `select _row as row, 'status' as "column", 'is failed, but the run has operations' as problem
          from runs where status = 'failed' and run_id in (select run_id from operations union select run_id from attempts)`,
  },
];
