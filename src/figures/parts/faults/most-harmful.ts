// Reduces each fault to one level, for the figures that show all roles together.

import { groupBy } from '../../../common/group.js';
import { isOwnLoad } from '../../../results/core/run-filters.js';
import { isZeroLevel } from '../../../results/derived/baseline.js';
import { levelKey } from '../../../results/derived/configurations.js';
import { systemKey } from '../../../results/derived/systems.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { mostHarmfulLevel } from '../../../results/performance/harm.js';
import { levelRanks, mildness } from '../../../results/performance/levels.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import { roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { METRICS } from '../../../results/performance/table.js';
import { formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { type Choices, isAmong } from '../choices.js';
import type { DrawnStatistic } from '../statistic.js';
import { levelNames } from '../text/names.js';
import type { ChosenFaults } from './choice.js';

/**
 * Keeps the most harmful level of each fault, for each system and role. It also keeps levels with failed
 * runs, and levels that the option `faults` names.
 */
export function mostHarmful(
  faults: ChosenFaults,
  statistics: readonly DrawnStatistic[] = METRICS,
): ChosenFaults {
  const byBaseline = groupBy(faults.means, ({ baseline }) => baseline?.setting);
  const countAtSameLoad = ({ baseline }: ConfigurationSummary) =>
    byBaseline.get(baseline?.setting)?.length ?? 0;

  const kept = [...groupBy(faults.means, faultKey).values()].flatMap((summaries) => {
    const candidates = summaries.filter((summary) => isMeasured(summary) && !isZeroLevel(summary));
    const levels = levelsByPreference(candidates, countAtSameLoad);
    const [worst] = mostHarmfulLevel(levels, statistics);
    const configurations = new Set(summaries.filter(hasFailedRuns).map(({ setting }) => setting));
    if (worst) configurations.add(worst.setting);
    return summaries.filter(
      (summary) => configurations.has(summary.setting) || isRequested(summary, faults.choices),
    );
  });
  return { ...faults, means: kept };
}

/** Equal for all levels and loads of one fault, on one role of one system. */
function faultKey(summary: ConfigurationSummary): string {
  const variant = isOwnLoad(summary) && summary.variant;
  return [systemKey(summary), roleOf(summary), formatFaultVariant(summary), variant].join();
}

/**
 * Groups summaries by level. The nominally most severe level comes first, so that it wins a tie.
 * Each level keeps a single load: the one that most faults were measured at, or else the highest.
 */
function levelsByPreference(
  summaries: readonly ConfigurationSummary[],
  countAtSameLoad: (summary: ConfigurationSummary) => number,
): ConfigurationSummary[][] {
  const rankOf = levelRanks(summaries);
  const preferredFirst = summaries.toSorted(
    (a, b) =>
      Number(!a.baseline) - Number(!b.baseline) ||
      rankOf(b) - rankOf(a) ||
      countAtSameLoad(b) - countAtSameLoad(a) ||
      loadOf(b) - loadOf(a) ||
      mildness(a) - mildness(b),
  );
  const levels = [...groupBy(preferredFirst, levelKey).values()];
  return levels.map((level) => level.filter(({ setting }) => setting === level[0]?.setting));
}

function hasFailedRuns(summary: ConfigurationSummary): boolean {
  return !isMeasured(summary) || countExcluded(summary, 'system') > 0;
}

function isRequested(summary: ConfigurationSummary, { faults = [] }: Choices): boolean {
  return faults.some((name) => isAmong(name, levelNames(summary)));
}
