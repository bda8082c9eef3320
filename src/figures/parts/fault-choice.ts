// Which of the settings in the table `performance` a plot of faults shows.

import { systemLabels } from '../../answers/labels.js';
import { faultVariantWords, levelWords } from '../../answers/words.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { sumOf } from '../../results/core/interval.js';
import { cached, orEmpty } from '../../results/core/query.js';
import { isOwnLoad, repeats2022 } from '../../results/core/setting.js';
import { isControl } from '../../results/derived/baseline.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { type LeaderOutage, leaderOutages, outageRank } from '../../results/derived/impacts.js';
import {
  published as allPublished,
  matchesFaultAndRole,
  matchesPublished,
  type PublishedValue,
} from '../../results/derived/published.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import type { Trial } from '../../results/derived/trials.js';
import { levelRanks } from '../../results/performance/levels.js';
import { type Mean, performanceMeans } from '../../results/performance/means.js';
import { hasOutage } from '../../results/performance/notes.js';
import { uncountedRuns } from '../../results/performance/settings.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import type { Choices, Names } from './choices.js';
import { withoutRareWrites } from './kinds.js';
import { allNames, faultsNamed } from './names.js';
import { isUnbounded, type Measure, type Statistic, statisticsFor } from './statistic.js';

/** `node` stands for all other targets, and for those that are not known. */
export type Role = 'leader' | 'follower' | 'node';

export function roleOf({ target_role: role }: Pick<Configuration, 'target_role'>): Role {
  return role === 'leader' || role === 'follower' ? role : 'node';
}

export interface Faults {
  means: readonly Mean[];
  /** Leaders that were lost under load. A bar would only tell how long their runs were. */
  outages: readonly LeaderOutage[];
  /** The runs of faults that failed, or were not confirmed. */
  uncounted?: readonly Trial[];
}

/** Also has the writes of loads that are nearly all reads. */
export const allFaultsOf = cached(async (data): Promise<Faults> => {
  const outages = (await orEmpty(leaderOutages(data))).filter(hasOutage);
  const told = new Set(outages.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const means = (await performanceMeans(data)).filter(
    (one) => one.fault !== NO_FAULT && !isControl(one) && !one.trials.some(({ run_id }) => told.has(run_id)),
  );
  const uncounted = (await uncountedRuns(data)).filter((run) => run.fault !== NO_FAULT && !isControl(run));
  return { means, outages, uncounted };
});

export const faultsOf = cached(async (data): Promise<Faults> => {
  const all = await allFaultsOf(data);
  return { ...all, means: withoutRareWrites(all.means) };
});

export interface Question {
  choices: Choices;
  role: Role;
  /** The first that was measured is drawn. */
  measures: readonly Measure[];
  /** Set for a plot of all levels of this fault. */
  levelsOf?: string;
  /** What 2022 published in the figure of this name. */
  published: readonly PublishedValue[];
}

export interface FaultPlot extends Faults, Omit<Question, 'measures'> {
  statistic: Statistic;
  /** The names of the faults that have no row, by the reason. */
  leftOut: { reason: string; faults: string[] }[];
  /** How many more settings the faults that have a row were measured with. */
  otherSettings: number;
  /** The faults and levels that could be chosen. */
  available: Names[];
}

/** Undefined if the plot would have nothing to compare. */
export function chooseFaults(all: Faults, { measures, ...question }: Question): FaultPlot | undefined {
  const { role, levelsOf, choices } = question;
  const { faults, kind } = choices;
  const available = [...all.means, ...all.outages].filter(
    (one) => roleOf(one) === role && (!levelsOf || one.fault === levelsOf),
  );
  const wishes = faults?.map((name) => faultsNamed(available, name)) ?? [available];
  const wished = new Set(wishes.flat());
  const asked = all.means.filter((one) => wished.has(one) && (!kind || one.kind === kind));
  const ofLoad = ofMainLoad(asked, question);
  // the leader's plots of dqlite show reads, as in 2022. Those of a follower need the writes, because only they give it work
  const showsReads = !kind && role === 'leader' && ofLoad.every(isLike2022);
  const candidates = showsReads ? ofLoad.filter((one) => one.kind === 'read') : ofLoad;
  const rivals = wishes.flatMap((wish) => [
    ...groupBy(
      candidates.filter((one) => wish.includes(one)),
      faultVariantWords,
    ).values(),
  ]);
  const means = [...new Set(rivals.flatMap((same) => chooseSettings(same, candidates, question)))];
  const statistic = measures
    .flatMap((measure) => statisticsFor(measure, means, choices))
    .find((one) => hasComparison(means, one));
  if (!statistic || (levelsOf && !faults && countLevels(means) < 2)) return undefined;

  const askedOutages = all.outages.filter((one) => wished.has(one));
  const fitting = askedOutages.filter((one) =>
    means.some((other) => standsBeside(one, other) && systemKey(other) === systemKey(one)),
  );
  const outages = [...groupBy(fitting, faultKey).values()].flatMap((same) =>
    best(same, [({ trials }) => trials.length, outageRank]).slice(0, 1),
  );
  const drawn = new Set([...means, ...outages].map(faultKey));
  const missing = [...asked, ...askedOutages].filter((one) => !drawn.has(faultKey(one)));
  const elsewhere =
    role === 'node' || levelsOf || faults ? [] : all.means.filter((one) => roleOf(one) === 'node');
  const leftOut = [
    { reason: 'of another load or system', faults: namesOf(missing, [...means, ...outages]) },
    { reason: 'on other nodes', faults: namesOf(elsewhere, []) },
    { reason: 'without runs that count', faults: faults ? [] : uncountedNames(all, available, question) },
  ].filter(({ faults }) => faults.length > 0);
  const otherSettings = countSettings(asked.filter((one) => drawn.has(faultKey(one)))) - countSettings(means);
  const published = valuesOf2022(question, means, statistic);
  return {
    ...question,
    statistic,
    means,
    outages,
    published,
    leftOut,
    otherSettings,
    available: available.map(allNames),
  };
}

const MEASURES_2022: Partial<Record<Statistic, PublishedValue['measure']>> = {
  throughput_per_s: 'reads_per_s',
  mean_ms: 'read_mean_ms',
};

/** Empty if 2022 published nothing to compare with. It may have a chosen level in another of its figures. */
function valuesOf2022(
  { published, choices, levelsOf }: Omit<Question, 'measures'>,
  means: readonly Mean[],
  statistic: Statistic,
): PublishedValue[] {
  const hasMeasure = ({ measure }: PublishedValue) => measure === MEASURES_2022[statistic];
  const values = published.filter(hasMeasure);
  const ofSameFault = (one: Mean) => values.find((value) => matchesFaultAndRole(one, value));
  const comparable = means.filter((one) => isLike2022(one) && ofSameFault(one));
  if (comparable.length === 0 || choices.kind === 'write') return [];
  if (!choices.faults) return values;
  const known = [...values, ...allPublished().filter(hasMeasure)];
  const chosen = comparable.flatMap((one) => {
    const exact = known.find((value) => matchesPublished(one, value));
    return exact ?? (levelsOf ? undefined : ofSameFault(one)) ?? [];
  });
  return [...values.filter(({ fault }) => fault === NO_FAULT), ...new Set(chosen)];
}

/** 2022 measured a closed loop on dqlite. */
export const isLike2022 = (one: Configuration): boolean => repeats2022(one) && one.arrivals !== 'open';

const loadKey = ({ workload, arrivals }: Configuration) => `${workload} ${arrivals === 'open'}`;
/** An outage cannot be measured in slices, so their campaign has whole runs for it, with another load. */
const standsBeside = (outage: Configuration, bar: Configuration) =>
  bar.workload === SLICED_WORKLOAD ? bar.campaign === outage.campaign : loadKey(bar) === loadKey(outage);
const faultKey = (one: Configuration) => `${systemKey(one)}\n${faultVariantWords(one)}`;
const countSettings = (all: readonly Mean[]) => new Set(all.map(({ setting }) => setting)).size;
const countLevels = (all: readonly Mean[]) =>
  Math.max(...bySystem(all).map((same) => new Set(same.map(({ severity }) => severity)).size));

/** Keeps those with the highest first score, of these those with the highest second score, and so on. */
export function best<T>(all: readonly T[], scores: readonly ((one: T) => number | boolean)[]): T[] {
  let kept = [...all];
  for (const score of scores) {
    const values = kept.map((one) => Number(score(one)));
    const highest = Math.max(...values);
    kept = kept.filter((_, i) => values[i] === highest);
  }
  return kept;
}

/** Different workloads, or open and closed loops, do not share an axis. */
function ofMainLoad(all: readonly Mean[], { levelsOf }: Pick<Question, 'levelsOf'>): Mean[] {
  const [main = []] = best(
    [...groupBy(all, loadKey).values()],
    [
      (load) => load.some(({ baseline }) => baseline),
      (load) => !levelsOf || countLevels(load) > 1,
      (load) => load.some(isLike2022),
      (load) => sumOf(load.map(({ trials }) => trials.length)),
    ],
  );
  return main;
}

/** Chooses among the settings of one fault: for each system the level of 2022 or the hardest, beside as many other faults as possible. */
function chooseSettings(
  same: readonly Mean[],
  all: readonly Mean[],
  { levelsOf, published }: Omit<Question, 'measures'>,
): Mean[] {
  const peers = groupBy(all, ({ baseline }) => baseline?.setting);
  const rivals = groupBy(same, (one) => `${systemKey(one)}\n${levelsOf && one.severity}`);
  return [...rivals.values()].flatMap((group) => {
    const kept = best(group, [
      ({ baseline }) => baseline !== null,
      (one) => isLike2022(one) && published.some((value) => matchesPublished(one, value)),
      (one) => nearness2022(one, published),
      levelRanks(same),
      ({ baseline }) => countSettings(peers.get(baseline?.setting) ?? []),
      ({ workers }) => workers ?? 0,
    ]);
    // only their scenarios may tell a user's faults apart, so all of them are drawn
    const chosen = kept.some(isOwnLoad)
      ? kept
      : best(kept, [
          ({ trials }) => trials.length,
          ({ sitting }) => all.filter((one) => one.sitting === sitting).length,
        ]).slice(0, 1);
    return group.filter(({ setting }) => chosen.some((one) => one.setting === setting));
  });
}

/** A level that is a share has another amount in each campaign. It only meets that of 2022 by chance, so the nearest one stands in. */
function nearness2022(one: Mean, published: readonly PublishedValue[]): number {
  const then = published.find((value) => matchesFaultAndRole(one, value))?.severity;
  if (one.severity_share == null || !isLike2022(one) || !then || !one.severity) return 0;
  return -Math.abs(Math.log(one.severity / then));
}

/** A bar needs another one beside it. A campaign without a baseline is about outages, but a user's study may compare faults alone. */
function hasComparison(means: readonly Mean[], statistic: Statistic): boolean {
  const hasBaseline = (one: Mean) =>
    one.baseline?.means[statistic] && (one.means[statistic] || isUnbounded(one, statistic));
  return (
    means.some(hasBaseline) ||
    countSettings(means.filter((one) => isOwnLoad(one) && one.means[statistic])) > 1
  );
}

/** A fault that is drawn for another system is named with its own. */
function namesOf(missing: readonly Configuration[], drawn: readonly Configuration[]): string[] {
  const systemOf = systemLabels([...missing, ...drawn]);
  const drawnNames = new Set(drawn.map(faultVariantWords));
  const names = missing.map((one) => {
    const name = faultVariantWords(one);
    return drawnNames.has(name) ? `${name} (${systemOf(one)})` : name;
  });
  return [...new Set(names)];
}

/** Names the faults, or in a plot of levels the levels, that were tried and have no mean. */
function uncountedNames(
  { uncounted = [] }: Faults,
  measured: readonly Configuration[],
  { role, levelsOf }: Pick<Question, 'role' | 'levelsOf'>,
): string[] {
  const nameOf = levelsOf ? levelWords : faultVariantWords;
  const known = new Set(measured.map(nameOf));
  const tried = uncounted.filter((run) => roleOf(run) === role && (!levelsOf || run.fault === levelsOf));
  return [...new Set(tried.map(nameOf))].filter((name) => name && !known.has(name)).sort(naturalOrder);
}
