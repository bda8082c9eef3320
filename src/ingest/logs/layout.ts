import type { GnuplotFormat } from './gnuplot-rows.js';

export const UNIT_NS = { s: 1e9, ms: 1e6, us: 1e3, ns: 1 } as const;
export type Unit = keyof typeof UNIT_NS;

/** How DuckDB reads a file. The columns of a CSV file are called `c0`, `c1` and so on. */
export type Source =
  | {
      format: 'csv';
      separator: string;
      quote: string;
      width: number;
      hasHeader: boolean /** Columns that only hold numbers, and are not a field by themselves. */;
      types?: Readonly<Record<string, string>>;
      /** If set, the other fields describe the lines that `rowConverter` makes of the file. */
      gnuplot?: GnuplotFormat;
    }
  | { format: 'json'; types: Readonly<Record<string, string>> }
  | { format: 'parquet' };

export interface Field {
  /** The name of its column in messages. */
  label: string;
  /** Its value, from the columns of the source. */
  sql: string;
  /** Whether the user has named its column, with the unit of a time. */
  isTold?: boolean;
}

/** A column that does not describe requests. `isTold` means that the user named it as one of runs. */
export interface OtherColumn extends Field {
  /** What it would say about a run. `level` is the severity or the target of a fault, and `attack` is vegeta's name for a load. */
  role?: 'trial' | 'database' | 'workers' | 'fault' | 'level' | 'parameter' | 'attack';
  mayNameRuns?: boolean;
  mayBeOutcome?: boolean;
  /** Whether requests that differ in it are of concurrent clients, by its heading or because the user ignores it. */
  namesSenders?: boolean;
}

export interface TimeField extends Field {
  /** `iso` is a date with a time. */
  unit: Unit | 'iso';
  /** Whether the numbers are so large, as in Unix time, that a double only holds their microseconds. */
  isLarge?: boolean;
  /** Whether the dates of an `iso` field are left out, as in `09:00:00.007`. */
  isTimeOfDay?: boolean;
}

export const TIME_ROLES = ['due', 'start', 'end', 'latency'] as const;
/** With these, the writes of a table can be checked. `final` marks the reads after the load. */
export const KEY_ROLES = ['key', 'value', 'final'] as const;
export const TEXT_ROLES = ['outcome', 'error', 'reason', 'kind', 'client', 'run', ...KEY_ROLES] as const;
export type TimeRole = (typeof TIME_ROLES)[number];
export type Role = TimeRole | (typeof TEXT_ROLES)[number];

export type Fields = Partial<Record<TimeRole, TimeField> & Record<Exclude<Role, TimeRole>, Field>>;

/** The values of the outcome and the kind that a user has named, in lower case. */
export type Values = Partial<Record<'ok' | 'fail' | 'read' | 'write' | 'baseline', readonly string[]>>;

/** Where a file has what. This is all that the reader knows of a tool. */
export interface Layout {
  /** Null for a plain table. */
  tool: string | null;
  source: Source;
  /** The latency counts from `due` if there is one, and otherwise from `start`. */
  fields: Fields;
  otherColumns?: readonly OtherColumn[];
  unusedColumns?: readonly string[];
  /** Whether the user has named the column of outcomes or errors, or said that there is none. */
  isOutcomeTold?: boolean;
  /** Whether the user has said that no column separates runs. The file is then one run, whatever its times are. */
  isOneRun?: boolean;
  values: Values;
  /** SQL for whether a row is a request. Default: each row is one. */
  isRequest?: string;
  /** SQL for the ns from due to sent, if `fields` has only the end, and a latency that counts from when the request was due. */
  lagNs?: string;
  /** The lines above the header, such as a title. */
  titleLines?: number;
  /** Undefined while no number has shown which mark the file has for decimals. */
  hasDecimalComma?: boolean;
  hasNamedClients?: boolean;
  /** The zone of the file's dates, as in `Clock`. */
  zone?: string;
  /** What turns the dates of the file into times that go on evenly. */
  shifts?: readonly Shift[];
  /** Tells a whole last line from one that is cut off, where its number of fields does not. */
  wholeLine?: RegExp;
  /** Turns a text that DuckDB cannot read into rows of `source`, each on the line that it had. */
  convert?(chunks: AsyncIterable<string>): AsyncIterable<string>;
  /** Returns what only all rows of the file can tell, with further notes. @throws UserError if that makes the file unusable */
  survey?(file: WholeFile): Promise<Partial<Layout>>;
  /** Whether the file is part of a capture. Its run is known, and its load was tried before, so the reading is not doubted. */
  isCaptured?: boolean;
  /** Whether the toolkit wrote the file, with the final reads for a stack's own load. */
  isOfToolkit?: boolean;
  notes: string[];
}

/** From `fromMs` on, by the file's own clock, `byMs` is added to its dates. The first of a list holds from the beginning. */
export interface Shift {
  fromMs: number;
  byMs: number;
}

export interface WholeFile {
  /** Runs SQL in which `file` is the table of all rows. Each row of JSON Lines is one object, in the column `json`. */
  query<R extends object>(sql: string): Promise<R[]>;
}

/** Why a file is no log of requests. It is an error if the user named the file, and no harm in a folder that has logs. */
export interface Refusal {
  refusal: string;
  /** Whether the file is known to be the output of a load tool. */
  isOfTool?: boolean;
  isBinary?: boolean;
}
