import { csv } from '../common/csv.js';
import { type Column, type Row, TABLES, type TableDef, type TableName } from './schema.js';

export function toCsv<N extends TableName>(name: N, rows: readonly Row<N>[]): string {
  const { columns, sortedBy }: TableDef = TABLES[name];
  const compareRows = (a: Record<string, FieldValue>, b: Record<string, FieldValue>) => {
    const column = sortedBy.find((one) => (a[one] ?? null) !== (b[one] ?? null));
    if (column === undefined) return 0;
    const [x = null, y = null] = [a[column], b[column]];
    return x === null || (y !== null && x < y) ? -1 : 1;
  };
  const names = columns.map(({ name }) => name);
  return csv(names, [...rows].sort(compareRows as never));
}

export function parseField({ type, unit }: Column, text: string): FieldValue {
  if (text === '') return null;
  if (type === 'VARCHAR') return text;
  if (type === 'BOOLEAN') return text === 'true';
  return unit === 'ns' ? BigInt(text) : Number(text);
}

type FieldValue = string | number | bigint | boolean | null;
