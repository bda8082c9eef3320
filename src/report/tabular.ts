export interface Tabular {
  readonly names: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
}

/** Makes a table with a row for each object. Leaves out empty columns, nested objects and duplicate rows. */
export function toTabular(objects: readonly object[]): Tabular {
  const records = objects as readonly Readonly<Record<string, unknown>>[];
  const isScalar = (value: unknown) => value != null && typeof value !== 'object';
  const names = [...new Set(records.flatMap(Object.keys))].filter((name) =>
    records.some((row) => isScalar(row[name])),
  );
  const rows = records.map((row) => names.map((name) => (isScalar(row[name]) ? toCell(row[name]) : null)));
  return { names, rows: [...new Map(rows.map((row) => [JSON.stringify(row), row])).values()] };
}

/** Joins the lines of a multi-line label, and turns a bigint into text, because JSON cannot hold one. */
function toCell(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  return typeof value === 'string' ? value.replace(/,?\n/g, ', ') : value;
}

/** Finds the innermost objects with a `run_id` in what a figure's query returned. */
export function findRunRows(queryResult: unknown): object[] {
  if (typeof queryResult !== 'object' || queryResult === null) return [];
  const inner = Object.values(queryResult).flatMap(findRunRows);
  return inner.length === 0 && 'run_id' in queryResult ? [queryResult] : inner;
}
