// Groups and sorts faults into the rows of a table. cells.ts then turns each row into bars.

import { capitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { onTargets } from '../../../format/phrases.js';
import { systemKey } from '../../../results/derived/systems.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import { faultName } from '../../../results/performance/names.js';
import { compareDetails, compareFaults, ROLES, roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { isAmong } from '../choices.js';
import { variantOf } from '../load/panels.js';
import { faultsNamed, levelNames } from '../text/names.js';
import { baselinesOf, type ChosenFaults, type FaultItem, isRemark } from './choice.js';

export interface FaultRow {
  label: string;
  /** At most one for each system and operation type. A row without items is a heading. */
  items: FaultItem[];
  isBaseline?: boolean;
  /** Whether a heading says that it has no baseline. */
  isUnderNoBaseline?: boolean;
  /** The same fault, level and operation type, in any system, at loads other than the row's. */
  atOtherLoads?: ConfigurationSummary[];
}

export type Labeller = (item: FaultItem) => string;

/** Returns each baseline followed by its faults. Outages are listed below the first baseline. */
export function faultRows(faults: ChosenFaults, labelOf: Labeller, withRoleHeadings = false): FaultRow[] {
  const groups = groupByBaseline(faults.means, labelOf);
  const allRows = groups.flatMap(({ hasBaseline, summaries }, index) => {
    const items = index === 0 ? [...summaries, ...faults.outages] : summaries;
    const rows = rowsByRole(sortItems(items, faults), labelOf, withRoleHeadings);
    if (hasBaseline) return [...baselineRows(summaries, labelOf), ...rows];
    if (new Set(summaries.filter(isMeasured).map(labelOf)).size < 2) return rows;
    return [
      { label: 'Without a baseline', items: [] },
      ...rows.map((row) => ({ ...row, isUnderNoBaseline: true })),
    ];
  });
  const atOtherLoads = otherLoadFinder(faults.inDataset ?? []);
  return allRows.map((row) => ({ ...row, atOtherLoads: row.items.flatMap(atOtherLoads) }));
}

function otherLoadFinder(all: readonly ConfigurationSummary[]): (item: FaultItem) => ConfigurationSummary[] {
  const keyOf = (summary: ConfigurationSummary) =>
    [faultName(summary), summary.kind, summary.workload, variantOf(summary)].join();
  const atAllLoads = groupBy(all.filter(isMeasured), keyOf);
  return (item) => {
    if (isRemark(item)) return [];
    return atAllLoads.get(keyOf(item))?.filter((other) => loadOf(other) !== loadOf(item)) ?? [];
  };
}

interface BaselineGroup {
  hasBaseline: boolean;
  summaries: ConfigurationSummary[];
}

/** Returns at least one group. The largest comes first, and the faults without a baseline come last. */
function groupByBaseline(summaries: readonly ConfigurationSummary[], labelOf: Labeller): BaselineGroup[] {
  if (summaries.length === 0) return [{ hasBaseline: false, summaries: [] }];
  const byLabel = groupBy(summaries, (summary) => baselineLabel(summary, summaries, labelOf));
  const groups = [...byLabel].map(([label, members]) => ({ hasBaseline: label !== '', summaries: members }));
  return groups.sort(
    (a, b) => Number(b.hasBaseline) - Number(a.hasBaseline) || b.summaries.length - a.summaries.length,
  );
}

/** A fault without a baseline joins its row in another system. Failing that, the label is empty. */
function baselineLabel(
  summary: ConfigurationSummary,
  summaries: readonly ConfigurationSummary[],
  labelOf: Labeller,
): string {
  if (summary.baseline) return labelOf(summary.baseline);
  const inOtherSystem = summaries.find(
    (other) =>
      other.baseline && systemKey(other) !== systemKey(summary) && labelOf(other) === labelOf(summary),
  );
  return inOtherSystem?.baseline ? labelOf(inOtherSystem.baseline) : '';
}

function baselineRows(summaries: readonly ConfigurationSummary[], labelOf: Labeller): FaultRow[] {
  return mergeIntoRows(baselinesOf(summaries), labelOf).map((row) => ({ ...row, isBaseline: true }));
}

function rowsByRole(items: readonly FaultItem[], labelOf: Labeller, withHeadings: boolean): FaultRow[] {
  const byRole = groupBy(items, roleOf);
  const rows = mergeIntoRows(byRole.get('control') ?? [], labelOf);
  for (const role of ROLES) {
    const byHeading = groupBy(byRole.get(role) ?? [], (item) => (withHeadings ? onTargets([item]) : ''));
    for (const [heading, section] of byHeading) {
      if (heading) rows.push({ label: capitalize(heading), items: [] });
      rows.push(...mergeIntoRows(section, labelOf));
    }
  }
  return rows;
}

/** Items with the same label share a row, unless they need the same cell. */
function mergeIntoRows(items: readonly FaultItem[], labelOf: Labeller): FaultRow[] {
  const rows: FaultRow[] = [];
  for (const item of items) {
    const label = labelOf(item);
    const sharedRow = rows.find(
      (row) => row.label === label && !row.items.some((other) => needSameCell(item, other)),
    );
    if (sharedRow) sharedRow.items.push(item);
    else rows.push({ label, items: [item] });
  }
  return rows;
}

/** A remark covers all operation types of its system. */
function needSameCell(a: FaultItem, b: FaultItem): boolean {
  if (systemKey(a) !== systemKey(b)) return false;
  return isRemark(a) || isRemark(b) || a.kind === b.kind;
}

/** Sorts in the order of the option `faults`, or else by name with crashes last. Mild levels come first. */
function sortItems(items: readonly FaultItem[], faults: ChosenFaults): FaultItem[] {
  const names = faults.choices.faults ?? [];
  return items.toSorted(
    (a, b) =>
      requestedPosition(a, items, names) - requestedPosition(b, items, names) ||
      compareFaults(a, b, faults.means) ||
      compareDetails(a, b),
  );
}

/** The name of a level takes precedence over the name of its fault. */
function requestedPosition(item: FaultItem, items: readonly FaultItem[], names: readonly string[]): number {
  const levelPosition = names.findIndex((name) => isAmong(name, levelNames(item)));
  if (levelPosition >= 0) return levelPosition;
  return names.findIndex((name) => faultsNamed(items, name).includes(item));
}
