// Turns the means at several severities of a fault into curves.

import { capitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { naturalOrder } from '../../../common/natural-order.js';
import { formatFailedRequests } from '../../../format/failed-runs.js';
import { joinWithCommas, number, onRole, targetOf } from '../../../format/phrases.js';
import { formatRatioValue, ratioUnitOf } from '../../../format/ratio.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { faultDurationS } from '../../../results/derived/trials.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { faultName, withPlaceNames } from '../../../results/performance/names.js';
import { ROLES, roleOf } from '../../../results/performance/order.js';
import {
  type ConfigurationSummary,
  isMeasured,
  meanOverTrials,
} from '../../../results/performance/summaries.js';
import { type Choices, labelFor } from '../choices.js';
import { drawnEstimate, exactly, scaleEstimate } from '../layout/scale-estimate.js';
import type { Interval } from '../layout/ticks.js';
import { valueAxis } from '../layout/value-axis.js';
import { type LevelPanel, type LevelRow, MIN_LEVELS } from '../levels/grid.js';
import type { LevelPoint } from '../levels/panel.js';
import { warningsOf } from '../levels/warnings.js';
import { amountText, axisNames, type DrawnStatistic, THROUGHPUT } from '../statistic.js';
import { faultsNamed, NO_FAULT_NAMES, systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { isWorseIfLower, severityLevel, severityTitle } from './axis.js';

export interface SeverityPlot {
  means: readonly ConfigurationSummary[];
  statistic: DrawnStatistic;
  choices: Choices;
  /** The runs in which another node became the leader. */
  failovers?: readonly string[];
}

/** One system has a panel for each fault. Several systems have a panel each, and a row for each fault. */
export function severityRows(plot: SeverityPlot): LevelRow[] {
  const { means, statistic, choices } = plot;
  const isRelative = showsRatios(plot);
  const pointOf = pointMaker(plot, isRelative);
  const hasSystems = bySystem(means).length > 1;
  const baselineName = labelFor(choices, NO_FAULT_NAMES) ?? (hasSystems ? 'no fault' : 'No fault');
  const panelOf = (own: readonly [ConfigurationSummary, ...ConfigurationSummary[]]): LevelPanel => {
    const [first] = own;
    const ofFault = means.filter((mean) => severityTitle(mean) === severityTitle(first));
    const baseline = commonBaseline(own, statistic);
    const baselineText = baseline !== undefined && `${baselineName}: ${amountText(statistic, baseline)}`;
    const baselineFailures = baselineText && formatFailedRequests({ rows: first.baselineRows });
    return {
      heading: joinWithCommas(
        hasSystems && systemLabel(first, means, choices),
        baselineText,
        baselineFailures,
      ),
      levels: {
        title: severityTitle(first, choices),
        values: ofFault.flatMap((mean) => severityLevel(mean) ?? []),
        isReversed: isWorseIfLower(first),
      },
      points: ROLES.flatMap((role) =>
        own
          .filter((mean) => roleOf(mean) === role)
          .map(pointOf)
          .sort((a, b) => naturalOrder(a.label, b.label)),
      ),
      reference: isRelative ? noChange(statistic) : baseline,
    };
  };
  return kindsIn(means).flatMap((kind) => {
    const faults = byFault(inChosenOrder(plot).filter((mean) => mean.kind === kind));
    const panelsByFault = faults.map((ofFault) => bySystem(ofFault).map(panelOf));
    const values = panelsByFault
      .flat()
      .flatMap(({ points, reference }) => [
        ...points.flatMap((point) => point.y ?? []),
        ...(reference === undefined ? [] : [exactly(reference)]),
      ]);
    const y = valueAxis(values, { statistic, kind, isRelative }, choices);
    if (!hasSystems) return { y, panels: withoutRepeatedHeadings(panelsByFault.flat()) };
    return panelsByFault.map((panels, i) => ({ y: i === 0 ? y : { ...y, title: '' }, panels }));
  });
}

/** The means of each fault and operation type that some system has at three or more severities, all else being equal. */
export function withSeverityCurve(all: readonly ConfigurationSummary[]): ConfigurationSummary[] {
  const means = all.filter((mean) => severityLevel(mean) !== null && roleOf(mean) !== 'control');
  const detailsOf = detailLabels(means);
  const curveKey = (mean: ConfigurationSummary) =>
    [systemKey(mean), mean.kind, mean.target_role, detailsOf(mean)].join();
  const hasCurve = (ofFault: readonly ConfigurationSummary[]) => {
    const results = ofFault.filter((mean) => isMeasured(mean) || countExcluded(mean, 'system') > 0);
    return [...groupBy(results, curveKey).values()].some(
      (curve) => new Set(curve.map(severityLevel)).size >= MIN_LEVELS,
    );
  };
  return byFault(means).flatMap((ofFault) => {
    const kinds = kindsIn(ofFault).filter((kind) => hasCurve(ofFault.filter((mean) => mean.kind === kind)));
    return ofFault.filter(({ kind }) => kinds.includes(kind));
  });
}

/** Ratios need a baseline for every value. A user's title for the absolute axis asks for that axis. */
export function showsRatios({ means, statistic, choices }: SeverityPlot): boolean {
  const absoluteNames = kindsIn(means).flatMap((kind) => axisNames(statistic, kind));
  if (labelFor(choices, absoluteNames) !== undefined) return false;
  return means.every((mean) => mean.ratios[statistic] || !mean.means[statistic]);
}

export function byFault(means: readonly ConfigurationSummary[]): ConfigurationSummary[][] {
  return [...groupBy(means, (mean) => severityTitle(mean)).values()];
}

function inChosenOrder({ means, choices: { faults = [] } }: SeverityPlot): ConfigurationSummary[] {
  const chosen = faults.flatMap((name) => faultsNamed(means, name));
  const byName = means.toSorted((a, b) => naturalOrder(severityTitle(a), severityTitle(b)));
  return [...new Set([...chosen, ...byName])];
}

const noChange = (statistic: DrawnStatistic): number => (statistic === THROUGHPUT ? 100 : 1);

function pointMaker(
  { means, statistic, failovers }: SeverityPlot,
  isRelative: boolean,
): (mean: ConfigurationSummary) => LevelPoint {
  const hasRoles = new Set(means.map(targetOf)).size > 1;
  const detailsOf = detailLabels(means);
  const textOf = (estimate: Interval) =>
    isRelative ? formatRatioValue(estimate, ratioUnitOf(statistic)) : amountText(statistic, estimate.value);
  return (mean) => {
    const estimate = isRelative ? mean.ratios[statistic] : mean.means[statistic];
    const drawn = drawnEstimate(mean, statistic, isRelative);
    return {
      label: joinWithCommas(hasRoles && capitalize(onRole(targetOf(mean))), detailsOf(mean)),
      role: mean.target_role,
      level: severityLevel(mean) ?? 0,
      systemNumber: mean.systemNumber,
      y: drawn && scaleEstimate(drawn, isRelative ? noChange(statistic) : 1),
      text: estimate ? textOf(estimate) : '',
      summary: mean,
      warnings: warningsOf(mean, failovers, statistic),
    };
  };
}

/** Returns a function that names what else differs within a panel, such as the load or the duration of the fault. */
function detailLabels(means: readonly ConfigurationSummary[]): (mean: ConfigurationSummary) => string {
  const partsOf = (mean: ConfigurationSummary) =>
    withPlaceNames(mean.setting, mean)
      .replace(faultName(mean), '')
      .replace(/lift_at_s=[\d.]+/, `for ${number(faultDurationS(mean) ?? 0)} s`)
      .replace('variant=', '')
      .split(', ');
  const labels = new Map<ConfigurationSummary, string>();
  for (const ofPanel of groupBy(means, (mean) =>
    [systemKey(mean), mean.kind, severityTitle(mean)].join(),
  ).values()) {
    const allParts = ofPanel.map(partsOf);
    const differs = (part: string) => allParts.some((parts) => !parts.includes(part));
    for (const mean of ofPanel) labels.set(mean, joinWithCommas(...partsOf(mean).filter(differs)));
  }
  return (mean) => labels.get(mean) ?? '';
}

/** Undefined unless all have the same baseline, in the same window. */
function commonBaseline(
  means: readonly ConfigurationSummary[],
  statistic: DrawnStatistic,
): number | undefined {
  const values = means
    .filter(isMeasured)
    .map(({ baselineRows }) => meanOverTrials(baselineRows, statistic)?.value);
  return new Set(values).size === 1 ? values[0] : undefined;
}

function withoutRepeatedHeadings(panels: readonly LevelPanel[]): LevelPanel[] {
  const areEqual = new Set(panels.map(({ heading }) => heading)).size === 1;
  return panels.map((panel, i) => (areEqual && i > 0 ? { ...panel, heading: '' } : panel));
}
