// The names of configurations in the rows of figures, which are also the column `label` of `performance`.

import { groupBy } from '../common/group.js';
import { type Configuration, levelKey } from '../results/derived/configurations.js';
import { systemKey } from '../results/derived/systems.js';
import { withPlaceNames } from '../results/performance/names.js';
import { roleOf } from '../results/performance/order.js';
import { faultLabels } from './labels.js';
import { faultLabel, formatFaultVariant, joinWithCommas } from './phrases.js';

/** An outage has no bar, and so neither `setting` nor `baseline`. */
export type RowItem = Configuration & {
  origin: string | null;
  setting?: string;
  baseline?: { setting: string } | null;
};

/** Labels each item differently from the others of its system, role and baseline. So systems share their rows. */
export function labelsWithinGroups<T extends RowItem>(items: readonly T[]): [T, string][] {
  const groupOf = (item: T) =>
    [systemKey(item), roleOf(item), !item.setting || item.baseline?.setting].join();
  const labelled = [...groupBy(items, groupOf).values()].flatMap((group) => distinctLabelsOf(group));
  return labelled.map(([item, label]) => [item, withPlaceNames(label, item)]);
}

export function distinctLabelsOf<T extends RowItem>(
  items: readonly T[],
  nameOf: (item: Configuration) => string = faultLabel,
): [T, string][] {
  const partsOf = (item: T) => item.setting?.split(', ') ?? [];
  return [...groupBy(items, faultLabels(items, nameOf))].flatMap(([label, tied]) => {
    const isShared = (part: string) => tied.every((item) => partsOf(item).includes(part));
    const sharedParts = tied.slice(0, 1).flatMap(partsOf).filter(isShared);
    return tied.map((item): [T, string] => [
      item,
      joinWithCommas(label, ...partsOf(item).filter((part) => !sharedParts.includes(part))),
    ]);
  });
}

/** Systems share the row of a relative limit, so it has an amount only if they all had the same. */
export function withCommonAmount<T extends Configuration>(item: T, faults: readonly Configuration[]): T {
  const differs = siblingsOf(item, faults).some(
    (other) => levelKey(other) === levelKey(item) && other.severity !== item.severity,
  );
  return differs ? { ...item, severity: null } : item;
}

/** Keeps one configuration for each fault, role and level. A sweep has hundreds of configurations, but few of these. */
export function distinctLevels<T extends Configuration>(faults: readonly T[]): T[] {
  const keyOf = (fault: T) =>
    [fault.fault, formatFaultVariant(fault), roleOf(fault), levelKey(fault), fault.severity].join();
  return [...new Map(faults.map((fault) => [keyOf(fault), fault])).values()];
}

/** The same fault on the same role, at any level and in any system. */
export function siblingsOf(item: Configuration, faults: readonly Configuration[]): Configuration[] {
  return faults.filter((other) => other.fault === item.fault && roleOf(other) === roleOf(item));
}

/** What a label has after the fault and its level. */
export function detailsOf(item: Configuration, label: string): string {
  return label.slice(faultLabel(item).length);
}
