import { capitalize } from '../../../common/capitalize.js';
import { formatMeanTrials } from '../../../format/impact.js';
import { withThreshold } from '../../../format/outage.js';
import { joinWithCommas, labelOnRole } from '../../../format/phrases.js';
import { formatRatio, ratioUnitOf } from '../../../format/ratio.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { roleOf } from '../../../results/performance/order.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { relabel } from '../choices.js';
import { absoluteCell, commonestTrialCount, meanRow, methodNote, runIdsOf } from '../numbers/mean-table.js';
import type { FigureNumbers, TableRow, TableSection } from '../numbers/numbers.js';
import { type AttemptedImpact, valuesOf } from '../numbers/quoted-values.js';
import { configurationKeys } from '../numbers/value-keys.js';
import { absenceText, amountText, axisNames, type DrawnStatistic } from '../statistic.js';
import { caveats } from '../text/captions.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import {
  type ChosenFaults,
  chooseFaults,
  everyFault,
  type FaultItem,
  type Faults,
  withBaselines,
} from './choice.js';
import { rowLabels } from './labels.js';
import { faultRows, type Labeller } from './rows.js';

interface Column {
  statistic: DrawnStatistic;
  isRelative: boolean;
  cellOf(mean: ConfigurationSummary, statistic: DrawnStatistic): string;
}

export function faultNumbers(faults: ChosenFaults, statistics: readonly DrawnStatistic[]): FigureNumbers {
  const labelOf = rowLabels(faults);
  const sections = [
    ...meanSections(faults, columnsOf(faults, statistics), labelOf),
    ...outageSections(faults, labelOf),
  ];
  return {
    table: { sections, notes: notesOf(faults, statistics, labelOf) },
    values: faultValues(faults, statistics),
    runIds: runIdsOf(configurationsIn(faults)),
  };
}

const configurationsIn = ({ means, outages }: Faults): (ConfigurationSummary | AttemptedImpact)[] => [
  ...withBaselines(means),
  ...outages,
];

/** Has all levels even if only the most harmful one is drawn, because that may be another one on another machine. */
function faultValues(faults: ChosenFaults, statistics: readonly DrawnStatistic[]): Record<string, string> {
  const { available, choices } = faults;
  const chosen = new Set([faults, chooseFaults(available, choices)].flatMap(configurationsIn));
  const keys = configurationKeys([...new Set([...configurationsIn(available), ...chosen])]);
  return valuesOf(
    [...keys].filter(([item]) => chosen.has(item)),
    statistics,
  );
}

/** A column of a paper has room for two values with their intervals. */
function columnsOf({ means }: Faults, statistics: readonly DrawnStatistic[]): Column[] {
  return statistics.flatMap((statistic): Column[] => {
    const absolute = { statistic, isRelative: false, cellOf: absoluteCell };
    if (!means.some(({ ratios }) => ratios[statistic])) return [absolute];
    if (statistics.length > 1) return [{ statistic, isRelative: true, cellOf: ratioOrAmountCell }];
    return [absolute, { statistic, isRelative: true, cellOf: ratioCell }];
  });
}

function ratioCell({ ratios }: ConfigurationSummary, statistic: DrawnStatistic): string {
  const ratio = ratios[statistic];
  return ratio ? formatRatio(ratio, ratioUnitOf(statistic)) : '–';
}

function ratioOrAmountCell(mean: ConfigurationSummary, statistic: DrawnStatistic): string {
  const estimate = mean.means[statistic];
  if (!estimate) return absenceText(mean, statistic);
  return mean.ratios[statistic] ? ratioCell(mean, statistic) : amountText(statistic, estimate.value);
}

/** A section for each system and operation type. */
function meanSections(faults: ChosenFaults, columns: readonly Column[], labelOf: Labeller): TableSection[] {
  const usualTrials = commonestTrialCount(withBaselines(faults.means));
  const rowsOf = (means: readonly ConfigurationSummary[]) =>
    faultRows({ ...faults, means, outages: [] }, labelOf, hasSeveralRoles(faults)).map(
      ({ label, items: [item] }): TableRow => {
        if (!item || 'text' in item) return { label: `${label}:`, cells: [] };
        const cells = columns.map(({ statistic, cellOf }) => cellOf(item, statistic));
        return meanRow(item, label, cells, usualTrials);
      },
    );
  return bySystem(faults.means).flatMap((ofSystem) =>
    kindsIn(ofSystem).map((kind) => {
      const system = systemName(ofSystem[0], faults);
      return {
        title: system ? `${system}, ${kind}s` : `${capitalize(kind)}s`,
        headings: columns.map(({ statistic, isRelative }) =>
          relabel(faults.choices, ...axisNames(statistic, kind, isRelative)),
        ),
        rows: rowsOf(ofSystem.filter((mean) => mean.kind === kind)),
      };
    }),
  );
}

function outageSections(faults: ChosenFaults, labelOf: Labeller): TableSection[] {
  const rows = faults.outages.map((outage) => ({
    label: `${fullLabel(outage, faults, labelOf)}: ${withThreshold(outage.text)}${formatMeanTrials([outage])}`,
    cells: [],
  }));
  return rows.length > 0 ? [{ title: '', headings: [], rows }] : [];
}

function notesOf(faults: ChosenFaults, statistics: readonly DrawnStatistic[], labelOf: Labeller): string[] {
  const means = withBaselines(faults.means);
  if (faults.choices.withoutNotes) return [methodNote(means)];
  return [
    methodNote(means),
    ...caveats(means, (mean) => fullLabel(mean, faults, labelOf), false, statistics),
  ];
}

function fullLabel(item: FaultItem, faults: ChosenFaults, labelOf: Labeller): string {
  const namesRole = ['leader', 'follower'].includes(roleOf(item)) && hasSeveralRoles(faults);
  return joinWithCommas(
    systemName(item, faults),
    namesRole ? labelOnRole(labelOf(item), item.target_role) : labelOf(item),
  );
}

function hasSeveralRoles(faults: Faults): boolean {
  return (
    new Set(
      everyFault(faults)
        .map(roleOf)
        .filter((role) => role !== 'control'),
    ).size > 1
  );
}

/** Empty if there is only one system. */
function systemName(item: FaultItem, faults: ChosenFaults): string {
  const all = everyFault(faults);
  return new Set(all.map(systemKey)).size > 1 ? systemLabel(item, all, faults.choices) : '';
}
