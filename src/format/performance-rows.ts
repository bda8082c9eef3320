// Gives the rows of `performance` the names and the order that they have in the figures.

import { groupBy } from '../common/group.js';
import { naturalOrder } from '../common/natural-order.js';
import { loadCurveKey } from '../results/derived/baseline.js';
import { bySystem } from '../results/derived/systems.js';
import type { MeasuredLevel } from '../results/performance/levels.js';
import { hasOutage } from '../results/performance/notes.js';
import { compareFaults, ROLES, roleOf } from '../results/performance/order.js';
import type { ConfigurationRows } from '../results/performance/rows.js';
import { eachStatistic, meanOverTrials } from '../results/performance/summaries.js';
import type { PerformanceRow } from '../results/performance/table.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { faultLabel } from './phrases.js';
import { detailsOf, distinctLevels, labelsWithinGroups, withCommonAmount } from './row-labels.js';

type Labels = ReadonlyMap<ConfigurationRows, string>;

export function inFigureOrder(configurations: readonly ConfigurationRows[]): PerformanceRow[] {
  const labels = labelsOf(configurations);
  return sorted(configurations, labels).flatMap((configuration) => {
    const label = labels.get(configuration) ?? '';
    const rows = configuration.rows.toSorted((a, b) => naturalOrder(a.kind, b.kind) || a.trial - b.trial);
    return rows.map((row) => ({ label, ...row }));
  });
}

function labelsOf(configurations: readonly ConfigurationRows[]): Labels {
  const faults = configurations.filter(({ fault }) => fault !== NO_FAULT);
  const baselines = new Set(faults.flatMap((fault) => (hasOutage(fault) ? [] : (fault.baseline ?? []))));
  const items = [...baselines, ...faults].map((configuration) => ({
    ...configuration,
    setting: hasOutage(configuration) ? undefined : configuration.setting,
    configuration,
  }));
  const levels = distinctLevels(faults);
  const labels = new Map<ConfigurationRows, string>();
  for (const [{ configuration }, label] of labelsWithinGroups(items))
    labels.set(
      configuration,
      faultLabel(withCommonAmount(configuration, levels)) + detailsOf(configuration, label),
    );
  // no figure has a row for the other points of a load curve
  for (const point of configurations.filter((configuration) => !labels.has(configuration))) {
    const onCurve = [...baselines].find((baseline) => loadCurveKey(baseline) === loadCurveKey(point));
    labels.set(point, (onCurve && labels.get(onCurve)) ?? faultLabel(point));
  }
  return labels;
}

/** Each baseline is followed by its control and its faults. The baseline with the most faults comes first. */
function sorted(configurations: readonly ConfigurationRows[], labels: Labels): ConfigurationRows[] {
  const faults = configurations.filter(({ fault }) => fault !== NO_FAULT);
  const bars = faults.filter((fault) => !hasOutage(fault));
  const baselineLabel = ({ baseline }: ConfigurationRows) => (baseline && labels.get(baseline)) ?? undefined;
  const byBaseline = [...groupBy(bars.filter(baselineLabel), baselineLabel)];
  const groups = byBaseline.sort(([, a], [, b]) => b.length - a.length).map(([label]) => label);

  function groupRank(configuration: ConfigurationRows): number {
    if (configuration.fault === NO_FAULT) return Math.max(0, groups.indexOf(labels.get(configuration)));
    if (hasOutage(configuration)) return 0;
    return configuration.baseline ? groups.indexOf(baselineLabel(configuration)) : groups.length;
  }

  const levels = bars.flatMap(levelsOf);
  const systemsInTurn = bySystem(configurations).flat();
  return systemsInTurn.sort(
    (a, b) => groupRank(a) - groupRank(b) || roleRank(a) - roleRank(b) || compareFaults(a, b, levels),
  );
}

function roleRank(configuration: ConfigurationRows): number {
  return configuration.fault === NO_FAULT ? -1 : ['control', ...ROLES].indexOf(roleOf(configuration));
}

/** One level for each operation type. Plain ratios of means are enough to tell which levels are mild. */
function levelsOf(configuration: ConfigurationRows): MeasuredLevel[] {
  return [...groupBy(configuration.rows, ({ kind }) => kind)].map(([kind, rows]) => {
    const baselineRows = configuration.baseline?.rows.filter((row) => row.kind === kind) ?? [];
    const means = eachStatistic((statistic) => meanOverTrials(rows, statistic));
    const ratios = eachStatistic((statistic) => {
      const [mean, divisor] = [means[statistic], meanOverTrials(baselineRows, statistic)];
      return mean && divisor?.value ? { value: mean.value / divisor.value } : null;
    });
    return { ...configuration, means, ratios };
  });
}
