import { findColumn, isFlag, isVagueError } from './column-names.js';
import type { Field, Values } from './layout.js';
import { errorTextSql, isKnownFailure, isNoError, isStatusSql, isSuccessSql } from './meanings.js';

export interface Column {
  name: string;
  sql: string;
  examples: readonly string[];
}

/** Returns the columns that hold errors by their names. A program may have several keys for errors, each in some rows. */
export function errorColumnsAmong<C extends Column>(columns: readonly C[], exampleRows: number): C[] {
  // such as “crash” in each row of the column `failure`
  const isLabel = ({ name, examples }: Column) =>
    isVagueError(name) &&
    !isFlag(name) &&
    examples.length >= exampleRows &&
    !examples.some((value) => isNoError(value) || isKnownFailure(value, {}, true));
  return columns.filter((one) => findColumn([one.name], 'error') === 0 && !isLabel(one));
}

/** Joins columns into the first error of each row. Given an `outcome`, only the first column, and only with a clear name, outweighs a word for success. */
export function errorFieldOf(
  columns: readonly Column[],
  outcome: Field | undefined,
  values: Values,
): Field | undefined {
  const yielding = outcome ? columns.filter(({ name }, i) => i > 0 || isVagueError(name)) : [];
  const cell = `(${outcome?.sql})::VARCHAR`;
  const saysSuccess = `${isSuccessSql(cell, values)} AND NOT ${isStatusSql(cell)}`;
  const cells = columns.map((one) =>
    yielding.includes(one) ? `if(${saysSuccess}, NULL, ${one.sql})` : one.sql,
  );
  const sql =
    cells.length > 1
      ? `coalesce(${cells.map((one) => errorTextSql(`(${one})::VARCHAR`)).join(', ')})`
      : cells[0];
  return sql ? { label: columns.map(({ name }) => name).join(' or '), sql } : undefined;
}
