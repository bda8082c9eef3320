// Turns faults into the rows and cells of a table of bars.

import { capitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { naturalOrder } from '../../../common/natural-order.js';
import { formatRowWarnings } from '../../../format/failed-runs.js';
import { NOT_MEASURED } from '../../../format/measures.js';
import { joinWithCommas, onRole } from '../../../format/phrases.js';
import { formatRatioValue, ratioUnitOf } from '../../../format/ratio.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import type { Kind } from '../../../results/derived/find-service-levels.js';
import { systemKey } from '../../../results/derived/systems.js';
import { levelDirection } from '../../../results/performance/levels.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { faultDescription, severityRank } from '../../../vocabulary/faults.js';
import type { BarCell, BarRow } from '../bar-table.js';
import { type Choices, isAmong, relabel } from '../choices.js';
import { exactly, scaleEstimate } from '../layout/scale-estimate.js';
import { type Axis, scaleFor } from '../layout/ticks.js';
import { absenceText, amountText, axisNames, type DrawnStatistic, THROUGHPUT } from '../statistic.js';
import { faultsNamed, levelNames } from '../text/names.js';
import { type ChosenFaults, type Remark, ROLES, roleOf } from './choice.js';

/** What a column shows. */
export interface Cut {
  system: string;
  kind: Kind;
  statistic: DrawnStatistic;
  isRelative: boolean;
}

/** At most one configuration for each system and operation type. A row without any is a heading. */
export interface FaultRow {
  label: string;
  items: readonly (ConfigurationSummary | Remark)[];
  isBaseline?: boolean;
}

export const headingRow = (label: string): FaultRow => ({ label, items: [] });

/** Each baseline stands above its faults. Those without one come last. */
export function faultRows(
  faults: ChosenFaults,
  labelOf: (item: ConfigurationSummary | Remark) => string,
  withRoles = false,
): FaultRow[] {
  const { means, outages } = faults;
  // without a baseline, a fault joins the row that it has in another system
  const baselineOf = (mean: ConfigurationSummary) =>
    mean.baseline ??
    means.find(
      (other) => other.baseline && systemKey(other) !== systemKey(mean) && labelOf(other) === labelOf(mean),
    )?.baseline;
  const byBaseline = groupBy(means, (mean) => {
    const baseline = baselineOf(mean);
    return baseline ? labelOf(baseline) : '';
  });
  const groups = [...byBaseline].sort(
    ([a, ofA], [b, ofB]) => Number(!a) - Number(!b) || ofB.length - ofA.length,
  );
  if (groups.length === 0) groups.push(['', []]);
  return groups.flatMap(([label, group], i) => {
    const baselines = [...new Set(group.flatMap(({ baseline }) => baseline ?? []))];
    const items = inOrder([...group, ...(i === 0 ? outages : [])], faults);
    const rows = (['control', ...ROLES] as const).flatMap((role) => {
      const ofRole = mergeRows(
        items.filter((item) => roleOf(item) === role),
        labelOf,
      );
      return withRoles && role !== 'control' && ofRole.length > 0
        ? [headingRow(capitalize(onRole(role))), ...ofRole]
        : ofRole;
    });
    return label
      ? [...mergeRows(baselines, labelOf).map((row) => ({ ...row, isBaseline: true })), ...rows]
      : rows;
  });
}

/** Configurations with one label share a row, unless they need the same cell. */
function mergeRows(
  items: readonly (ConfigurationSummary | Remark)[],
  labelOf: (item: ConfigurationSummary | Remark) => string,
): FaultRow[] {
  const rows: { label: string; items: (ConfigurationSummary | Remark)[] }[] = [];
  for (const item of items) {
    const collides = (other: ConfigurationSummary | Remark) =>
      systemKey(other) === systemKey(item) && ('text' in item || 'text' in other || item.kind === other.kind);
    const row = rows.find(({ label, items }) => label === labelOf(item) && !items.some(collides));
    if (row) row.items.push(item);
    else rows.push({ label: labelOf(item), items: [item] });
  }
  return rows;
}

/** The user's order, or else by name with crashes last. Levels go from mild to severe. */
function inOrder(
  items: readonly (ConfigurationSummary | Remark)[],
  { means, choices: { faults = [] } }: ChosenFaults,
): (ConfigurationSummary | Remark)[] {
  const place = (item: ConfigurationSummary | Remark) => {
    const ofLevel = faults.findIndex((name) => isAmong(name, levelNames(item)));
    return ofLevel >= 0 ? ofLevel : faults.findIndex((name) => faultsNamed(items, name).includes(item));
  };
  const removesNode = ({ fault }: Configuration) => Number(Boolean(faultDescription(fault)?.unavailable));
  const rank = ({ fault, severity, severity_share }: Configuration) =>
    faultDescription(fault)
      ? severityRank(fault, severity_share ?? severity)
      : (severity ?? 0) * levelDirection(means.filter((mean) => mean.fault === fault));
  return items.toSorted(
    (a, b) =>
      place(a) - place(b) ||
      removesNode(a) - removesNode(b) ||
      naturalOrder(formatFaultVariant(a), formatFaultVariant(b)) ||
      rank(a) - rank(b),
  );
}

export function barRow(row: FaultRow, cuts: readonly Cut[]): BarRow {
  if (row.items.length === 0) return { label: row.label };
  return { label: row.label, cells: cuts.map((cut) => cellOf(row, cut)) };
}

export const BAR_COLOURS = {
  leader: '$leader',
  follower: '$measured',
  node: '$node',
  control: '$ended',
} as const;

/** The error bar is the confidence interval of what the axis shows: the ratio, or the mean. */
function cellOf({ items, isBaseline }: FaultRow, { system, kind, statistic, isRelative }: Cut): BarCell {
  const item = items.find(
    (candidate) => systemKey(candidate) === system && ('text' in candidate || candidate.kind === kind),
  );
  if (!item || 'text' in item) return { text: item?.text ?? NOT_MEASURED };
  const [mean, ratio] = [item.means[statistic], item.ratios[statistic]];
  if (!mean) return { text: absenceText(item, statistic) };
  const amount = amountText(statistic, mean.value);
  const someTrials = mean.trials < item.rows.length && `${mean.trials} of ${item.rows.length} trials`;
  const cell = {
    warning: joinWithCommas(formatRowWarnings(item), someTrials),
    colour: BAR_COLOURS[isBaseline ? 'control' : roleOf(item)],
  };
  const unit = statistic === THROUGHPUT ? 100 : 1;
  if (isBaseline) return { ...cell, text: amount, bar: isRelative ? exactly(unit) : mean };
  if (!ratio) return { ...cell, text: `${amount}, no baseline`, bar: isRelative ? undefined : mean };
  const text = formatRatioValue(ratio, ratioUnitOf(statistic));
  if (isRelative) return { ...cell, text, bar: scaleEstimate(ratio, unit), reference: unit };
  return { ...cell, text, bar: mean, reference: item.baseline?.means[statistic]?.value };
}

/** Beyond this multiple of the baseline, its bar would vanish on a linear axis. */
const MAX_LINEAR_RATIO = 20;

/** One axis for all these cells. */
export function barAxis(
  cells: readonly BarCell[],
  { statistic, kind, isRelative }: Omit<Cut, 'system'>,
  choices: Choices,
): Axis {
  const isSpread = cells.some(
    ({ bar, reference }) => bar && reference && bar.value > MAX_LINEAR_RATIO * reference,
  );
  const scale = scaleFor(
    cells.flatMap(({ bar }) => bar ?? []),
    choices.scale ? choices.scale === 'log' : isSpread,
    choices.xRange,
  );
  const title = joinWithCommas(
    relabel(choices, ...axisNames(statistic, kind, isRelative)),
    scale.isLog && 'log scale',
  );
  return { ...scale, title, suffix: isRelative ? ratioUnitOf(statistic) : '' };
}

export const cellsIn = (rows: readonly BarRow[]): BarCell[] => rows.flatMap(({ cells = [] }) => cells);
