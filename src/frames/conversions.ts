import { UserError, unknownName } from '../common/errors.js';
import { dateToJson } from '../common/instants.js';
import { brief } from './options.js';
import { isMissing, normalizeColumn } from './values.js';

function toNumber(value: unknown): number {
  const number = String(value).trim() === '' ? Number.NaN : Number(value);
  if (!Number.isNaN(number)) return number;
  throw new UserError(
    `asType: ${brief(value)} is not a number\nTo turn such values into missing ones, use .map(parseFloat)`,
  );
}

const CONVERTERS: Readonly<Record<string, (value: unknown) => unknown>> = {
  float32: (value) => (typeof value === 'number' ? value : toNumber(value)),
  int32: (value) => Math.trunc(typeof value === 'number' ? value : toNumber(value)),
  string: (value) => String(dateToJson(value)),
  boolean: Boolean,
};

export function asType(values: readonly unknown[], type: string): unknown[] {
  if (!Object.hasOwn(CONVERTERS, type)) throw unknownName('type', String(type), Object.keys(CONVERTERS));
  const convert = CONVERTERS[type]!;
  return values.map((value) => (isMissing(value) ? value : convert(value)));
}

export function fillMissing(values: readonly unknown[], filler: unknown): unknown[] {
  if (isMissing(filler) || (Object(filler) === filler && !(filler instanceof Date)))
    throw new UserError(
      `fillNa: expected a value that replaces missing values, received ${brief(filler)}\nFor some columns of a frame, use fillNa([0, 'none'], { columns: […] })`,
    );
  const [value] = normalizeColumn([filler]);
  return normalizeColumn(values.map((one) => (isMissing(one) ? value : one)));
}
