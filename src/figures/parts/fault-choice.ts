// Which of the settings in the table `performance` a plot of faults shows.

import { systemLabels } from '../../answers/labels.js';
import { faultVariantWords } from '../../answers/words.js';
import { groupBy } from '../../common/group.js';
import { sumOf } from '../../results/core/interval.js';
import { cached, orEmpty } from '../../results/core/query.js';
import { isOwnLoad, repeats2022 } from '../../results/core/setting.js';
import { isControl } from '../../results/derived/baseline.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { type LeaderOutage, leaderOutages, outageRank } from '../../results/derived/impacts.js';
import {
  matchesFaultAndRole,
  matchesPublished,
  type PublishedValue,
} from '../../results/derived/published.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import { levelRanks } from '../../results/performance/levels.js';
import { type Mean, performanceMeans } from '../../results/performance/means.js';
import { hasOutage } from '../../results/performance/notes.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { withoutRareWrites } from './kinds.js';
import { drawnMean, isUnbounded, type Measure, type Statistic, statisticsFor } from './statistic.js';

/** `node` stands for all other targets, and for those that are not known. */
export type Role = 'leader' | 'follower' | 'node';

export function roleOf({ target_role: role }: Pick<Configuration, 'target_role'>): Role {
  return role === 'leader' || role === 'follower' ? role : 'node';
}

export interface Faults {
  means: readonly Mean[];
  /** Leaders that were lost under load. A bar would only tell how long their runs were. */
  outages: readonly LeaderOutage[];
}

export const faultsOf = cached(async (data): Promise<Faults> => {
  const outages = (await orEmpty(leaderOutages(data))).filter(hasOutage);
  const told = new Set(outages.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const means = withoutRareWrites(await performanceMeans(data)).filter(
    (one) => one.fault !== NO_FAULT && !isControl(one) && !one.trials.some(({ run_id }) => told.has(run_id)),
  );
  return { means, outages };
});

export interface Question {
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
}

/** Undefined if the plot would have nothing to compare. */
export function chooseFaults(all: Faults, { measures, ...question }: Question): FaultPlot | undefined {
  const { role, levelsOf } = question;
  const isAsked = (one: Configuration) => roleOf(one) === role && (!levelsOf || one.fault === levelsOf);
  const asked = all.means.filter(isAsked);
  const candidates = ofMainLoad(asked, question);
  const means = [...groupBy(candidates, faultVariantWords).values()].flatMap((same) =>
    chooseSettings(same, candidates, question),
  );
  const statistic = measures
    .flatMap((measure) => statisticsFor(measure, means))
    .find((one) => hasComparison(means, one));
  if (!statistic || (levelsOf && countLevels(means) < 2)) return undefined;

  const askedOutages = all.outages.filter(isAsked);
  const fitting = askedOutages.filter((one) =>
    means.some((other) => loadKey(other) === loadKey(one) && systemKey(other) === systemKey(one)),
  );
  const outages = [...groupBy(fitting, faultKey).values()].flatMap((same) =>
    best(same, [({ trials }) => trials.length, outageRank]).slice(0, 1),
  );
  const drawn = new Set([...means, ...outages].map(faultKey));
  const missing = [...asked, ...askedOutages].filter((one) => !drawn.has(faultKey(one)));
  const elsewhere = role === 'node' || levelsOf ? [] : all.means.filter((one) => roleOf(one) === 'node');
  const leftOut = [
    { reason: 'of another load or system', faults: namesOf(missing, [...means, ...outages]) },
    { reason: 'on other nodes', faults: namesOf(elsewhere, []) },
  ].filter(({ faults }) => faults.length > 0);
  const otherSettings = countSettings(asked.filter((one) => drawn.has(faultKey(one)))) - countSettings(means);
  const has2022 =
    (statistic === 'throughput_per_s' || statistic === 'mean_ms') &&
    means.some(
      (one) => isLike2022(one) && question.published.some((value) => matchesFaultAndRole(one, value)),
    );
  const published = has2022 ? question.published : [];
  return { ...question, statistic, means, outages, published, leftOut, otherSettings };
}

/** 2022 measured a closed loop on dqlite. */
export const isLike2022 = (one: Configuration): boolean => repeats2022(one) && one.arrivals !== 'open';

const loadKey = ({ workload, arrivals }: Configuration) => `${workload} ${arrivals === 'open'}`;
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

/** A bar needs another one beside it. A campaign without a baseline is about outages, but a user's study may compare faults alone. */
function hasComparison(means: readonly Mean[], statistic: Statistic): boolean {
  const hasBaseline = (one: Mean) =>
    one.baseline &&
    drawnMean(one.baseline, statistic) &&
    (one.means[statistic] || isUnbounded(one, statistic));
  return (
    means.some(hasBaseline) ||
    countSettings(means.filter((one) => isOwnLoad(one) && drawnMean(one, statistic))) > 1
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
