// A scan statistic finds errors that last, but are too few to make a single second bad.

import { groupBy } from '../../common/group.js';
import { BACK_FOR_S } from '../../vocabulary/recovery.js';
import type { Before } from './before.js';
import type { Cell } from './load.js';
import { chanceOfRise, DOUBTFUL_CHANCE } from './recovered.js';
import { HEALTHY, NONE, NORMAL_MARGIN, shareOf, type Tally, tallyOf } from './rules.js';
import { evidenceOf, MIN_EVIDENCE } from './steady.js';
import { MIN_LATE_FOR_DEPTH, type Stretch } from './stretches.js';

/** Returns the cells of each interval that is worse than the rest of the run, and than the baseline's own worst interval. */
export function sustainedErrors(
  since: readonly Cell[],
  before: Before,
  stretches: readonly Stretch[],
): Cell[][] {
  const isDeep = ({ cells }: Stretch) =>
    [...groupBy(cells, ({ kind }) => kind).values()]
      .map(tallyOf)
      .some((tally) => tally.late >= MIN_LATE_FOR_DEPTH && shareOf(tally) > HEALTHY.maxLateShare);
  const ofOutages = new Set(
    stretches
      .filter(isDeep)
      .flatMap(({ cells }) => cells.flatMap(({ second }) => [second - 1, second, second + 1])),
  );
  const others = since.filter(({ second }) => !ofOutages.has(second));
  // steady errors of the writes can hide a small rise for the reads
  const byKind = [...groupBy(others, ({ kind }) => kind)].flatMap(([kind, cells]) =>
    scan(
      cells,
      before.cells.filter((cell) => cell.kind === kind),
    ),
  );
  return [...scan(others, before.cells), ...byKind];
}

function scan(since: readonly Cell[], earlier: readonly Cell[]): Cell[][] {
  const baseline = tallyOf(earlier);
  // an interval has one more free end than a change, and a longer run has more places for it
  const byChance = MIN_EVIDENCE + Math.log(1 + since.length);
  const minEvidence = Math.max(byChance, NORMAL_MARGIN * worstInterval(earlier, NONE).evidence);
  const intervals: Cell[][] = [];
  let rest = since;
  for (;;) {
    const { cells, evidence } = worstInterval(rest, baseline);
    if (evidence <= minEvidence) return intervals;
    const seconds = new Set(cells.filter(({ late }) => late > 0).map(({ second }) => second));
    if (
      seconds.size >= BACK_FOR_S &&
      chanceOfRise({ before: baseline, after: tallyOf(cells) }) <= DOUBTFUL_CHANCE
    )
      intervals.push(cells);
    const taken = new Set(cells);
    rest = rest.filter((cell) => !taken.has(cell));
  }
}

/** The interval with the highest likelihood ratio has the most late requests above some rate, so a few linear passes find it. */
function worstInterval(cells: readonly Cell[], others: Tally): { cells: Cell[]; evidence: number } {
  const all = tallyOf([...cells, others]);
  let worst = { from: 0, to: 0, evidence: 0 };
  for (let rate = 0.5; all.late > 0 && rate > shareOf(all) / 4; rate /= 2) {
    let [from, inside] = [0, NONE];
    for (const [i, cell] of cells.entries()) {
      if (shareOf(inside) <= rate) [from, inside] = [i, NONE];
      inside = tallyOf([inside, cell]);
      const evidence = cell.late > 0 && shareOf(inside) > shareOf(all) ? evidenceOf(inside, all) : 0;
      if (evidence > worst.evidence) worst = { from, to: i + 1, evidence };
    }
  }
  return { cells: cells.slice(worst.from, worst.to), evidence: worst.evidence };
}
