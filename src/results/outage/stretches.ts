import { groupBy } from '../../common/group.js';
import type { Before } from './before.js';
import type { Cell, Load, Wait } from './load.js';
import { isTooLate, MAX_CHANCE, MAX_LATE_SHARE, shareOf, tallyOf, usualLate } from './rules.js';
import { waitsOf } from './waits.js';

/** Bad seconds that belong together. */
export interface Stretch {
  readonly firstSecond: number;
  readonly lastSecond: number;
  /** All cells of these seconds, and those among them that are bad. */
  readonly cells: readonly Cell[];
  readonly bad: readonly Cell[];
  readonly waits: readonly Wait[];
  /** Whether enough good requests follow to show that it was over. */
  readonly isOver: boolean;
}

/** Fewer late requests than this are stray errors, and tell of no depth that could go on unseen. */
export const MIN_LATE_FOR_DEPTH = 5;

/** Finds the bad seconds from the fault on. They join across one good second, and across good seconds that prove nothing. */
export function stretchesOf(load: Load, since: readonly Cell[], before: Before): Stretch[] {
  const bySecond = <T extends { second: number }>(all: readonly T[]) => groupBy(all, ({ second }) => second);
  const [cells, waits] = [bySecond(since), bySecond(waitsOf(load, since, before))];
  const tooLate = new Set(since.filter((cell) => isTooLate(cell, before.usual(cell.kind), 2.5)));
  // the few requests that began a wait do not make their second bad, but tell when it began
  const beginsWait = ({ late, second, lastS = second }: Cell) =>
    late > 0 && waits.has(Math.floor(lastS + load.lateAfterS));
  const bad = bySecond(since.filter((cell) => tooLate.has(cell) || beginsWait(cell)));
  const within = <T>(all: ReadonlyMap<number, T[]>, first: number, last: number) =>
    Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => all.get(first + i) ?? []).flat();

  // where few requests are sent and only some fail, seconds pass without a failure by chance
  const hit = tallyOf([...bySecond([...tooLate]).keys()].flatMap((second) => cells.get(second)!));
  const provesEnd = (first: number, last: number) => {
    const { offered } = tallyOf(within(cells, first, last));
    // stray errors stay apart if a span from one to the next would be too shallow to be a disruption
    const isStray = hit.late < MIN_LATE_FOR_DEPTH && offered * MAX_LATE_SHARE >= 1;
    return hit.late === 0 || isStray || (1 - shareOf(hit)) ** offered <= MAX_CHANCE;
  };
  const ranges: [first: number, last: number][] = [];
  for (const second of [...new Set([...bad.keys(), ...waits.keys()])].sort((a, b) => a - b)) {
    const open = ranges.at(-1);
    if (open && (second - open[1] <= 2 || !provesEnd(open[1] + 1, second - 1))) open[1] = second;
    else ranges.push([second, second]);
  }
  return ranges
    .map(
      ([first, last], i): Stretch => ({
        firstSecond: first,
        lastSecond: last,
        cells: within(cells, first, last),
        bad: within(bad, first, last),
        waits: within(waits, first, last),
        isOver:
          i + 1 < ranges.length ||
          hit.late < MIN_LATE_FOR_DEPTH ||
          provesEnd(last + 1, Math.ceil(load.durationS)),
      }),
    )
    .filter((stretch) => stretch.waits.length > 0 || isBeyondChance(stretch, before));
}

/** Errors that last may be too few to make a second bad. They are one stretch, together with all that they overlap. */
export function withLastingErrors(
  stretches: readonly Stretch[],
  since: readonly Cell[],
  after: readonly Cell[],
): readonly Stretch[] {
  const errors = after.filter(({ late }) => late > 0);
  const [first, last] = [errors[0], errors.at(-1)];
  if (!first || !last) return stretches;
  const joined = stretches.filter(
    (other) => other.lastSecond >= first.second - 2 && other.firstSecond <= (after.at(-1)?.second ?? 0) + 2,
  );
  const firstSecond = Math.min(first.second, joined[0]?.firstSecond ?? Infinity);
  const lastSecond = Math.max(last.second, joined.at(-1)?.lastSecond ?? 0);
  const lasting: Stretch = {
    firstSecond,
    lastSecond,
    cells: since.filter(({ second }) => second >= firstSecond && second <= lastSecond),
    bad: [...new Set([...joined.flatMap(({ bad }) => bad), ...errors])],
    waits: joined.flatMap(({ waits }) => waits),
    isOver: false,
  };
  return [...stretches.filter((other) => !joined.includes(other)), lasting].sort(
    (a, b) => a.firstSecond - b.firstSecond,
  );
}

/** Among errors that also came before the fault, a few bad seconds are chance. */
function isBeyondChance({ cells }: Stretch, before: Before): boolean {
  return [...groupBy(cells, ({ kind }) => kind)].some(([kind, ofKind]) => {
    const { offered, late } = tallyOf(ofKind);
    const usual = usualLate(offered, before.usual(kind), 4);
    return late > (usual === 0 ? 0 : usual + 2);
  });
}
