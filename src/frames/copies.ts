import { contentOf, type FrameOrSeries, type Label, rowsOf } from './cells.js';

/** After this many reads without a pause, a getter is taken to be in a loop such as `for (…) frame.values[i]`. */
const MAX_COPIES = 10;

interface Reads {
  /** What the copy was made from. A change in place replaces it. */
  readonly source: unknown;
  count: number;
  copy?: readonly unknown[];
  /** Some items of `copy`, which show whether a caller has since sorted or shortened it. */
  probes?: readonly unknown[];
}

const PROBES = 16;

function probesOf(items: readonly unknown[]): unknown[] {
  const probes: unknown[] = [items.length];
  for (let i = 0; i <= PROBES; i++) probes.push(items[Math.floor((i * (items.length - 1)) / PROBES)]);
  return probes;
}

/**
 * Returns a function that copies a large array of a frame. A loop keeps getting its last copy, or it would take quadratic time. The frame
 * never reads that copy.
 */
function createCopier() {
  let readsByTable: WeakMap<object, Reads> | undefined;
  return (table: object, source: unknown, copy: () => readonly unknown[]): unknown => {
    if (!readsByTable) {
      readsByTable = new WeakMap();
      setImmediate(() => {
        readsByTable = undefined;
      });
    }
    const earlier = readsByTable.get(table);
    const reads: Reads = earlier && earlier.source === source ? earlier : { source, count: 0 };
    readsByTable.set(table, reads);
    if (++reads.count <= MAX_COPIES) return copy();
    if (!reads.copy || !probesOf(reads.copy).every((item, i) => Object.is(item, reads.probes![i]))) {
      reads.copy = copy();
      reads.probes = probesOf(reads.copy);
    }
    return reads.copy;
  };
}

const [copyValues, copyColumnData, copyIndex] = [createCopier(), createCopier(), createCopier()];

/** Getters that return copies, so that `frame.wait_s.values.sort()` changes neither this frame nor those that share its arrays. */
export const copyingGetters: ThisType<FrameOrSeries> & object = {
  get values() {
    const content = contentOf(this);
    const { cells } = content;
    return copyValues(this, cells, () => (this.ndim === 1 ? cells[0]!().slice() : rowsOf(content)));
  },
  get getColumnData() {
    const { cells } = contentOf(this);
    const copy = () => cells.map((column) => column().slice());
    return copyColumnData(this, cells, () => (this.ndim === 1 ? copy()[0]! : copy()));
  },
  get index() {
    const labels: readonly Label[] = this['$index'];
    return copyIndex(this, labels, () => labels.slice());
  },
  get columns() {
    return this['$columns'].slice();
  },
  get dtypes() {
    return this['$dtypes'].slice();
  },
  get axis() {
    return { index: this.index, columns: this.columns };
  },
};
