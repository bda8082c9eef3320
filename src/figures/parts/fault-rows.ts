import { faultLabels } from '../../answers/labels.js';
import {
  commaList,
  faultVariantWords,
  type LATENCY_LABELS,
  latencyMeasureFor,
  severityWords,
} from '../../answers/words.js';
import { groupBy } from '../../common/group.js';
import type { Ratio } from '../../results/core/interval.js';
import { keepOneDatabase, repeats2022 } from '../../results/core/setting.js';
import { type Configuration, configurationKey } from '../../results/derived/configurations.js';
import type { Effect } from '../../results/derived/effects.js';
import type { FaultRow } from '../../results/derived/hardest-effects.js';
import type { LeaderOutage } from '../../results/derived/impacts.js';
import { matchesPublished, type PublishedValue } from '../../results/derived/published.js';
import { faultDescription, NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { withoutRareWrites } from './kinds.js';

export type Statistic = 'served' | keyof typeof LATENCY_LABELS;

export interface FaultPlot {
  role: 'leader' | 'follower';
  statistic: Statistic;
  rows: FaultRow[];
  /** What 2022 published in the figure of this name. */
  published: PublishedValue[];
  /** Set if the rows are severities of this fault. */
  levelsOf?: string;
}

/** The reads, or the writes, in a row. */
export interface Bar {
  effect: Effect;
  /** Null if over 1 % of the requests failed, so that there is no 99th percentile. */
  mean: Ratio | null | undefined;
  /** The mean, divided by that of the baseline. */
  share: number | undefined;
  /** The ratio within blocks, if `share` is so far from it that it misleads. */
  inBlocks?: number;
}

export interface Row {
  label: string;
  isBaseline: boolean;
  /** Undefined if only 2022 has the row. */
  configuration?: Configuration;
  bars: Bar[];
  loss: LeaderOutage | null;
  published: PublishedValue | null;
}

const MAX_FAULTS = 9;
/** A share misleads if it is further than this from the ratio within blocks, and outside of that ratio's interval. */
const MAX_DRIFT = 0.1;

/** Picks one statistic for all plots of a dataset's latency. The oldest datasets lack the mean of a part of a run. */
export function latencyStatistic(effects: readonly Effect[]): Exclude<Statistic, 'served'> {
  const hasMean = (one: Effect) => latencyMeasureFor(one) === 'mean_ms' && one.measured.mean_ms;
  return keepOneDatabase(effects).some(hasMean) ? 'mean_ms' : 'p99_ms';
}

/** Whether the plot would have a bar of a fault. Rows of leader losses are only text. */
export function hasBars(plot: FaultPlot): boolean {
  const bars = plot.rows.length > 0 ? rowsOf(plot).flatMap((row) => (row.isBaseline ? [] : row.bars)) : [];
  return bars.some(({ effect, mean }) => mean !== undefined && effect.unharmed[plot.statistic]);
}

/** Returns the rows from top to bottom. Each baseline stands above its faults; then come the faults that only 2022 has, and leader losses. */
export function rowsOf(plot: FaultPlot): Row[] {
  const { statistic, levelsOf } = plot;
  const faults = ofOneLoad(plot.rows);
  const groups = groupBy(
    faults.filter(({ loss }) => !loss),
    ({ effects }) => configurationKey(effects[0]!.baseline),
  );
  const baselines = [...groups.values()].map(([first]) => first!.effects[0]!.baseline);
  const labelOf = faultLabels([...faults.map(({ configuration }) => configuration), ...baselines]);
  const published = has2022(plot, faults) ? plot.published : [];
  const rowOf = ({ configuration, effects, loss, published: value }: FaultRow): Row => {
    const of2022 = value && published.length > 0 ? value : null;
    const isOther = of2022 && !matchesPublished(configuration, of2022);
    return {
      label: isOther
        ? `${faultVariantWords(configuration)}, ${severity2022(of2022)}; today ${severityWords(configuration)}`
        : labelOf(configuration),
      isBaseline: false,
      configuration,
      bars: withoutRareWrites(effects).map((effect) => barOf(effect, statistic)),
      loss,
      published: of2022,
    };
  };
  const only2022 = published
    .filter((one) => one.fault !== NO_FAULT && !faults.some((row) => isSame(row.published, one)))
    .map((one): Row => {
      const label = commaList(faultVariantWords({ ...one, node_address: 'goes' }), severity2022(one));
      return { label, isBaseline: false, bars: [], loss: null, published: one };
    });
  const rank = ({ configuration, published }: Row) =>
    levelsOf ? severityRank(levelsOf, (configuration ?? published!).severity) : 0;
  const measured = [...groups.values()].flatMap((group, i): Row[] => {
    const bars = withoutRareWrites(group[0]!.effects).map((effect) => {
      const mean = effect.unharmed[statistic];
      return { effect, mean, share: mean ? 1 : undefined };
    });
    const configuration = baselines[i]!;
    const of2022 = (i === 0 && published.find(({ fault }) => fault === NO_FAULT)) || null;
    const below = [...group.map(rowOf), ...(i === groups.size - 1 ? only2022 : [])];
    return [
      { label: labelOf(configuration), isBaseline: true, configuration, bars, loss: null, published: of2022 },
      ...below.sort((a, b) => rank(a) - rank(b)),
    ];
  });
  return [...measured, ...faults.filter(({ loss }) => loss).map(rowOf)];
}

const isSame = (a: PublishedValue | null, b: PublishedValue) =>
  a?.fault === b.fault && a.severity === b.severity;

const severity2022 = (one: PublishedValue) =>
  severityWords({ ...one, severity_unit: faultDescription(one.fault)!.unit });

/** 2022 published the throughput and the mean latency of a closed loop's reads. */
function has2022({ statistic, published }: FaultPlot, faults: readonly FaultRow[]): boolean {
  const isComparable = ({ configuration, published: value, loss }: FaultRow) =>
    value && !loss && repeats2022(configuration) && configuration.arrivals !== 'open';
  return published.length > 0 && statistic !== 'p99_ms' && faults.some(isComparable);
}

function barOf(effect: Effect, statistic: Statistic): Bar {
  const [mean, unharmed, ratio] = [effect.measured, effect.unharmed, effect.estimates].map(
    (values) => values[statistic],
  );
  if (!mean || !unharmed?.value) return { effect, mean, share: undefined };
  const share = mean.value / unharmed.value;
  const misleads =
    ratio?.method === 'within blocks' &&
    Math.abs(share / ratio.value - 1) > MAX_DRIFT &&
    !(ratio.low! <= share && share <= ratio.high!);
  return { effect, mean, share, ...(misleads && { inBlocks: ratio.value }) };
}

/** Picks rows that have the same kind of load. Prefers the faults of 2022, then those with the most trials. */
function ofOneLoad(rows: readonly FaultRow[]): FaultRow[] {
  const ranked = rows.toSorted(
    (a, b) =>
      Number(b.published !== null) - Number(a.published !== null) ||
      b.configuration.trials.length - a.configuration.trials.length,
  );
  const loadOf = ({ configuration: { workload, arrivals } }: FaultRow) => `${workload} ${arrivals}`;
  const first = ranked.find(({ loss }) => !loss) ?? ranked[0]!;
  const kept = new Set(ranked.filter((row) => loadOf(row) === loadOf(first)).slice(0, MAX_FAULTS));
  return rows.filter((row) => kept.has(row));
}
