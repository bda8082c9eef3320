import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import type { Cell } from './load.js';
import { MAX_CHANCE, NONE, type Tally, tallyOf } from './rules.js';

/** Twice the log-likelihood ratio from which two times differ. Chance gives that about once in 15,000 cuts. */
export const MIN_EVIDENCE = 16;

/** Returns the chance that so many of the late requests fall to `worse`, if it only differs from `other` by chance. */
export function chanceOf(worse: Tally, other: Tally): number {
  if (worse.late === 0 || other.offered === 0) return 1;
  return Number(jstat.ibeta(worse.offered / (worse.offered + other.offered), worse.late, other.late + 1));
}

/** Returns the cells after the last change in the share of late requests, and at least those of the last `minS` seconds. */
export function steadyEnd(cells: readonly Cell[], minS: number): readonly Cell[] {
  const lastCut = (cells.at(-1)?.second ?? 0) + 1 - minS;
  const all = tallyOf(cells);
  const best = { evidence: MIN_EVIDENCE, cut: -1 };
  let earlier = NONE;
  for (const [second, ofSecond] of groupBy(cells, (cell) => cell.second)) {
    const evidence = evidenceOf(earlier, all);
    if (evidence > best.evidence) Object.assign(best, { evidence, cut: second });
    if (second >= lastCut) break;
    earlier = tallyOf([earlier, ...ofSecond]);
  }
  if (best.cut < 0) return cells;
  const later = cells.filter(({ second }) => second >= best.cut);
  return steadyEnd(later, minS);
}

/** Like `steadyEnd`, but steady errors of the writes do not hide a change for the reads, or the reverse. */
export function steadyEndOfEachKind(cells: readonly Cell[], minS: number): readonly Cell[] {
  const end = steadyEnd(cells, minS);
  const changes = [...groupBy(end, ({ kind }) => kind).values()].flatMap((ofKind) => {
    const [first] = steadyEnd(ofKind, minS);
    return first && first !== ofKind[0] ? first.second : [];
  });
  return end.filter(({ second }) => changes.every((change) => second >= change));
}

/** Leaves out the worst two seconds in a row, if chance does not explain them. A single burst says nothing of the other seconds. */
export function withoutBurst(cells: readonly Cell[]): readonly Cell[] {
  const seconds = groupBy(cells, ({ second }) => second);
  const badCells = (second: number) =>
    tallyOf(seconds.get(second) ?? []).late > 0 ? (seconds.get(second) ?? []) : [];
  const pairs = [...seconds.keys()].map((second) => [...badCells(second), ...badCells(second + 1)]);
  const burst = pairs.reduce((a, b) => (tallyOf(b).late > tallyOf(a).late ? b : a), []);
  const isBurst = chanceOf(tallyOf(burst), without(tallyOf(cells), tallyOf(burst))) <= MAX_CHANCE;
  return isBurst ? cells.filter((cell) => !burst.includes(cell)) : cells;
}

/** Twice the log-likelihood ratio for a part having another share than the rest. */
export const evidenceOf = (part: Tally, all: Tally): number =>
  2 * (fitOf(part) + fitOf(without(all, part)) - fitOf(all));

const without = (all: Tally, part: Tally): Tally => ({
  offered: all.offered - part.offered,
  late: all.late - part.late,
});

/** The log-likelihood of a tally under its own share. */
function fitOf({ offered, late }: Tally): number {
  const term = (count: number) => (count > 0 ? count * Math.log(count / offered) : 0);
  return term(late) + term(offered - late);
}
