import type { DataFrame } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { dateToJson } from '../common/instants.js';
import { createRandom, shuffled } from '../common/random.js';
import { contentOf, type FrameOrSeries, fromContent, lazyColumn } from './cells.js';
import { toCSV } from './csv.js';
import { withKeysOf } from './group-keys.js';
import { withLabelsOf } from './labels.js';
import { checkInteger } from './options.js';
import { selectRows } from './positions.js';

/** Methods that replace or add to those of danfojs, in both DataFrame and Series. */
export const sharedMethods: ThisType<FrameOrSeries> & object = {
  /** In notebooks, TypeScript checks the column names of a frame. `frame.danfo` is the same frame, with a type that accepts any name. */
  get danfo() {
    return this;
  },
  copy() {
    return fromContent(this.constructor as typeof DataFrame, contentOf(this));
  },
  /** Returns `count` random rows, or all rows in random order for -1. The same seed gives the same rows. */
  async sample(count = 5, { seed = 1 } = {}) {
    const content = contentOf(this);
    checkInteger('sample', count);
    if (count > content.rowCount || count < -1)
      throw new UserError(`cannot sample ${count} rows: expected 0 to ${content.rowCount}, or -1 for all`);
    const positions = shuffled([...new Array(content.rowCount).keys()], createRandom(seed));
    const selected = count === -1 ? positions : positions.slice(0, count);
    return fromContent(this.constructor as typeof DataFrame, selectRows(content, selected));
  },
  toCSV(options?: Parameters<typeof toCSV>[1]) {
    return toCSV(this, options);
  },
  toExcel: refuseExcel,
  plot() {
    throw new UserError("danfojs only draws in browsers\nUse plot(frame, { mark: 'bar', x: …, y: … })");
  },
};

/** Replaces `readExcel` and `toExcel`, which need a package that is not in the npm registry. */
export function refuseExcel(): never {
  throw new UserError(
    "Excel's own format cannot be read or written here\nExcel opens and saves CSV, too: write it with frame.toCSV({ filePath: 'runs.csv' }), and read it with dfd.readCSV('runs.csv')",
  );
}

/** Returns methods of both classes that correct the input or the output of the original ones. */
export function correctedMethods({
  toString: original,
  replace,
  getDummies,
}: FrameOrSeries): ThisType<FrameOrSeries> & object {
  return {
    // the original method changes nothing if it is given a list or an object, which pandas takes
    replace(oldValue: string, newValue: string, options?: object) {
      if ([oldValue, newValue].some((value) => Object(value) === value))
        throw new UserError(
          'replace: expected one number, text or boolean to replace, and one to put in its place',
        );
      return withKeysOf(this, Reflect.apply(replace, this, [oldValue, newValue, options]));
    },
    getDummies(options?: object) {
      return withLabelsOf(this, getDummies.call(this, options));
    },
    // the original method prints Dates in local time
    toString() {
      const { cells, ...content } = contentOf(this);
      const printed = cells.map((column) => lazyColumn(() => column().map(dateToJson)));
      return original.call(fromContent(this.constructor as typeof DataFrame, { ...content, cells: printed }));
    },
  };
}
