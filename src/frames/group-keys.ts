import { UserError } from '../common/errors.js';
import { dateToJson } from '../common/instants.js';
import {
  type Content,
  contentOf,
  type FrameOrSeries,
  fromContent,
  type GroupKeys,
  type Label,
  lazyColumn,
} from './cells.js';
import { rowIds } from './values.js';

export function createKeys(names: readonly string[], cells: readonly (readonly unknown[])[]): GroupKeys {
  return { names, cells: cells.map((values) => () => values), origin: Symbol() };
}

/** Gives the keys of `input` to a result that has the same rows. The labels of rows that were appended serve as their keys. */
export function withKeysOf<T extends FrameOrSeries>(
  input: FrameOrSeries,
  result: T,
  appended: readonly Label[] = [],
): T {
  const { keys } = contentOf(input);
  if (!keys) return result;
  const cells = keys.cells.map((column) => lazyColumn(() => column().concat(appended)));
  return fromContent(result.constructor as new (data: never) => T, {
    ...contentOf(result),
    keys: { ...keys, cells },
  });
}

/** Returns the values of the keys that stand for `names`. As in pandas, keys of other names count if there are equally many. */
function cellsFor(keys: GroupKeys, names: readonly string[]): (readonly unknown[])[] | undefined {
  if (names.every((name) => keys.names.includes(name)))
    return names.map((name) => keys.cells[keys.names.indexOf(name)]!());
  return names.length === keys.names.length ? keys.cells.map((column) => column()) : undefined;
}

/** Returns the keys of the rows of several tables, one below another, if all have keys that stand for those of the first. */
export function stackKeys(contents: readonly Content[]): GroupKeys | undefined {
  const names = contents[0]!.keys?.names ?? [];
  const parts = contents.map(({ keys }) => keys?.names.length === names.length && cellsFor(keys, names));
  if (!parts.every((part) => Array.isArray(part))) return undefined;
  const cells = names.map((_, i) => parts.flatMap((part) => part[i]!));
  return { ...createKeys(names, cells), isReset: contents.some(({ keys }) => keys?.isReset) };
}

/** Numbers the groups of two results alike. If `own` has more keys, only those of `given` count. Returns undefined if it lacks some. */
export function groupIds(own: GroupKeys, given: GroupKeys): [own: number[], given: number[]] | undefined {
  const cells = cellsFor(own, given.names);
  if (!cells) return undefined;
  const ids = rowIds(cells.map((values, i) => values.concat(given.cells[i]!())));
  return [ids.slice(0, cells[0]!.length), ids.slice(cells[0]!.length)];
}

export const areSameIds = (own: readonly number[], given: readonly number[]): boolean =>
  own.length === given.length && own.every((id, row) => id === given[row]);

/**
 * Returns, for each row of `own`, the position of its group in `given`, or undefined if the rows match by position.
 * @throws UserError if `given` lacks a group, or has one twice
 */
export function matchGroups(own: GroupKeys, given: GroupKeys, method: string): number[] | undefined {
  const ids = groupIds(own, given);
  if (!ids)
    throw keysDiffer(method, `is grouped by ${given.names.join(', ')}, and not by ${own.names.join(', ')}`);
  if (areSameIds(...ids)) return undefined;
  const positions = new Map(ids[1].map((id, row) => [id, row]));
  if (positions.size < ids[1].length) throw keysDiffer(method, 'has a group twice');
  return ids[0].map((id, row) => {
    const position = positions.get(id);
    if (position !== undefined) return position;
    const group = own.names.map((name, i) => `${name} = ${dateToJson(own.cells[i]!()[row])}`);
    throw keysDiffer(method, `lacks the group ${group.join(', ')}`);
  });
}

export function keysDiffer(method: string, difference: string): UserError {
  return new UserError(
    `${method}: results of groups are matched by their keys, and the argument ${difference}\nJoin the two frames with .merge(other, { on: […] }), or pass .values to match by position`,
  );
}
