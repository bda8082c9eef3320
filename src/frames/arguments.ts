import type { Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import type { FrameOrSeries } from './cells.js';
import { changeInPlace } from './in-place.js';
import { brief, checkOptions, type InPlace } from './options.js';

/** Each row has the names of some methods, the number of their arguments before the options, and the names of these options. */
type Signatures = readonly (readonly [methods: string, argumentCount: number, options?: string])[];

const SHARED: Signatures = [
  ['copy describe isNa', 0],
  ['abs resetIndex', 0, 'inplace'],
  ['head tail shift', 1],
  ['round', 1, 'inplace'],
  ['sample', 1, 'seed'],
];

export const FRAME_SIGNATURES: Signatures = [
  ...SHARED,
  ['count mean median min max std var sum', 0, 'axis'],
  ['mode', 0, 'axis keep'],
  ['cumSum cumProd cumMin cumMax dropNa', 0, 'axis inplace'],
  ['add sub mul div divNoNan pow mod diff pctChange rename', 1, 'axis inplace'],
  ['lt le gt ge eq ne apply', 1, 'axis'],
  ['loc iloc', 0, 'rows columns'],
  ['column nUnique selectDtypes', 1],
  ['at iat', 2],
  ['query applyMap', 1, 'inplace'],
  ['asType append', 2, 'inplace'],
  ['transpose', 0, 'inplace'],
  ['sortValues', 1, 'ascending inplace'],
  ['sortIndex', 0, 'ascending inplace'],
  ['addColumn', 2, 'atIndex inplace'],
  ['fillNa', 1, 'columns inplace'],
  ['replace', 2, 'columns inplace'],
  ['drop', 0, 'columns index inplace'],
  ['setIndex', 0, 'column index drop inplace'],
  ['getDummies', 0, 'columns prefix prefixSeparator inplace'],
];

export const SERIES_SIGNATURES: Signatures = [
  ...SHARED,
  ['count mean median min max std var sum mode unique nUnique valueCounts argMax argMin', 0],
  ['cumSum cumProd cumMin cumMax dropNa', 0, 'inplace'],
  ['add sub mul div pow mod map apply fillNa asType setIndex', 1, 'inplace'],
  ['lt le gt ge eq ne and or maximum minimum diff pctChange quantile loc iloc at iat', 1],
  ['replace append', 2, 'inplace'],
  ['sortValues', 0, 'ascending inplace'],
  ['argSort', 0, 'ascending'],
  ['dropDuplicates', 0, 'keep inplace'],
  ['getDummies', 0, 'columns prefix prefixSeparator'],
];

export const TEXT_SIGNATURES: Signatures = [
  ['toLowerCase toUpperCase capitalize trim len', 0, 'inplace'],
  ['charAt startsWith endsWith includes indexOf lastIndexOf repeat search split', 1, 'inplace'],
  ['concat replace slice substr substring join', 2, 'inplace'],
];

type Method = (this: unknown, ...args: unknown[]) => FrameOrSeries | undefined;

/** Makes the methods of a prototype refuse unknown arguments. Also implements `inplace`, so the methods only need to return a new table. */
export function checkArguments(prototype: object, signatures: Signatures): void {
  const methods = prototype as Record<string, Method>;
  for (const [names, count, optionNames] of signatures)
    for (const name of names.split(' ').filter((one) => Object.hasOwn(prototype, one))) {
      const method = methods[name]!;
      const known = optionNames?.split(' ');
      methods[name] = function (...args) {
        const extra = args.slice(known ? count + 1 : count).find((one) => one !== undefined);
        if (extra !== undefined)
          throw new UserError(`${name} has no argument such as ${brief(extra)}: leave it out, or use SQL`);
        if (known) checkOptions(name, args[count], known);
        const options = args[count] as InPlace | undefined;
        if (!options?.inplace) return method.apply(this, args);
        const result = method.apply(this, args.with(count, { ...options, inplace: false }));
        // the methods of `.str` change the Series that it came from
        const target = Object.hasOwn(this as object, '$isSeries')
          ? this
          : (this as { series: Series }).series;
        changeInPlace(target as FrameOrSeries, result!, name);
        return undefined;
      };
    }
}

/** Returns the class with a constructor that refuses unknown options. */
export function checkConstructor<T extends new (...args: never[]) => object>(Class: T, name: string): T {
  return new Proxy(Class, {
    construct(target, args, newTarget) {
      checkOptions(name, args[1], ['index', 'columns', 'dtypes', 'config', 'type']);
      return Reflect.construct(target, args, newTarget);
    },
  });
}
