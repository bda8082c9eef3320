import { inspect } from 'node:util';
import { UserError, unknownName } from '../common/errors.js';

export interface InPlace {
  readonly inplace?: boolean;
}

const BOOLEANS = [true, false];

/** The values of the options that mean the same in every method. */
const CHOICES: Readonly<Record<string, readonly unknown[]>> = {
  inplace: BOOLEANS,
  ascending: BOOLEANS,
  drop: BOOLEANS,
  header: BOOLEANS,
  axis: [0, 1],
  format: ['row', 'column'],
};

export const PIVOT_OPTIONS = ['index', 'columns', 'values', 'aggregate'];

/** Our names for options of pandas and seaborn. */
const OUR_NAMES = new Map([
  ['hue', 'color'],
  ['kind', 'mark'],
  ['col', 'facet'],
  ['row', 'facet'],
  ['errorbar', 'interval'],
  ['ci', 'interval'],
  ['aggfunc', 'aggregate'],
  ['estimator', 'aggregate'],
]);

export function unknownOption(subject: string, name: string, names: readonly string[]): UserError {
  const ourName = names.find((known) => known === OUR_NAMES.get(name));
  return unknownName(subject, name, names, ourName);
}

/** @throws UserError if `options` has a name that is not in `names`, or a value that the option does not know */
export function checkOptions(method: string, options: unknown, names: readonly string[]): void {
  if (options === undefined) return;
  if (Object.prototype.toString.call(options) !== '[object Object]' || '$isSeries' in (options as object))
    throw new UserError(
      `${method}: expected options in the form { ${names.join(', ')} }, received ${brief(options)}`,
    );
  for (const [name, value] of Object.entries(options as object)) {
    if (!names.includes(name)) throw unknownOption(`option of ${method}`, name, names);
    if (value !== undefined && CHOICES[name]) checkChoice(`${method}: ${name}`, value, CHOICES[name]);
  }
}

export function checkChoice(subject: string, value: unknown, choices: readonly unknown[]): void {
  if (!choices.includes(value))
    throw new UserError(`${subject} must be ${choices.map(brief).join(' or ')}, received ${brief(value)}`);
}

export function checkInteger(method: string, value: unknown): void {
  if (!Number.isInteger(value))
    throw new UserError(`${method}: expected a whole number, received ${brief(value)}`);
}

/** Describes a value for an error. */
export const brief = (value: unknown) =>
  inspect(value, { depth: 0, maxArrayLength: 3, breakLength: Infinity }).slice(0, 60);
