export interface Tabular {
  readonly names: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
  /** For some columns, by their names: what the page shows in each row in place of the value. The CSV file has the value. */
  readonly texts?: Readonly<Record<string, readonly (string | null)[]>>;
}

/** A number with the text that every output prints for it. */
export class ShownNumber {
  readonly value: number;
  readonly text: string;

  constructor(value: number, text: string) {
    this.value = value;
    this.text = text;
  }
}

/** Makes a table with a row for each object. Leaves out empty columns, nested objects and duplicate rows. */
export function toTabular(objects: readonly object[]): Tabular {
  const records = [...new Set(objects)] as readonly Readonly<Record<string, unknown>>[];
  const names = [...new Set(records.flatMap(Object.keys))].filter((name) =>
    records.some((row) => toCell(row[name]) !== null),
  );
  const cellsOf = (row: (typeof records)[number]) => names.map((name) => toCell(row[name]));
  const distinct = [...new Map(records.map((row) => [JSON.stringify(cellsOf(row)), row])).values()];
  const texts = names
    .map((name) => [name, distinct.map((row) => textOf(row[name]))] as const)
    .filter(([, column]) => column.some(Boolean));
  return {
    names,
    rows: distinct.map(cellsOf),
    ...(texts.length > 0 && { texts: Object.fromEntries(texts) }),
  };
}

const textOf = (value: unknown) => (value instanceof ShownNumber ? value.text : null);

/** Joins the lines of a multi-line label, and turns a bigint into text, because JSON cannot hold one. */
function toCell(value: unknown): unknown {
  if (value instanceof ShownNumber) return value.value;
  if (value === undefined || typeof value === 'object') return null;
  if (typeof value === 'bigint') return String(value);
  return typeof value === 'string' ? value.replace(/,?\n/g, ', ') : value;
}

/** Finds the rows about runs in what a figure's query returned. A run's row of `impact` is joined to its other rows. */
export function findRunRows(queryResult: unknown): object[] {
  const all = innermostWithRun(queryResult);
  // beside its rows of `performance`, a figure has its trials, whose rates are of the whole run
  const ofPerformance = all.filter((row) => 'setting' in row && 'throughput_per_s' in row);
  if (ofPerformance.length > 0) return ofPerformance;
  const isImpact = (row: object) => 'downtime_s' in row;
  const impacts = new Map(all.filter(isImpact).map((row) => [row.run_id, row]));
  const others = all.filter((row) => !isImpact(row));
  return others.length > 0 ? others.map((row) => ({ ...row, ...impacts.get(row.run_id) })) : all;
}

function innermostWithRun(value: unknown): { run_id: unknown }[] {
  if (typeof value !== 'object' || value === null) return [];
  // the rates that `withMeasured` adds to trials are not drawn, and would list each run again
  const parts = 'trials' in value ? { ...value, measured: undefined } : value;
  const inner = Object.values(parts).flatMap(innermostWithRun);
  return inner.length === 0 && 'run_id' in value ? [value] : inner;
}
