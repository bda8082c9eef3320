// The order and the labels of the rows in a plot of faults.

import { faultLabels } from '../../answers/labels.js';
import { commaList, faultVariantWords, severityWords } from '../../answers/words.js';
import { groupBy } from '../../common/group.js';
import type { Configuration } from '../../results/derived/configurations.js';
import type { LeaderOutage } from '../../results/derived/impacts.js';
import {
  matchesFaultAndRole,
  matchesPublished,
  type PublishedValue,
} from '../../results/derived/published.js';
import { bySystem } from '../../results/derived/systems.js';
import { levelDirection, mildness } from '../../results/performance/levels.js';
import type { Mean } from '../../results/performance/means.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { type FaultPlot, isLike2022 } from './fault-choice.js';

export interface Row {
  label: string;
  isBaseline?: boolean;
  /** Whether the rows above it have another baseline. */
  startsGroup?: boolean;
  /** At most one for each system and kind of request. */
  means: Mean[];
  outages?: LeaderOutage[];
  published?: PublishedValue | undefined;
}

/** Returns the rows from top to bottom. Each baseline stands above its faults; then come the faults without one, and the outages. */
export function rowsOf(plot: FaultPlot): Row[] {
  const labelOf = rowLabels(plot);
  const inOrder = rowOrder(plot);
  const groups = [...groupBy(plot.means, ({ baseline }) => baseline && labelOf(baseline))]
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
    Math.min(...row.means.map((one) => one.shares.throughput_per_s?.value ?? mildness(one)));
  return (a, b) => place(a) - place(b) || worst(a) - worst(b);
}

/** A label tells a setting from the others of its system, so that the systems share their rows. */
function rowLabels(plot: FaultPlot): (one: Configuration) => string {
  const labels = new Map<Configuration, string>();
  for (const system of bySystem<Mean | LeaderOutage>([...barsOf(plot), ...plot.outages]))
    for (const [label, tied] of groupBy(system, faultLabels(system))) {
      // only their names in the table tell the settings of two sessions apart
      const partsOf = (one: Mean | LeaderOutage) => ('setting' in one ? one.setting.split(', ') : []);
      const isShared = (part: string) => tied.every((one) => partsOf(one).includes(part));
      for (const one of tied)
        labels.set(one, commaList(label, ...partsOf(one).filter((part) => !isShared(part))));
    }
  return (one) => labels.get(one) ?? '';
}

function faultRow(label: string, means: Mean[], { published, levelsOf }: FaultPlot): Row {
  const find = (matches: typeof matchesPublished) =>
    published.find((value) => means.some((one) => isLike2022(one) && matches(one, value)));
  const [exact, near] = [find(matchesPublished), find(matchesFaultAndRole)];
  if (exact || levelsOf || !near) return { label, means, published: exact };
  return { label: `${label} (2022: ${severity2022(near)})`, means, published: near };
}

function row2022(published: PublishedValue): Row {
  const label = commaList(faultVariantWords({ ...published, node_address: 'goes' }), severity2022(published));
  return { label, means: [], published };
}

const severity2022 = (one: PublishedValue) =>
  severityWords({ ...one, severity_unit: faultDescription(one.fault)?.unit ?? null });
