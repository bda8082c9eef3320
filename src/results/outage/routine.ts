import { sumOf } from '../core/interval.js';
import { beforeFault } from './before.js';
import type { Cell, Load } from './load.js';
import { DOUBTFUL_CHANCE } from './recovered.js';
import { HEALTHY, NORMAL_MARGIN, shareOf, tallyOf } from './rules.js';
import { chanceOf } from './steady.js';
import { type Stretch, stretchesOf } from './stretches.js';

const SIZES: readonly ((stretch: Stretch) => number)[] = [
  ({ firstSecond, lastSecond }) => lastSecond + 1 - firstSecond,
  ({ bad }) => tallyOf(bad).late,
  ({ bad }) => sumOf(bad.map(({ late, slow }) => late - slow)),
];

/** Leaves out stalls, such as those of checkpoints, that recur before the fault and are neither much worse nor more frequent after it. */
export function withoutRoutineStalls(load: Load): Load {
  const before = beforeFault(load);
  const lateShare = shareOf(tallyOf(load.cells.filter(({ second }) => second < before.fromSecond)));
  if (lateShare === 0 || lateShare > HEALTHY.maxLateShare) return load;
  const all = stretchesOf(load, load.cells, { ...before, fromSecond: 0 });
  const earlier = all.filter(({ lastSecond }) => lastSecond < before.fromSecond);
  if (earlier.length < 2) return load;
  const limits = SIZES.map((sizeOf) => ({ sizeOf, max: NORMAL_MARGIN * Math.max(...earlier.map(sizeOf)) }));
  const alike = all.filter((stretch) => limits.every(({ sizeOf, max }) => sizeOf(stretch) <= max));
  const afterFault = { offered: load.durationS - before.fromSecond, late: alike.length - earlier.length };
  if (chanceOf(afterFault, { offered: before.fromSecond, late: earlier.length }) <= DOUBTFUL_CHANCE)
    return load;
  // the edges of a stall may have too few late requests to make their seconds bad
  const routineSeconds = new Set(
    alike.flatMap(({ firstSecond, lastSecond }) =>
      Array.from({ length: lastSecond - firstSecond + 3 }, (_, i) => firstSecond - 1 + i),
    ),
  );
  const withoutLate = ({ second, kind, offered, late, waitNs }: Cell): Cell => ({
    second,
    kind,
    waitNs,
    offered: offered - late,
    late: 0,
    refused: 0,
    slow: 0,
  });
  return {
    ...load,
    routineSeconds,
    cells: load.cells.map((cell) => (routineSeconds.has(cell.second) ? withoutLate(cell) : cell)),
  };
}
