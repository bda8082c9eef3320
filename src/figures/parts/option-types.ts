// The types of value that a figure option can have. options.ts declares the options themselves.

export interface FigureOption<T> {
  help: string;
  /** A value as it is typed on the command line. A flag has none. */
  example?: string;
  /** What `--help` calls the value. */
  placeholder?: string;
  /** All valid values, if they can be listed. */
  values?: readonly string[];
  /** Completes “Expected: …” in the error for an invalid value. */
  expected: string;
  /** Validates a value, which comes from `parse`, a paper's file or a notebook. */
  accepts(value: unknown): boolean;
  /** Parses a command-line argument. If the option is repeated, `earlier` is its value so far. */
  parse(argument: string, earlier?: T): T | undefined;
}

/** Declares an option with its own parser. It only exists to state the type of the value. */
export function option<T>(definition: FigureOption<T>): FigureOption<T> {
  return definition;
}

export function flag(help: string): FigureOption<boolean> {
  return {
    help,
    expected: 'true or false',
    accepts: (value) => typeof value === 'boolean',
    parse: () => true,
  };
}

interface TextDescription {
  help: string;
  placeholder: string;
  example: string;
}

export function text({ help, placeholder, example }: TextDescription): FigureOption<string> {
  return {
    help,
    placeholder,
    example,
    expected: `a text, such as ${example}`,
    accepts: isString,
    parse: String,
  };
}

interface ListDescription<T> {
  help: string;
  values: readonly T[];
  example: T;
}

export function oneOf<const T extends string>({
  help,
  values,
  example,
}: ListDescription<T>): FigureOption<T> {
  return {
    help,
    example,
    placeholder: 'name',
    values,
    expected: values.join(', '),
    accepts: (value) => values.some((valid) => valid === value),
    parse: (argument) => values.find((valid) => valid === argument),
  };
}

export function range(help: string): FigureOption<readonly [number, number]> {
  return {
    help,
    placeholder: 'min,max',
    example: '0,120',
    expected: 'two numbers, the smaller first',
    accepts: isRange,
    // An empty end must not become 0. `accepts` then rejects NaN, and any count other than two.
    parse: (argument) => argument.split(',').map((end) => Number(end || Number.NaN)) as [number, number],
  };
}

function isRange(value: unknown): boolean {
  return Array.isArray(value) && value.length === 2 && value.every(Number.isFinite) && value[0] < value[1];
}

export function isString(value: unknown): boolean {
  return typeof value === 'string';
}

export function isNonEmptyStringList(value: unknown): boolean {
  return Array.isArray(value) && value.length > 0 && value.every(isString);
}

export function isStringRecord(value: unknown): boolean {
  return isObject(value) && !Array.isArray(value) && Object.values(value).every(isString);
}

function isObject(value: unknown): value is object {
  return Object(value) === value;
}
