// How a table and its columns are defined, and how the type of its rows follows from that definition.

export interface TableDef {
  readonly name: string;
  readonly file: string;
  /** Completes the sentence "Each row is …". */
  readonly row: string;
  readonly columns: readonly Column[];
  /** Empty if the rows are computed in the order of the figures. */
  readonly sortedBy: readonly string[];
  readonly key?: readonly string[];
}

export interface Column {
  readonly name: string;
  readonly type: SqlType;
  readonly about: string;
  readonly unit?: string;
  readonly optional?: boolean;
  /** SQL for the value if an older file lacks the column. Default: null. */
  readonly defaultSql?: number | string;
  /** SQL that corrects the stored value when the file is read. Default: no correction. */
  readonly readAs?: string;
  readonly oneOf?: readonly string[];
  readonly minimum?: number;
  /** A foreign key, such as `runs.run_id`: each value must also occur in that column. */
  readonly references?: string;
}

/** The DuckDB types in use. Parquet has all of them. */
export type SqlType = 'VARCHAR' | 'BIGINT' | 'INTEGER' | 'DOUBLE' | 'BOOLEAN';

// These functions define a column. A `?` after its name means that values may be null.
export const varchar = columnFactory('VARCHAR');
export const integer = columnFactory('INTEGER');
export const bigint = columnFactory('BIGINT');
export const double = columnFactory('DOUBLE');
export const boolean = columnFactory('BOOLEAN');

export function count<const Name extends string>(name: Name, about: string) {
  return bigint(name, about, { minimum: 0 });
}

export function amount<const Name extends string, const Unit extends string>(
  name: Name,
  unit: Unit,
  about: string,
) {
  return double(name, about, { unit, minimum: 0 });
}

export function nanoseconds<const Name extends string>(name: Name, about: string) {
  return bigint(name, about, { unit: 'ns', minimum: 0 });
}

export function bytes<const Name extends string>(name: Name, about: string) {
  return bigint(name, about, { unit: 'bytes', minimum: 0 });
}

/** Lists the values of a column with their meanings, for the column's description. */
export function legendOf(meanings: Readonly<Record<string, string | { readonly about: string }>>): string {
  return Object.entries(meanings)
    .map(([name, meaning]) => `${name}: ${typeof meaning === 'string' ? meaning : meaning.about}`)
    .join('; ');
}

function columnFactory<const Type extends SqlType>(type: Type) {
  return <const Name extends string, const Details extends Partial<Column> = object>(
    name: Name,
    about: string,
    details?: Details,
  ) => {
    const nullable = name.endsWith('?') ? { optional: true } : {};
    return { name: name.replace('?', ''), type, about, ...nullable, ...details } as TypedColumn<Name, Type> &
      Details;
  };
}

/** A column whose name and SQL type are known to the compiler. */
export interface TypedColumn<Name extends string, Type extends SqlType> {
  name: Name extends `${infer BareName}?` ? BareName : Name;
  type: Type;
  about: string;
  optional: Name extends `${string}?` ? true : boolean;
}

/** The type of a row of a table: an object with a property for each column. */
export type RowOf<T extends Pick<TableDef, 'columns'>> = {
  -readonly [C in T['columns'][number] as C['name']]: ColumnValue<C>;
};

type ColumnValue<C extends Column> = C extends { optional: true } ? NonNullValue<C> | null : NonNullValue<C>;

type NonNullValue<C extends Column> = C extends { oneOf: readonly (infer V)[] }
  ? V
  : C extends { type: 'VARCHAR' }
    ? string
    : C extends { type: 'BOOLEAN' }
      ? boolean
      : C extends { type: 'BIGINT'; unit: 'ns' }
        ? bigint
        : number;
