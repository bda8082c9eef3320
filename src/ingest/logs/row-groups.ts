// Groups the requests of a log by the values in some of its columns.

import { groupBy } from '../../common/group.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { unreadable } from './diagnose.js';
import type { Field } from './layout.js';
import type { PlainFile } from './plain-file.js';
import { rowsSql } from './rows-sql.js';
import { lenientCopyOf } from './survey.js';

export interface RowGroup {
  /** One for each column; empty for an empty cell. */
  values: string[];
  requests: number;
  firstRow: number;
  lastRow: number;
  firstS: number;
  lastS: number;
  /** Its pairs of a client and an operation type. */
  senders: string[];
}

/** Returns the groups in the order of the file. */
export type Grouper = (columns: readonly Field[]) => Promise<RowGroup[]>;

/** A chosen limit. A column with more values does not name runs, and has no groups. */
export const MAX_GROUPS = 10_000;

export const cellSql = ({ sql }: Field): string => `coalesce(trim((${sql})::VARCHAR), '')`;

/** Reads the file once. The result groups it by any of `columns`. */
export async function grouperOf(
  duck: Duck,
  file: PlainFile,
  columns: readonly Field[],
  copyPath: string,
): Promise<Grouper> {
  const read = ({ layout, plainPath }: PlainFile, way: 'strict' | 'lenient') =>
    duck.connection.run(
      `CREATE TABLE cells AS SELECT ${columns.map((column, i) => `${cellSql(column)} AS cell_${i}`).join(', ')}, row_client, row_op,
         count(*) AS requests, min(row_no) AS first_row, max(row_no) AS last_row, min(row_due_ns) AS first_ns, max(row_due_ns) AS last_ns
       FROM (SELECT *, row_number() OVER () AS row_no FROM (${rowsSql(layout, [plainPath], way)}))
       WHERE row_due_ns IS NOT NULL GROUP BY ALL`,
    );
  await read(file, 'strict').catch(async () => {
    const { copy } = await lenientCopyOf(duck, file, copyPath);
    await read(copy, 'lenient').catch((cause: Error) => {
      throw unreadable(copy, cause);
    });
  });
  return async (chosen) => {
    const rows = await runSql<{ json: string }>(
      duck,
      `SELECT to_json(grouped)::VARCHAR AS json FROM (
         SELECT [${chosen.map((column) => `cell_${columns.indexOf(column)}`).join(', ')}] AS "values", sum(requests)::DOUBLE AS requests,
           min(first_row) AS "firstRow", max(last_row) AS "lastRow", min(first_ns) / 1e9 AS "firstS", max(last_ns) / 1e9 AS "lastS",
           list(DISTINCT concat(row_client, ' ', row_op)) AS senders
         FROM cells GROUP BY 1) grouped ORDER BY "firstRow" LIMIT ${MAX_GROUPS + 1}`,
    );
    return rows.length > MAX_GROUPS ? [] : rows.map(({ json }) => JSON.parse(json));
  };
}

/** Returns the groups that follow each other, and differ only in the last column. */
export function neighboursAmong(groups: readonly RowGroup[]): [RowGroup, RowGroup][] {
  const families = groupBy(groups, ({ values }) => values.slice(0, -1).join('\n'));
  return [...families.values()].flatMap((family) =>
    family.flatMap((group, i): [RowGroup, RowGroup][] => {
      const next = family[i + 1];
      return next ? [[group, next]] : [];
    }),
  );
}
