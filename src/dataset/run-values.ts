// Makes rows of the table `run_values`, and finds the types of its parameters.

import { groupBy } from '../common/group.js';
import { UNIT_SETTING } from '../vocabulary/data-rate.js';
import type { Row, SqlType } from './schema.js';

export type RunValue = Row<'run_values'>;

export interface RunWithParameters {
  row: Pick<Row<'runs'>, 'run_id' | 'arrivals'>;
  parameters?: Readonly<Record<string, string>>;
}

/** The column of `performance` that names the dataset from which a run was merged. */
export const ORIGIN = 'origin';

export function parameterRows(runs: readonly RunWithParameters[]): RunValue[] {
  const rows: RunValue[] = [];
  for (const { row, parameters = {} } of runs) {
    for (const [name, value] of Object.entries(parameters)) {
      // these have standard columns
      const isStandard = name === UNIT_SETTING || (name === 'rate' && row.arrivals === 'open');
      if (value === '' || isStandard) continue;
      rows.push({ run_id: row.run_id, name, kind: null, role: 'parameter', value, is_text: false });
    }
  }
  for (const ofParameter of groupBy(rows, ({ name }) => name).values()) {
    const isText = typeOfValues(ofParameter.map(({ value }) => value)) === 'VARCHAR';
    for (const row of ofParameter) row.is_text = isText;
  }
  return rows;
}

/** Runs that differ in `client_settings` are different configurations. */
export function addToClientSettings(run: Row<'runs'>, name: string, text: string): void {
  const value = String(Number(text)) === text ? Number(text) : text;
  run.client_settings = JSON.stringify({ ...JSON.parse(run.client_settings ?? '{}'), [name]: value });
}

const BOOLEAN = /^(true|false)$/i;
/** A leading zero, as in `007`, would be lost. So would digits after the 15th. */
const WHOLE_NUMBER = /^-?(0|[1-9]\d{0,14})$/;
const NUMBER = /^[-+]?((0|[1-9]\d{0,14})(\.\d+)?|\.\d+)(e[-+]?\d\d?)?$/i;

/** Values are text if another type would make two of them equal, such as the versions `1.1` and `1.10`. */
export function typeOfValues(values: readonly string[]): SqlType {
  const texts = [...new Set(values)];
  const allAre = (pattern: RegExp, convert: (text: string) => unknown): boolean =>
    texts.every((text) => pattern.test(text)) && new Set(texts.map(convert)).size === texts.length;
  if (allAre(BOOLEAN, (text) => text.toLowerCase())) return 'BOOLEAN';
  if (allAre(WHOLE_NUMBER, Number)) return 'BIGINT';
  return allAre(NUMBER, Number) ? 'DOUBLE' : 'VARCHAR';
}
