import { UserError } from '../common/errors.js';
import { isInstant, toUnixMs } from '../common/instants.js';
import { brief } from './options.js';
import { isDigits, isMissing } from './values.js';
import { warnOnce } from './warnings.js';

type Values = readonly unknown[];
type Callable = (input: unknown, row: number) => unknown;

/** No Unix time in ns is this large, but one with digits joined to it is. */
const MIN_JOINED_NUMBER = 1e19;

const isLong = (value: unknown): value is string =>
  typeof value === 'string' && value.length >= 16 && isDigits(value);
const isTime = (value: unknown): boolean => isLong(value) || isInstant(value);
const itemsOf = (value: unknown): Values => (Array.isArray(value) ? value : [value]);

/**
 * Checks the results of a user's function. For JavaScript, instants are text: `+` joins them, and `-` rounds them or gives NaN.
 * An input is a value, or the array of a row or a column.
 * @throws UserError if the function has computed with such a text
 */
export function checkInstantArithmetic(
  method: string,
  inputs: Values,
  results: Values,
  callable: Callable,
): void {
  const isText = (value: unknown) => typeof value === 'string' && isInstant(value);
  const row = results.every(isMissing)
    ? inputs.findIndex((input) => itemsOf(input).some(isText))
    : results.findIndex((result, i) => typeof inputs[i] !== 'number' && looksJoined(inputs[i], result));
  if (row >= 0 && differsForNumbers(inputs[row], results[row], (input) => callable(input, row)))
    throw new UserError(
      `${method}: the function computes with the instant ${brief(itemsOf(inputs[row]).find(isTime))}, which is no number, and gives ${brief(results[row])}\nFor Unix times in ns, use .add(…), .sub(…) or BigInt(value). For other instants, use new Date(value).getTime()`,
    );
  if (areRounded(inputs, results))
    warnOnce(
      'rounded instants',
      `${method}: as numbers, Unix times in ns lose their last three digits\nTo keep them exact, use .add(…), .sub(…) or BigInt(value)`,
    );
}

function looksJoined(input: unknown, result: unknown): boolean {
  if (Array.isArray(result))
    return Array.isArray(input) && result.some((one, i) => looksJoined(input[i], one));
  if (typeof result !== 'string') {
    const isOdd = result instanceof Date ? Number.isNaN(result.getTime()) : isHuge(result);
    return isOdd && itemsOf(input).some(isTime);
  }
  return itemsOf(input).some(
    (one) =>
      isTime(one) && result.includes(String(one)) && /^[-+.e\d]+$/.test(result.replace(String(one), '')),
  );
}

const isHuge = (value: unknown): boolean =>
  (typeof value === 'number' || typeof value === 'bigint') && Math.abs(Number(value)) >= MIN_JOINED_NUMBER;

/** Tells `v + 1000` from `v + '000'`, whose results look alike: given numbers for the instants, only arithmetic gives other numbers. */
function differsForNumbers(input: unknown, result: unknown, callable: (input: unknown) => unknown): boolean {
  const resultsFor = (factor: number): Values => {
    const convert = (one: unknown) =>
      isTime(one) ? factor * (isLong(one) ? Number(one) : toUnixMs(one) || 1) : one;
    return itemsOf(callable(Array.isArray(input) ? input.map(convert) : convert(input)));
  };
  try {
    const [same, later] = [resultsFor(1), resultsFor(2)];
    return same.some((one, i) => {
      const [expected, received] = [Number(one), Number(itemsOf(result)[i] ?? Number.NaN)];
      if (typeof one === 'string' || !Number.isFinite(expected) || expected === Number(later[i]))
        return false;
      return !(Math.abs(received - expected) <= 1e-9 * Math.abs(expected));
    });
  } catch {
    // a function that fails for numbers is meant for text
    return false;
  }
}

/** Whether the results are numbers that are as far apart as the rounded inputs, as after `v - start`. */
function areRounded(inputs: Values, results: Values): boolean {
  const [first, last] = [inputs.findIndex(isLong), inputs.findLastIndex(isLong)];
  const [from, to] = [results[first], results[last]];
  if (typeof from !== 'number' || typeof to !== 'number') return false;
  if (inputs[first] === inputs[last]) return from > Number.MAX_SAFE_INTEGER;
  return to - from === Number(inputs[last]) - Number(inputs[first]);
}
