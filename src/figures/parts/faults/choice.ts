// Which configurations a plot of faults shows.

import { groupBy } from '../../../common/group.js';
import { formatSystemFailures } from '../../../format/failed-runs.js';
import { formatSomeLost } from '../../../format/impact.js';
import { formatMeanOutage } from '../../../format/outage.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { cached, MissingData, orEmpty } from '../../../results/core/query.js';
import { isOwnLoad } from '../../../results/core/run-filters.js';
import { isControl } from '../../../results/derived/baseline.js';
import { type Configuration, levelKey } from '../../../results/derived/configurations.js';
import { type LeaderOutage, leaderOutages } from '../../../results/derived/impacts.js';
import { systemKey } from '../../../results/derived/systems.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { mostHarmfulLevel } from '../../../results/performance/harm.js';
import { levelRanks, mildness } from '../../../results/performance/levels.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import { hasOutage } from '../../../results/performance/notes.js';
import {
  type ConfigurationSummary,
  configurationSummaries,
  isMeasured,
} from '../../../results/performance/summaries.js';
import { METRICS } from '../../../results/performance/table.js';
import { formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { CONTROL_FAULT, NO_FAULT } from '../../../vocabulary/faults.js';
import { type Choices, isAmong } from '../choices.js';
import { type DrawnStatistic, isUnbounded, type Quantity, statisticsFor } from '../statistic.js';
import { faultsNamed, levelNames } from '../text/names.js';
import { withoutRareWrites } from '../text/operation-types.js';

/** `node` stands for all other targets, and for those that are not known. */
export const ROLES = ['leader', 'follower', 'node'] as const;
export type Role = (typeof ROLES)[number];

export function roleOf({
  fault,
  target_role: role,
}: Pick<Configuration, 'fault' | 'target_role'>): Role | 'control' {
  if (fault === CONTROL_FAULT) return 'control';
  return role === 'leader' || role === 'follower' ? role : 'node';
}

/** A configuration that has a text in place of a bar. */
export type Remark = Configuration & Pick<ConfigurationSummary, 'origin'> & { text: string };

export interface Faults {
  /** Also those without a trial, whose row says why. */
  means: readonly ConfigurationSummary[];
  /** Leaders that were lost under load. A bar would only show how long their runs were. */
  outages: readonly (LeaderOutage & Remark)[];
}

export const faultsOf = cached(async (data): Promise<Faults> => {
  const all = await configurationSummaries(data);
  const isFault = (configuration: Configuration) =>
    configuration.fault !== NO_FAULT && !isControl(configuration);
  const summariesOf = ({ trials }: Configuration) =>
    all.filter((mean) => trials.some(({ run_id }) => run_id === mean.trials[0]?.run_id));
  const originsOf = (configuration: Configuration) => {
    const isBeside = (mean: ConfigurationSummary) =>
      configuration.trials.some(({ sitting }) => sitting === mean.sitting);
    const own = summariesOf(configuration);
    return own.length > 0
      ? [...new Set(own.map(({ origin }) => origin))]
      : [all.find(isBeside)?.origin ?? null];
  };
  const losses = all.some(hasOutage) ? (await orEmpty(leaderOutages(data))).filter(hasOutage) : [];
  const outages = losses.flatMap((loss) => {
    const text = joinWithCommas(formatSomeLost(loss.runs, false), formatMeanOutage(loss, { isShort: true }));
    return originsOf(loss).map((origin) => {
      const summary = summariesOf(loss).find((mean) => mean.origin === origin);
      return { ...loss, origin, text: joinWithCommas(text, summary && formatSystemFailures(summary)) };
    });
  });
  const inOutage = new Set(losses.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const means = all.filter(
    (mean) => isFault(mean) && !mean.trials.some(({ run_id }) => inOutage.has(run_id)),
  );
  return { means, outages };
});

export const everyFault = ({ means, outages }: Faults): (ConfigurationSummary | Remark)[] => [
  ...means,
  ...outages,
];

export function filterFaults(
  { means, outages }: Faults,
  keep: (fault: ConfigurationSummary | Remark) => boolean,
): Faults {
  return { means: means.filter(keep), outages: outages.filter(keep) };
}

export interface ChosenFaults extends Faults {
  choices: Choices;
  /** What there was to choose from. */
  available: Faults;
}

/** Applies the options `faults` and `kind`. */
export function chooseFaults(available: Faults, choices: Choices): ChosenFaults {
  const wanted = choices.faults?.flatMap((name) => faultsNamed(everyFault(available), name));
  const chosen = filterFaults(available, (fault) => wanted?.includes(fault) ?? true);
  const means = choices.kind
    ? chosen.means.filter(({ kind }) => kind === choices.kind)
    : withoutRareWrites(chosen.means);
  return { ...chosen, means, choices, available };
}

/** Undefined without two bars to compare. A campaign without a baseline is about outages, but a user's study may compare faults alone. */
export function comparableStatistic(
  { means, choices }: ChosenFaults,
  measures: readonly Quantity[],
): DrawnStatistic | undefined {
  return measures
    .flatMap((measure) => statisticsFor(measure, means, choices))
    .find((statistic) => {
      const hasBaseline = (mean: ConfigurationSummary) =>
        mean.baseline?.means[statistic] &&
        (mean.means[statistic] ||
          isUnbounded(mean, statistic) ||
          (!isMeasured(mean) && countExcluded(mean, 'system') > 0));
      const ownLoads = means.filter((mean) => isOwnLoad(mean) && mean.means[statistic]);
      return means.some(hasBaseline) || new Set(ownLoads.map(({ setting }) => setting)).size > 1;
    });
}

/**
 * Keeps each fault's most harmful level, for each system and role, and those with failed runs. In a tie, it takes the nominally hardest.
 * Of several loads, it takes the one that most faults have, or else the highest.
 */
export function mostHarmful(
  faults: ChosenFaults,
  statistics: readonly DrawnStatistic[] = METRICS,
): ChosenFaults {
  const peers = groupBy(faults.means, ({ baseline }) => baseline?.setting);
  const rivals = groupBy(faults.means, (mean) =>
    [systemKey(mean), roleOf(mean), formatFaultVariant(mean), isOwnLoad(mean) && mean.variant].join(),
  );
  const means = [...rivals.values()].flatMap((group) => {
    const measured = group.filter(isMeasured);
    const rankOf = levelRanks(measured);
    const peerCount = ({ baseline }: ConfigurationSummary) => peers.get(baseline?.setting)?.length ?? 0;
    const preferredFirst = measured.toSorted(
      (a, b) =>
        Number(!a.baseline) - Number(!b.baseline) ||
        rankOf(b) - rankOf(a) ||
        peerCount(b) - peerCount(a) ||
        loadOf(b) - loadOf(a) ||
        mildness(a) - mildness(b),
    );
    const levels = [...groupBy(preferredFirst, levelKey).values()].map((ofLevel) =>
      ofLevel.filter(({ setting }) => setting === ofLevel[0]?.setting),
    );
    const [chosen] = mostHarmfulLevel(levels, statistics);
    const isNamed = (mean: ConfigurationSummary) =>
      faults.choices.faults?.some((name) => isAmong(name, levelNames(mean)));
    const failing = group.filter((mean) => !isMeasured(mean) || countExcluded(mean, 'system') > 0);
    const kept = new Set([chosen, ...failing].map((mean) => mean?.setting));
    return group.filter((mean) => kept.has(mean.setting) || isNamed(mean));
  });
  return { ...faults, means };
}

/** The baselines, and then the faults. */
export function withBaselines(means: readonly ConfigurationSummary[]): ConfigurationSummary[] {
  return [...new Set([...means.flatMap(({ baseline }) => baseline ?? []), ...means])];
}

const MAX_ROWS = 120;

/** @throws MissingData, before any layout, if the figure would fill many pages */
export function requireFewRows(faults: Faults): void {
  const rows = new Set(
    everyFault(faults).map((fault) => [fault.target_role, fault.fault, levelKey(fault)].join()),
  ).size;
  if (rows > MAX_ROWS)
    throw new MissingData(
      `${rows} faults and levels, but a figure has room for ${MAX_ROWS}: choose some with --faults`,
    );
}
