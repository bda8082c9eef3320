// Reads the faults of a dataset, and chooses those that a figure shows.

import { groupBy } from '../../../common/group.js';
import { formatSystemFailures } from '../../../format/failed-runs.js';
import { formatSomeLost } from '../../../format/impact.js';
import { formatMeanOutage } from '../../../format/outage.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { cached, MissingData, orEmpty, type Queryable } from '../../../results/core/query.js';
import { isOwnLoad } from '../../../results/core/run-filters.js';
import { type Configuration, levelKey } from '../../../results/derived/configurations.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { type AttemptedOutage, attemptedOutages } from '../../../results/performance/excluded-trials.js';
import { measuredByRun } from '../../../results/performance/measured.js';
import type { Origins } from '../../../results/performance/names.js';
import { hasOutage } from '../../../results/performance/notes.js';
import { type PeakComparison, peakComparisons } from '../../../results/performance/peaks.js';
import {
  type ConfigurationSummary,
  configurationSummaries,
  isMeasured,
} from '../../../results/performance/summaries.js';
import { NO_FAULT } from '../../../vocabulary/faults.js';
import type { Choices } from '../choices.js';
import { withMeasured } from '../numbers/row-context.js';
import { type DrawnStatistic, isUnbounded, type Quantity, statisticsFor } from '../statistic.js';
import { faultsNamed } from '../text/names.js';
import { withoutRareWrites } from '../text/operation-types.js';

export interface Faults {
  /** A summary for each bar. One without a usable trial is included, so that its row can give the reason. */
  means: readonly ConfigurationSummary[];
  /** Leaders that were lost under load. They get no bar, because it would only reflect the run's length. */
  outages: readonly (AttemptedOutage & Remark)[];
  /** All summaries of the dataset, also those without a fault. */
  inDataset?: readonly ConfigurationSummary[];
  peaks?: readonly PeakComparison[];
}

export interface ChosenFaults extends Faults {
  choices: Choices;
  /** The faults before the choices were applied. */
  available: Faults;
}

export interface FaultPlot extends ChosenFaults {
  statistic: DrawnStatistic;
  /** The summaries that are left out, because their faults are drawn at another load. */
  otherLoads?: readonly ConfigurationSummary[];
}

/** A configuration that is shown as a text instead of a bar. */
export type Remark = Configuration & Origins & { text: string; failures?: string };

/** What a cell of a figure shows. */
export type FaultItem = ConfigurationSummary | Remark;

export const faultsOf = cached(async (data): Promise<Faults> => {
  const summaries = await configurationSummaries(data);
  const outages = summaries.some(hasOutage) ? await readOutages(data) : [];
  const outageRunIds = new Set(outages.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const isOutage = ({ trials }: Configuration) => trials.some(({ run_id }) => outageRunIds.has(run_id));
  return {
    means: summaries.filter((summary) => summary.fault !== NO_FAULT && !isOutage(summary)),
    outages: outages.flatMap((outage) => outageRemarks(outage, summaries)),
    inDataset: summaries,
    peaks: await peakComparisons(data),
  };
});

async function readOutages(data: Queryable): Promise<AttemptedOutage[]> {
  const outages = await orEmpty(attemptedOutages(data));
  const measurements = await measuredByRun(data);
  return outages.filter(hasOutage).map((outage) => withMeasured(outage, measurements));
}

/** Describes an outage once for each origin of its runs. A merged dataset can have several. */
function outageRemarks(
  outage: AttemptedOutage,
  summaries: readonly ConfigurationSummary[],
): (AttemptedOutage & Remark)[] {
  const text = joinWithCommas(
    formatSomeLost(outage.runs, false),
    formatMeanOutage(outage, { isShort: true }),
  );
  const matching = summaries.filter((summary) =>
    outage.trials.some(({ run_id }) => run_id === summary.trials[0]?.run_id),
  );
  if (matching.length === 0) {
    const measuredAlongside = summaries.find((summary) =>
      outage.trials.some(({ session_id }) => session_id === summary.session_id),
    );
    const { origin = null, keyOrigin = null } = measuredAlongside ?? {};
    return [{ ...outage, origin, keyOrigin, text }];
  }

  const byOrigin = groupBy(matching, ({ origin }) => origin);
  return [...byOrigin].map(([origin, [summary]]) => {
    const failures = summary && formatSystemFailures(summary);
    return {
      ...outage,
      origin,
      keyOrigin: summary?.keyOrigin ?? null,
      text: joinWithCommas(text, failures),
      failures,
    };
  });
}

/** Applies the options `faults` and `kind`. */
export function chooseFaults(available: Faults, choices: Choices): ChosenFaults {
  const requested = choices.faults?.flatMap((name) => faultsNamed(everyFault(available), name));
  const chosen = filterFaults(available, (item) => !requested || requested.includes(item));
  const summaries = choices.kind
    ? chosen.means.filter(({ kind }) => kind === choices.kind)
    : withoutRareWrites(chosen.means);
  return { ...chosen, means: summaries, choices, available };
}

/** Returns the first statistic of these quantities that gives two bars to compare, if there is one. */
export function comparableStatistic(
  faults: ChosenFaults,
  quantities: readonly Quantity[],
): DrawnStatistic | undefined {
  const candidates = quantities.flatMap((quantity) => statisticsFor(quantity, faults.means, faults.choices));
  return candidates.find((statistic) => hasComparison(faults.means, statistic));
}

function hasComparison(summaries: readonly ConfigurationSummary[], statistic: DrawnStatistic): boolean {
  if (summaries.some((summary) => summary.baselineMeans[statistic] !== null && hasResult(summary, statistic)))
    return true;

  // A campaign without a baseline is about outages, but a user's own data may compare faults with each other.
  const userSummaries = summaries.filter((summary) => isOwnLoad(summary) && summary.means[statistic]);
  return new Set(userSummaries.map(({ setting }) => setting)).size > 1;
}

/** A percentile that falls on failed requests is a result too, and so is a system that failed. */
function hasResult(summary: ConfigurationSummary, statistic: DrawnStatistic): boolean {
  if (summary.means[statistic] || isUnbounded(summary, statistic)) return true;
  return !isMeasured(summary) && countExcluded(summary, 'system') > 0;
}

const MAX_ROWS = 120;

/** @throws MissingData if the figure would fill many pages, so that no time is spent on its layout */
export function requireFewRows(faults: Faults): void {
  const rowKeys = everyFault(faults).map((item) => [item.target_role, item.fault, levelKey(item)].join());
  const rowCount = new Set(rowKeys).size;
  if (rowCount > MAX_ROWS)
    throw new MissingData(
      `${rowCount} faults and levels, but a figure has room for ${MAX_ROWS}: choose some with --faults`,
    );
}

export function isRemark(item: FaultItem): item is Remark {
  return 'text' in item;
}

export function everyFault(faults: Faults): FaultItem[] {
  return [...faults.means, ...faults.outages];
}

export function filterFaults(faults: Faults, keep: (item: FaultItem) => boolean): Faults {
  const { means, outages, inDataset, peaks } = faults;
  return { means: means.filter(keep), outages: outages.filter(keep), inDataset, peaks };
}

export function baselinesOf(summaries: readonly ConfigurationSummary[]): ConfigurationSummary[] {
  return [...new Set(summaries.flatMap(({ baseline }) => baseline ?? []))];
}

/** Returns the baselines and then the summaries, without duplicates. */
export function withBaselines(summaries: readonly ConfigurationSummary[]): ConfigurationSummary[] {
  return [...new Set([...baselinesOf(summaries), ...summaries])];
}
