// The order and the labels of the rows in a plot of faults.

import { faultLabels } from '../../answers/labels.js';
import { commaList, faultVariantWords, faultWords, severityWords } from '../../answers/words.js';
import { groupBy } from '../../common/group.js';
import type { Configuration } from '../../results/derived/configurations.js';
import type { LeaderOutage } from '../../results/derived/impacts.js';
import {
  matchesFaultAndRole,
  matchesPublished,
  type PublishedValue,
} from '../../results/derived/published.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import { levelDirection, mildness } from '../../results/performance/levels.js';
import type { Mean } from '../../results/performance/means.js';
import { formerFaultWords } from '../../vocabulary/fault-labels.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { isAmong, labelFor } from './choices.js';
import { type FaultPlot, isLike2022 } from './fault-choice.js';
import { faultNames, faultsNamed, levelNames } from './names.js';

export interface Row {
  label: string;
  /** Whether the user chose the label. */
  isRelabelled?: boolean;
  /** The level of 2022, if that was another. */
  level2022?: string;
  isBaseline?: boolean;
  /** Whether the rows above it have another baseline. */
  startsGroup?: boolean;
  /** At most one for each system and kind of request. */
  means: Mean[];
  outages?: LeaderOutage[];
  published?: PublishedValue | undefined;
}

/** Returns the rows from top to bottom, in the user's order and under the user's labels. */
export function rowsOf(plot: FaultPlot): Row[] {
  const rows = inChosenOrder(usualRows(plot), plot);
  return rows.map((row) => {
    const own = plot.choices.labels && ownLabel(row, rows, plot);
    return { ...row, label: fullLabel(row, own), isRelabelled: own !== undefined };
  });
}

export const settingsIn = ({ means, outages = [] }: Row): Configuration[] => [...means, ...outages];

/** A label with a share and its amount has no room for the level of 2022, which then stands on that year's bar. */
export const namesShare = ({ means }: Row): boolean => means.some((one) => one.severity_share != null);

function fullLabel(row: Row, label = row.label): string {
  return row.level2022 === undefined || namesShare(row) ? label : `${label} (2022: ${row.level2022})`;
}

/** Where the rows are levels of one fault, the heading names it. */
export function shownLabel(label: string, { levelsOf, choices }: FaultPlot): string {
  if (!levelsOf) return label;
  const name = faultWords(levelsOf);
  return label
    .replace(`${name}, `, '')
    .replace(`${labelFor(choices, [name, levelsOf, formerFaultWords(levelsOf)]) ?? name}, `, '');
}

/** A label for a fault replaces the whole label of its row. If the fault has several rows, each keeps what tells it apart. */
function ownLabel(row: Row, rows: readonly Row[], plot: FaultPlot): string | undefined {
  const [one] = settingsIn(row);
  const names = [fullLabel(row), row.label, shownLabel(row.label, plot), ...(one ? levelNames(one) : [])];
  const ofRow = labelFor(plot.choices, names);
  if (ofRow !== undefined || !one) return ofRow;
  const drawn = rows.flatMap(settingsIn);
  const ofFault = labelFor(
    plot.choices,
    faultNames(one).filter((name) => faultsNamed(drawn, name).includes(one)),
  );
  if (ofFault === undefined) return undefined;
  const name = faultVariantWords(one);
  const hasTwin = rows.some(
    (other) =>
      other.label !== row.label && settingsIn(other).some((each) => faultVariantWords(each) === name),
  );
  return hasTwin || plot.levelsOf ? row.label.replace(name, () => ofFault) : ofFault;
}

/** A baseline is repeated if the order parts its faults. */
function inChosenOrder(rows: Row[], { choices: { faults } }: FaultPlot): Row[] {
  if (!faults) return rows;
  const drawn = rows.flatMap(settingsIn);
  const place = (row: Row) => {
    const own = settingsIn(row);
    const ofLevel = faults.findIndex((name) => isAmong(name, own.flatMap(levelNames)));
    return ofLevel >= 0
      ? ofLevel
      : faults.findIndex((name) => faultsNamed(drawn, name).some((one) => own.includes(one)));
  };
  const headOf = (row: Row) =>
    rows.slice(0, rows.indexOf(row) + 1).findLast((one) => one.isBaseline || one.startsGroup);
  const sorted = rows.filter(({ isBaseline }) => !isBaseline).sort((a, b) => place(a) - place(b));
  const bars = sorted.filter(({ outages }) => !outages);
  let previous: Row | undefined;
  return sorted.flatMap((row, i) => {
    const head = row.outages ? (previous ?? headOf(bars[0] ?? row)) : headOf(row);
    const isNew = head !== previous;
    previous = head;
    const group = isNew && head?.isBaseline ? [head, row] : [row];
    return group.map((one, j) => ({ ...one, startsGroup: isNew && i > 0 && j === 0 }));
  });
}

/** Each baseline stands above its faults; then come the faults without one, and the outages. */
function usualRows(plot: FaultPlot): Row[] {
  const labelOf = rowLabels(plot);
  const inOrder = rowOrder(plot);
  // without a baseline, a fault joins the row that it has in the other systems
  const baselineFor = (one: Mean) => {
    const namesakes = plot.means.filter((other) => other.baseline && labelOf(other) === labelOf(one));
    const hasRoom = namesakes.every((other) => systemKey(other) !== systemKey(one));
    return one.baseline ?? (hasRoom ? namesakes[0]?.baseline : null);
  };
  const headOf = (one: Mean) => {
    const baseline = baselineFor(one);
    return baseline ? labelOf(baseline) : null;
  };
  const groups = [...groupBy(plot.means, headOf)]
    .map(([label, means]) => ({
      label,
      baselines: [...new Set(means.flatMap(({ baseline }) => baseline ?? []))],
      rows: [...groupBy(means, labelOf)].map(([label, same]) => faultRow(label, same, plot)).sort(inOrder),
    }))
    .sort((a, b) => Number(!a.label) - Number(!b.label) || inOrder(a.rows[0]!, b.rows[0]!));
  const matched = groups.flatMap(({ rows }) => rows.map(({ published }) => published));
  const only2022 = plot.published
    .filter((one) => one.fault !== NO_FAULT && !matched.includes(one))
    .map(row2022);
  const bars = groups.flatMap(({ label, baselines, rows }, i): Row[] => {
    const published = i === 0 ? plot.published.find(({ fault }) => fault === NO_FAULT) : undefined;
    const head = label === null ? [] : [{ label, isBaseline: true, means: baselines, published }];
    const faults = i === 0 ? [...rows, ...only2022].sort(inOrder) : rows;
    return [...head, ...faults].map((row, place) => ({ ...row, startsGroup: i > 0 && place === 0 }));
  });
  const outages = [...groupBy(plot.outages, labelOf)].map(([label, outages]) => ({
    label,
    means: [],
    outages,
  }));
  return [...bars, ...outages];
}

/** The means of all bars, with those of the baselines. */
export function barsOf({ means }: FaultPlot): Mean[] {
  return [...new Set([...means, ...means.flatMap(({ baseline }) => baseline ?? [])])];
}

/** Levels go from mild to hard. Faults have the order of 2022, and then the worst comes first. */
function rowOrder({ levelsOf, means, published }: FaultPlot): (a: Row, b: Row) => number {
  if (levelsOf) {
    const direction = levelDirection(means);
    const severity = (row: Row) => (row.means[0] ?? row.published)?.severity ?? 0;
    return (a, b) => direction * (severity(a) - severity(b));
  }
  const place = (row: Row) => (row.published ? published.indexOf(row.published) : published.length);
  const worst = (row: Row) =>
    Math.min(...row.means.map((one) => one.ratios.throughput_per_s?.value ?? mildness(one)));
  return (a, b) => place(a) - place(b) || worst(a) - worst(b);
}

/** A label tells a setting from the others of its system, so that the systems share their rows. */
function rowLabels(plot: FaultPlot): (one: Configuration) => string {
  const labels = new Map<Configuration, string>();
  const [bars, outages] = [barsOf(plot), plot.outages];
  // the outages beside slices always have a load of their own, which is no news on each bar
  const groups = bars.some(({ workload }) => workload === SLICED_WORKLOAD)
    ? [bars, outages]
    : [[...bars, ...outages]];
  for (const system of groups.flatMap((all) => bySystem<Mean | LeaderOutage>(all)))
    for (const [label, tied] of groupBy(system, faultLabels(system))) {
      // only their names in the table tell the settings of two sessions apart
      const partsOf = (one: Mean | LeaderOutage) => ('setting' in one ? one.setting.split(', ') : []);
      const isShared = (part: string) => tied.every((one) => partsOf(one).includes(part));
      for (const one of tied)
        labels.set(one, commaList(label, ...partsOf(one).filter((part) => !isShared(part))));
    }
  return (one) => (labels.get(one) ?? '').replace(severityWords(one), sharedSeverityWords(one, plot));
}

/** The same share is another amount in each system. Their row names all amounts, in the order of the panels. */
function sharedSeverityWords(one: Configuration, { means }: FaultPlot): string {
  const isSame = ({ fault, severity_share }: Mean) =>
    fault === one.fault && severity_share === one.severity_share;
  const amounts = bySystem(means.filter(isSame)).map(([{ severity }]) => severity);
  if (one.severity_share == null || amounts.length < 2) return severityWords(one);
  return severityWords(one).replace(/= \S+/, `= ${amounts.join(' / ')}`);
}

function faultRow(label: string, means: Mean[], { published, levelsOf, means: all }: FaultPlot): Row {
  const find = (matches: typeof matchesPublished) =>
    published.find((value) => means.some((one) => isLike2022(one) && matches(one, value)));
  const [exact, near] = [find(matchesPublished), find(matchesFaultAndRole)];
  const hasOwnRow = near && all.some((one) => isLike2022(one) && matchesPublished(one, near));
  if (exact || levelsOf || !near || hasOwnRow) return { label, means, published: exact };
  return { label, level2022: severity2022(near), means, published: near };
}

function row2022(published: PublishedValue): Row {
  const label = commaList(faultVariantWords({ ...published, node_address: 'goes' }), severity2022(published));
  return { label, means: [], published };
}

const severity2022 = (one: PublishedValue) =>
  severityWords({ ...one, severity_unit: faultDescription(one.fault)?.unit ?? null });
