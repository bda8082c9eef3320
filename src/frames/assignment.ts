import type { DataFrame, Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { isSeries, isTable } from './labels.js';
import { brief } from './options.js';
import type { Danfo } from './values.js';
import { warnOnce } from './warnings.js';

const isScalar = (value: unknown): boolean => Object(value) !== value || value instanceof Date;
const isList = (value: unknown): value is ArrayLike<unknown> =>
  Array.isArray(value) || ArrayBuffer.isView(value);

/** Implements `frame[name] = value`. As in pandas, a single value stands for every row. */
export function assignColumn(frame: DataFrame, name: string, value: unknown): void {
  if (value === undefined || !(isScalar(value) || isList(value) || isSeries(value)))
    throw new UserError(
      `the column ${name} cannot be set to ${isTable(value) ? 'a frame' : brief(value)}\nAssign a Series, an array or a single value`,
    );
  const values = isScalar(value)
    ? new Array(frame.shape[0]).fill(value)
    : isList(value)
      ? Array.from(value)
      : value;
  frame.addColumn(name, values as Series, { inplace: true });
}

function fitsColumn(frame: DataFrame, value: unknown): boolean {
  if (isList(value)) return value.length === frame.shape[0] || frame.columns.length === 0;
  return value !== undefined && (isScalar(value) || isSeries(value));
}

/** Handles an assignment to a name that `target` does not have itself. The private members of danfojs begin with `$`. */
function assign(target: object, name: string | symbol, value: unknown): boolean {
  if (typeof name === 'string' && !name.startsWith('$') && typeof value !== 'function' && isTable(target)) {
    if (isSeries(target)) {
      if (/^\d+$/.test(name) || target['$index'].includes(name))
        throw new UserError(
          `the value ${name} of a Series cannot be set\nMake a new Series with .map((value, row) => …)`,
        );
    } else if (fitsColumn(target as DataFrame, value)) {
      assignColumn(target as DataFrame, name, value);
      return true;
    } else
      warnOnce(
        `property ${name}`,
        `${name} becomes a property of the frame, and no column\nFor a column, assign a Series, an array of ${target.shape[0]} values or a single value`,
      );
  }
  return Reflect.defineProperty(target, name, {
    value,
    writable: true,
    enumerable: true,
    configurable: true,
  });
}

/** Makes `frame[name] = value` add a column, whatever the name. It must be called after all other patches. */
export function interceptAssignments({ DataFrame, NDframe }: Danfo): void {
  // JavaScript looks for a setter along the prototypes, so a proxy at their end sees each new name, and frames need not be proxies
  const atEnd: ProxyHandler<object>['set'] = (_, name, value, target) => assign(target, name, value);
  Object.setPrototypeOf(NDframe.prototype, new Proxy({}, { set: atEnd }));
  // that search ends earlier at a method or a getter, such as `count` or `size`, so those of frames move behind a second proxy
  const prototype = Object.getPrototypeOf(DataFrame.prototype);
  const { constructor: _, ...members } = Object.getOwnPropertyDescriptors(prototype);
  const all = { ...Object.getOwnPropertyDescriptors(NDframe.prototype), ...members };
  const set: ProxyHandler<object>['set'] = (behind, name, value, target) => {
    if (typeof name !== 'string' || name.startsWith('$')) return Reflect.set(behind, name, value, target);
    if (!all[name]?.get) return assign(target, name, value);
    throw new UserError(
      `${name} cannot be assigned\n${ADVICE[name] ?? `For a column of this name, use .addColumn('${name}', …)`}`,
    );
  };
  for (const name of Object.keys(members)) delete prototype[name];
  Object.setPrototypeOf(prototype, new Proxy(Object.create(NDframe.prototype, members), { set }));
}

const ADVICE: Readonly<Record<string, string>> = {
  columns: "To rename columns, use .rename({ old_name: 'new_name' })",
  index: "To set the labels, use .setIndex(…). For a column of this name, use .addColumn('index', …)",
};
