// The labels of faults and their baselines in the main figures.

import { faultLabels } from '../../answers/labels.js';
import { commaList, levelWords } from '../../answers/words.js';
import { groupBy } from '../../common/group.js';
import { formerLabels } from '../../compat/figure-labels.js';
import { levelKey } from '../../results/derived/configurations.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import type { Mean } from '../../results/performance/means.js';
import { faultVariantWords } from '../../vocabulary/fault-labels.js';
import { isAmong, labelFor, type Names, type Offer } from './choices.js';
import { type ChosenFaults, everyFault, type Remark, roleOf, withBaselines } from './fault-choice.js';
import { allNames, faultNames, faultsNamed, levelNames, NO_FAULT_NAMES, systemNames } from './names.js';
import { axisNames, type Statistic } from './statistic.js';

type Labelled = Mean | Remark;

/** Returns a function that labels a configuration, differently from the others of its system, role and baseline. So systems share their rows. */
export function rowLabels(faults: ChosenFaults): (configuration: Labelled) => string {
  const all = [...withBaselines(faults.means), ...faults.outages, ...faults.failures];
  const groupOf = (item: Labelled) =>
    [systemKey(item), roleOf(item), 'text' in item || item.baseline?.setting].join();
  const labels = new Map<Labelled, string>();
  for (const group of groupBy(all, groupOf).values())
    for (const [item, label] of distinctLabelsOf(group)) labels.set(item, finalLabel(item, label, faults));
  return (configuration) => labels.get(configuration) ?? '';
}

export function distinctLabelsOf<T extends Labelled>(all: readonly T[]): [T, string][] {
  const partsOf = (item: Labelled) => ('setting' in item ? item.setting.split(', ') : []);
  return [...groupBy(all, faultLabels(all))].flatMap(([label, tied]) => {
    const isShared = (part: string) => tied.every((item) => partsOf(item).includes(part));
    return tied.map((item): [T, string] => [
      item,
      commaList(label, ...partsOf(item).filter((part) => !isShared(part))),
    ]);
  });
}

/** Shortens a label, or replaces it with the user's. A fault with several levels keeps its level after a new name. */
export function finalLabel(item: Labelled, label: string, { choices, available }: ChosenFaults): string {
  const name = faultVariantWords(item);
  const all = everyFault(available);
  const siblings = all.filter((other) => other.fault === item.fault && roleOf(other) === roleOf(item));
  const withLevel = label.replace(levelWords(item), () => levelText(item, siblings));
  const usual = withLevel.replace(/^CPU contention, (\d+\sCPU\shogs?)/, '$1 (whole host)');
  if (!choices.labels) return usual;
  const ofRow = labelFor(choices, [usual, label, ...levelNames(item)]);
  const ofFault = labelFor(
    choices,
    faultNames(item).filter((text) => faultsNamed([item, ...all], text).includes(item)),
  );
  if (ofRow !== undefined || ofFault === undefined) return ofRow ?? usual;
  const isAlone =
    label === commaList(name, levelWords(item)) &&
    siblings.every((other) => levelKey(other) === levelKey(item));
  return isAlone ? ofFault : withLevel.replace(name, () => ofFault);
}

/** A relative limit is a fraction, because a percentage beside a bar would be read as throughput. */
function levelText(item: Labelled, siblings: readonly Labelled[]): string {
  const { severity_share: share, severity } = item;
  if (share == null) return levelWords(item);
  const denominator = [2, 4, 5, 8, 10].find((divisor) => Number.isInteger(share * divisor));
  const fraction = denominator ? `${share * denominator}/${denominator}` : String(share);
  const hasOneAmount =
    severity !== null &&
    siblings.every((other) => other.severity_share !== share || other.severity === severity);
  return hasOneAmount
    ? `${fraction} (${levelWords({ ...item, severity_share: null } as Labelled)})`
    : fraction;
}

/** The names that the options `faults` and `labels` accept for these faults. */
export function faultOffer(faults: ChosenFaults, statistics: readonly Statistic[]): Omit<Offer, 'options'> {
  const available = everyFault(faults.available);
  const drawn = [...withBaselines(faults.means), ...faults.outages, ...faults.failures];
  const labelOf = rowLabels({ ...faults, choices: {} });
  const namesOf = (item: Labelled): Names => [labelOf(item) || allNames(item)[0], ...allNames(item)];
  const fullLabels = bySystem(drawn).flatMap((system) => distinctLabelsOf(system).map(([, label]) => label));
  const axes = statistics.flatMap((statistic) =>
    faults.means.flatMap(({ kind }) => [axisNames(statistic, kind), axisNames(statistic, kind, true)]),
  );
  // “No fault” is always the first row, so a list of faults may begin with it
  const namesBaseline = isAmong(faults.choices.faults?.[0] ?? '', NO_FAULT_NAMES);
  return {
    faults: [...(namesBaseline ? [NO_FAULT_NAMES] : []), ...available.map(allNames)],
    labels: [
      ...drawn.map(namesOf),
      ...drawn.map(systemNames(drawn)),
      ...axes,
      ['', ...fullLabels, ...formerLabels(fullLabels)],
    ],
  };
}
