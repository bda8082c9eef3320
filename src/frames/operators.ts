import { UserError } from '../common/errors.js';
import { convertInstants, isInstant, toUnixMs, toUnixNs } from '../common/instants.js';
import { brief } from './options.js';
import { everyPresent, hasLongIntegers, isDigits, isJsonDate, isMissing, normalizeColumn } from './values.js';

type Values = readonly unknown[];

/** Combines two columns row by row. If `right` has a single value, it stands for every row. `source` names the call in errors. */
export type Operator = (left: Values, right: Values, source: string) => unknown[];

/** What a column holds. Booleans count as numbers, and `digits` are integers that are too long for numbers. */
function kindOf(values: Values) {
  if (values.every(isMissing)) return 'nothing';
  if (everyPresent(values, (value) => typeof value === 'number' || typeof value === 'boolean'))
    return 'numbers';
  if (everyPresent(values, isInstant)) return 'instants';
  return hasLongIntegers(values) ? 'digits' : 'text';
}

function combine<T>(left: Values, right: Values, compute: (a: T, b: T) => unknown, missing: unknown) {
  const step = right.length === 1 ? 0 : 1;
  const results = new Array(left.length);
  for (let i = 0; i < left.length; i++) {
    const a = left[i];
    const b = right[i * step];
    results[i] = isMissing(a) || isMissing(b) ? missing : compute(a as T, b as T);
  }
  return results;
}

const example = (values: Values) => brief(values.find((value) => !isMissing(value)));

/** Makes an operator. `exact` is used instead of `compute` for integers that are too long for numbers. */
function arithmetic(compute: (a: number, b: number) => number, exact?: (a: bigint, b: bigint) => unknown) {
  const operator: Operator = (left, right, source) => {
    const kinds = [kindOf(left), kindOf(right)];
    if (kinds.includes('text') || kinds.includes('instants'))
      throw new UserError(
        `${source}: expected numbers, received ${example([left, right][kinds.findIndex((kind) => kind === 'text' || kind === 'instants')]!)}\nChoose the columns of numbers with .loc({ columns: […] }), or compute in SQL`,
      );
    const areIntegers = (values: Values, side: number) =>
      kinds[side] === 'digits' || everyPresent(values, Number.isInteger);
    if (exact && kinds.includes('digits') && [left, right].every(areIntegers))
      return normalizeColumn(combine<string>(left, right, (a, b) => exact(BigInt(a), BigInt(b)), null));
    const step = right.length === 1 ? 0 : 1;
    const results = new Array(left.length);
    for (let i = 0; i < left.length; i++)
      results[i] = compute(Number(left[i] ?? Number.NaN), Number(right[i * step] ?? Number.NaN));
    return results;
  };
  return operator;
}

/** As in pandas, the remainder has the sign of the divisor. */
function remainder(a: number, b: number): number {
  const rest = a % b;
  return rest && rest < 0 !== b < 0 ? rest + b : rest;
}

const subtract = arithmetic(
  (a, b) => a - b,
  (a, b) => a - b,
);

export const ARITHMETIC = {
  add: arithmetic(
    (a, b) => a + b,
    (a, b) => a + b,
  ),
  // as in JavaScript, the difference of two Dates is in milliseconds
  sub: (left, right, source) =>
    kindOf(left) === 'instants' && ['instants', 'nothing'].includes(kindOf(right))
      ? combine<bigint>(toNs(left), toNs(right), (a, b) => Number(a - b) / 1e6, Number.NaN)
      : subtract(left, right, source),
  mul: arithmetic((a, b) => a * b),
  div: arithmetic((a, b) => a / b),
  divNoNan: arithmetic((a, b) => (b === 0 ? 0 : a / b)),
  // in JavaScript, 1 ** NaN and -1 ** Infinity are NaN
  pow: arithmetic((a, b) => (a === 1 || (a === -1 && Math.abs(b) === Infinity) ? 1 : a ** b)),
  mod: arithmetic(remainder, (a, b) => (b === 0n ? null : ((a % b) + b) % b)),
  maximum: arithmetic(Math.max, (a, b) => (a > b ? a : b)),
  minimum: arithmetic(Math.min, (a, b) => (a < b ? a : b)),
} satisfies Record<string, Operator>;

const toNs = (values: Values) => convertInstants(values, toUnixNs);
const toBigints = (values: Values) => values.map((one) => (isDigits(one) ? BigInt(one as string) : one));

/** Converts two columns so that `<` is right for them. Returns undefined if they hold different things, such as numbers and text. */
function toSameKind(left: Values, right: Values): [Values, Values] | undefined {
  const ns = right.length === 1 && isInstant(right[0]) ? toUnixNs(right[0]) : undefined;
  if (ns !== undefined && ns % 1_000_000n === 0n && everyPresent(left, isJsonDate))
    return [left, [new Date(Number(ns / 1_000_000n)).toJSON()]];
  const kinds = new Set([kindOf(left), kindOf(right)]);
  const isDate = (value: unknown) => value instanceof Date;
  if (kinds.has('nothing')) return [left, right];
  if (kinds.has('text')) {
    const isText = (values: Values) => everyPresent(values, (value) => typeof value === 'string');
    if (left.some(isDate) || right.some(isDate)) for (const values of [left, right]) toNs(values); // throws
    return isText(left) && isText(right) ? [left, right] : undefined;
  }
  if (everyPresent(left, isDate) && everyPresent(right, isDate))
    return [convertInstants(left, toUnixMs), convertInstants(right, toUnixMs)];
  if (kinds.has('instants')) return [toNs(left), toNs(right)];
  return kinds.has('digits') ? [toBigints(left), toBigints(right)] : [left, right];
}

const ordering =
  (compare: (a: number, b: number) => boolean): Operator =>
  (left, right, source) => {
    const sides = toSameKind(left, right);
    if (sides) return combine(...sides, compare, false);
    throw new UserError(
      `${source}: cannot compare ${example(left)} with ${example(right)}\nCompare numbers with numbers, text with text, and instants with a Date or a text such as 2026-05-01 12:00`,
    );
  };

const equal: Operator = (left, right) => {
  const sides = toSameKind(left, right);
  // `===` would be false for a bigint and the number of the same value
  if (sides)
    return combine<number>(...sides, (a, b) => a === b || (typeof a !== typeof b && a <= b && a >= b), false);
  return combine(left, right, (a, b) => a === b, false);
};

/** A missing value is not less, greater or equal. So, as in pandas and in danfojs, it is unequal to everything. */
export const COMPARISONS = {
  lt: ordering((a, b) => a < b),
  le: ordering((a, b) => a <= b),
  gt: ordering((a, b) => a > b),
  ge: ordering((a, b) => a >= b),
  eq: equal,
  ne: (...args) => equal(...args).map((isEqual) => !isEqual),
} satisfies Record<string, Operator>;

const logical =
  (compute: (a: boolean, b: boolean) => boolean): Operator =>
  (left, right) =>
    left.map((value, i) => compute(Boolean(value), Boolean(right[right.length === 1 ? 0 : i])));

export const LOGIC = { and: logical((a, b) => a && b), or: logical((a, b) => a || b) };

export const absolute = (values: Values, source: string) => arithmetic(Math.abs)(values, [0], source);

/** As in pandas, a half goes to the even neighbour. */
export function rounded(values: Values, decimals: number, source: string): unknown[] {
  const toEven = (x: number) => (Math.abs(x % 1) === 0.5 ? 2 * Math.round(x / 2) : Math.round(x));
  const round = (value: number, scale: number) => {
    if (decimals < 0) return toEven(value / scale) * scale;
    return Number.isInteger(value) || !Number.isFinite(value * scale) ? value : toEven(value * scale) / scale;
  };
  return arithmetic(round, decimals < 0 ? undefined : (a) => a)(values, [10 ** Math.abs(decimals)], source);
}
