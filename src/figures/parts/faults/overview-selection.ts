// What `overview` shows, if not everything fits on a page.

import { groupBy } from '../../../common/group.js';
import { formatFaultVariant } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import { failedFraction, slowdownOf } from '../../../results/performance/harm.js';
import { roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { labelFor } from '../choices.js';
import { type DrawnStatistic, formatStatistic, THROUGHPUT } from '../statistic.js';
import { faultNames } from '../text/names.js';
import { type ChosenFaults, everyFault } from './choice.js';
import { mostHarmful } from './most-harmful.js';

export interface Selection {
  faults: ChosenFaults;
  statistics: readonly DrawnStatistic[];
  /** The statistics that have no room, and failed runs at other levels. */
  omittedParts: readonly string[];
  omittedFaults: readonly string[];
}

export const hasSeveralSystems = (faults: ChosenFaults): boolean => bySystem(everyFault(faults)).length > 1;

/** Returns the first selection that fits. It leaves out nothing that an option asks for, and may then be too high. */
export function selectionThatFits(
  chosen: ChosenFaults,
  statistics: readonly DrawnStatistic[],
  fits: (selection: Selection) => boolean,
): Selection {
  const sharesRows = hasSeveralSystems(chosen);
  const reduce = (faults: ChosenFaults, shown: readonly DrawnStatistic[], keepsFailures: boolean) =>
    mostHarmful(faults, shown, { sharesRows, keepsFailures });
  let selection: Selection = {
    faults: reduce(chosen, statistics, true),
    statistics,
    omittedParts: [],
    omittedFaults: [],
  };
  const omit = (part: string, changes: Partial<Selection>) => {
    selection = { ...selection, ...changes, omittedParts: [...selection.omittedParts, part] };
  };

  // a single system has its statistics and operation types side by side, where they add no height
  const [first = THROUGHPUT, second] = statistics;
  if (sharesRows && second && !chosen.choices.statistic && !fits(selection))
    omit(formatStatistic(second), { faults: reduce(chosen, [first], true), statistics: [first] });

  const withoutFailures = reduce(chosen, selection.statistics, false);
  const hasOtherFailures = withoutFailures.means.length < selection.faults.means.length;
  if (hasOtherFailures && !fits(selection))
    omit('other levels and loads at which runs failed', { faults: withoutFailures });
  return chosen.choices.faults || fits(selection) ? selection : withWorstFaults(selection, fits);
}

/** Failed requests count like lost throughput: 2 if half of them failed, and 0 if none did. */
function lossFactor(summaries: readonly ConfigurationSummary[]): number {
  const failed = Math.max(...summaries.map(failedFraction));
  return failed && 1 / (1 - failed);
}

/** Finds by bisection how many of the faults fit, beginning with the most harmful. */
function withWorstFaults(selection: Selection, fits: (selection: Selection) => boolean): Selection {
  const { faults, statistics } = selection;
  const isRelative = faults.means.some(({ baseline }) => baseline);
  // absolute throughput and latency are not comparable
  const ranked = isRelative ? statistics : statistics.slice(0, 1);
  const byFault = groupBy(
    faults.means.filter((summary) => roleOf(summary) !== 'control'),
    formatFaultVariant,
  );
  const worstFirst = [...byFault]
    .map(([name, summaries]) => ({
      name: labelFor(faults.choices, summaries.flatMap(faultNames)) ?? name,
      summaries,
      slowdown: summaries.some(isMeasured)
        ? Math.max(
            ...ranked.map((statistic) => slowdownOf(summaries, statistic, isRelative)),
            lossFactor(summaries),
          )
        : Infinity,
    }))
    .sort((a, b) => b.slowdown - a.slowdown || 0);

  const keeping = (count: number): Selection => {
    const omitted = worstFirst.slice(count);
    const hidden = new Set(omitted.flatMap(({ summaries }) => summaries));
    const means = faults.means.filter((summary) => !hidden.has(summary));
    return { ...selection, faults: { ...faults, means }, omittedFaults: omitted.map(({ name }) => name) };
  };
  let [fitting, tooMany] = [1, worstFirst.length];
  while (tooMany - fitting > 1) {
    const middle = Math.floor((fitting + tooMany) / 2);
    if (fits(keeping(middle))) fitting = middle;
    else tooMany = middle;
  }
  return keeping(fitting);
}
