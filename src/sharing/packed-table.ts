import type { DataPackage } from '../dataset/datapackage.js';
import type { Column, SqlType, TableDef } from '../dataset/schema.js';

export type PackedFile = Pick<DataPackage['resources'][number], 'name' | 'path' | 'schema'>;

const SQL_TYPES: Record<string, SqlType> = { integer: 'BIGINT', number: 'DOUBLE', boolean: 'BOOLEAN' };

/** Returns a table with the columns of its file. An older file may lack some, and imported runs may have added their own. */
export function asPacked(table: TableDef, { path, schema }: PackedFile): TableDef {
  const columns = schema?.fields.map(
    (field): Column =>
      table.columns.find(({ name }) => name === field.name) ?? {
        name: field.name,
        type: SQL_TYPES[String(field['type'])] ?? 'VARCHAR',
        about: String(field['description'] ?? ''),
        optional: true,
      },
  );
  return { ...table, file: path, columns: columns ?? table.columns };
}
