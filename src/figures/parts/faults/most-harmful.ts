// Reduces each fault to one level, for the figures that show all roles together.

import { groupBy } from '../../../common/group.js';
import { naturalOrder } from '../../../common/natural-order.js';
import { isOwnLoad } from '../../../results/core/run-filters.js';
import { isTokenDelay, isZeroLevel } from '../../../results/derived/baseline.js';
import { levelKey } from '../../../results/derived/configurations.js';
import { systemKey } from '../../../results/derived/systems.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { mostHarmfulLevels } from '../../../results/performance/harm.js';
import { levelRanks, mildness } from '../../../results/performance/levels.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import { faultName, withPlaceNames } from '../../../results/performance/names.js';
import { roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { USUAL_METRICS } from '../../../results/performance/table.js';
import { formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { type Choices, isAmong } from '../choices.js';
import { variantOf } from '../load/panels.js';
import type { DrawnStatistic } from '../statistic.js';
import { levelNames } from '../text/names.js';
import type { ChosenFaults } from './choice.js';

interface Reduction {
  /** Whether systems share their rows. Each then keeps every level that another keeps. */
  sharesRows?: boolean;
  /** Whether to keep other levels and loads at which runs failed. Default: true. */
  keepsFailures?: boolean;
}

/** Keeps the most harmful level of each fault, for each system and role, and the levels that the option `faults` names. */
export function mostHarmful(
  faults: ChosenFaults,
  statistics: readonly DrawnStatistic[] = USUAL_METRICS,
  { sharesRows = false, keepsFailures = true }: Reduction = {},
): ChosenFaults {
  const loadKey = (summary: ConfigurationSummary) =>
    sharesRows ? sharedLoadKey(summary) : summary.baseline?.setting;
  const byLoad = groupBy(faults.means, loadKey);
  const countAtSameLoad = (summary: ConfigurationSummary) => byLoad.get(loadKey(summary))?.length ?? 0;

  const byFault = [...groupBy(faults.means, faultKey).values()];
  const keptOf = (summaries: readonly ConfigurationSummary[]) => {
    const measured = summaries.filter((summary) => isMeasured(summary) && !isZeroLevel(summary));
    const candidates = measured.every(isTokenDelay)
      ? measured
      : measured.filter((summary) => !isTokenDelay(summary));
    const worst = mostHarmfulLevels(levelsByPreference(candidates, countAtSameLoad), statistics).flat();
    const failed = summaries.filter(hasFailedRuns);
    const requested = summaries.filter((summary) => isRequested(summary, faults.choices));
    return [...worst, ...requested, ...(keepsFailures || worst.length === 0 ? failed : [])];
  };
  const isControl = ([first]: readonly ConfigurationSummary[]) =>
    first !== undefined && roleOf(first) === 'control';
  const keptFaults = byFault.filter((summaries) => !isControl(summaries)).flatMap(keptOf);
  const keptControls = byFault
    .filter(isControl)
    .flatMap((controls) => keptOf(besideFaults(controls, keptFaults)));
  const kept = [...keptFaults, ...keptControls];
  const rowOf = sharesRows ? sharedRowKey : ({ setting }: ConfigurationSummary) => setting;
  const rows = new Set(kept.map(rowOf));
  const sharedLevels = new Set(sharesRows ? kept.map(sharedLevelKey) : []);
  const means = byFault.flatMap((summaries) => {
    const inRows = summaries.filter((summary) => rows.has(rowOf(summary)));
    // a system may have another system's level only at a load of its own
    const atOwnLoad = levelsByPreference(summaries, countAtSameLoad)
      .flat()
      .filter((summary) => sharedLevels.has(sharedLevelKey(summary)))
      .filter((summary) => !inRows.some((drawn) => levelKey(drawn) === levelKey(summary)));
    return summaries.filter((summary) => inRows.includes(summary) || atOwnLoad.includes(summary));
  });
  return { ...faults, means };
}

/** A control shows the noise of the faults that have its baseline. Returns all if no drawn fault has. */
function besideFaults(
  controls: ConfigurationSummary[],
  faults: readonly ConfigurationSummary[],
): ConfigurationSummary[] {
  const beside = controls.filter((control) => faults.some(({ baseline }) => baseline === control.baseline));
  return beside.length > 0 ? beside : controls;
}

export function sharedLoadKey(summary: ConfigurationSummary): string {
  return [summary.workload, summary.rate ?? summary.workers, variantOf(summary)].join();
}

function sharedLevelKey(summary: ConfigurationSummary): string {
  return [roleOf(summary), formatFaultVariant(summary), levelKey(summary)].join();
}

function sharedRowKey(summary: ConfigurationSummary): string {
  return [sharedLevelKey(summary), sharedLoadKey(summary)].join();
}

/** Names the loads and settings at which a drawn fault was also measured. Empty if there are none. */
export function otherSetupsSentence(
  drawn: readonly ConfigurationSummary[],
  all: readonly ConfigurationSummary[],
): string {
  const partsOf = (summary: ConfigurationSummary) =>
    withPlaceNames(summary.setting.replace(faultName(summary), ''), summary).split(', ');
  const typeOf = (summary: ConfigurationSummary) =>
    [systemKey(summary), roleOf(summary), summary.fault].join();
  const drawnByType = groupBy(drawn, typeOf);
  const others = all.flatMap((summary) => {
    const drawnParts = drawnByType.get(typeOf(summary))?.filter(isMeasured).flatMap(partsOf);
    return drawnParts?.length && !drawn.includes(summary)
      ? partsOf(summary).filter((part) => !drawnParts.includes(part))
      : [];
  });
  const names = [...new Set(others)].sort(naturalOrder);
  return names.length > 0 ? `Not drawn: these faults with ${names.join('; ')}.` : '';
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

export function hasFailedRuns(summary: ConfigurationSummary): boolean {
  return !isMeasured(summary) || countExcluded(summary, 'system') > 0;
}

function isRequested(summary: ConfigurationSummary, { faults = [] }: Choices): boolean {
  return faults.some((name) => isAmong(name, levelNames(summary)));
}
