import type { DataFrame, Series } from 'danfojs-node';
import { type ContentInit, contentOf, type FrameOrSeries, fromContent, lazyColumn } from './cells.js';
import { valuesAt } from './positions.js';
import { type Danfo, normalizeColumn, positionsById, rowIds } from './values.js';

/** Which rows a join keeps if their keys are not in the other frame: none (`inner`), those of one frame, or all (`outer`). */
export type JoinType = 'inner' | 'left' | 'right' | 'outer';

/** Stands for “no matching row” in a list of row positions. No array has a value at -1, so the cells there are missing values. */
const NO_ROW = -1;

/** Joins two frames. Rows keep the order of the left frame, or of the right one in a right join. Repeated column names are numbered. */
export function joinFrames(left: DataFrame, right: DataFrame, on: string[], how: JoinType): ContentInit {
  const keysOf = (frame: DataFrame): unknown[][] => on.map((name) => frame['$getColumnData'](name, false));
  const [leftKeys, rightKeys] = [keysOf(left), keysOf(right)];
  const ids = rowIds(leftKeys.map((values, i) => values.concat(rightKeys[i]!)));
  const leftCount = leftKeys[0]!.length;
  const [leftIds, rightIds] = [ids.slice(0, leftCount), ids.slice(leftCount)];
  const pairs = how === 'right' ? matchRows(rightIds, leftIds, how) : matchRows(leftIds, rightIds, how);
  const [leftRows, rightRows] = how === 'right' ? [pairs[1], pairs[0]] : pairs;

  const nonKeyColumns = (frame: DataFrame, rows: readonly number[]) => {
    const { columns, cells } = contentOf(frame);
    const pick = (i: number) => lazyColumn(() => normalizeColumn(valuesAt(cells[i]!(), rows)));
    return columns.flatMap((name, i) => (on.includes(name) ? [] : [{ name, values: pick(i) }]));
  };
  const nonKeys = [...nonKeyColumns(left, leftRows), ...nonKeyColumns(right, rightRows)];
  const keys = leftKeys.map((values, i) =>
    leftRows.map((row, pair) => (row === NO_ROW ? rightKeys[i]![rightRows[pair]!] : values[row])),
  );
  return {
    columns: uniqueNames([...on, ...nonKeys.map(({ name }) => name)], '_'),
    cells: [...keys, ...nonKeys.map(({ values }) => values)],
  };
}

/** Takes the key ids of the rows of two frames, and pairs rows with equal ids. Returns the pairs as two parallel arrays of positions. */
function matchRows(first: readonly number[], second: readonly number[], how: JoinType): [number[], number[]] {
  const rowsById = positionsById(second);
  const [firsts, seconds]: [number[], number[]] = [[], []];
  first.forEach((id, row) => {
    for (const other of rowsById[id] ?? (how === 'inner' ? [] : [NO_ROW])) {
      firsts.push(row);
      seconds.push(other);
    }
  });
  if (how !== 'outer') return [firsts, seconds];
  const firstIds = new Set(first);
  const unmatched = [...second.keys()].filter((row) => !firstIds.has(second[row]!));
  return [firsts.concat(unmatched.map(() => NO_ROW)), seconds.concat(unmatched)];
}

/** The type of our `concat`. Deriving it from danfojs would be circular, because src/build.mjs patches danfojs's types to use it. */
export interface Concat {
  (options: { dfList: DataFrame[]; axis: 0 | 1 }): DataFrame;
  (options: { dfList: (DataFrame | Series)[]; axis: 0 | 1 }): DataFrame | Series;
}

/** Replaces danfojs's `concat`. The original wrongly changes its first frame, and turns frames with a single column into a Series. */
export function createConcat({ DataFrame, Series }: Danfo): Concat {
  return ({ dfList, axis }) => {
    const content = concatenate(dfList, axis);
    const isSeries = content.columns.length === 1 && dfList.every(({ ndim }) => ndim === 1);
    return fromContent<DataFrame | Series>(isSeries ? Series : DataFrame, content) as DataFrame;
  };
}

/** Stacks frames (axis 0), matching columns by name, or puts them side by side (axis 1). Gaps are filled with missing values. */
function concatenate(frames: readonly FrameOrSeries[], axis: 0 | 1): ContentInit & { columns: string[] } {
  const contents = frames.map(contentOf);
  const missing = (length: number) => new Array(length).fill(null);
  if (axis === 1) {
    const longest = Math.max(...contents.map(({ rowCount }) => rowCount));
    const cells = contents.flatMap(({ cells, rowCount }) =>
      cells.map((column) => normalizeColumn(column().concat(missing(longest - rowCount)))),
    );
    return { columns: uniqueNames(contents.flatMap(({ columns }) => columns)), cells };
  }
  const columns = [...new Set(contents.flatMap((one) => one.columns))];
  const cells = columns.map((name) => {
    const lists = contents.map((one) => one.cells[one.columns.indexOf(name)]?.() ?? missing(one.rowCount));
    return normalizeColumn(([] as unknown[]).concat(...lists));
  });
  return { columns, cells };
}

/** Makes names unique, as danfojs does. A second `part` becomes `part1`, or `part_1` with the separator `_`. */
function uniqueNames(names: readonly string[], separator = ''): string[] {
  const taken = new Set<string>();
  return names.map((name) => {
    let candidate = name;
    for (let n = 1; taken.has(candidate); n++) candidate = `${name}${separator}${n}`;
    taken.add(candidate);
    return candidate;
  });
}
