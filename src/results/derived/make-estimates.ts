import { NO_FAULT, usesCpu } from '../../vocabulary/faults.js';
import { type BlockModel, fitBlocks } from '../core/block-model.js';
import { geometricEstimate, meanEstimate, type Ratio, shareEstimate } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { isComparable } from '../core/setting.js';
import { baselineOf, comparableWith, lowestLoad } from './baseline.js';
import { measuredClaimParts } from './claims.js';
import {
  type Configuration,
  configurationKey,
  confirmedConfigurations,
  inOneSession,
} from './configurations.js';
import { ESTIMATES_VERSION, type EstimateRow, type Measure, RATES, type Rate } from './estimates.js';
import {
  KINDS,
  type Kind,
  outcomeShareFinder,
  REQUEST_SHARES,
  type ServiceLevel,
  serviceLevelFinder,
} from './levels.js';
import { causesLeaderLoss } from './losses.js';
import { RATE_OF_2022 } from './published.js';

/**
 * Computes the table `estimates`.
 *
 * A value is the mean over the runs of one session, because the machine differs from week to week. A ratio compares a fault to its
 * baseline, or a higher load to the lowest load, in the same blocks and the same seconds of each run. The claims of 2022 add more ratios.
 *
 * If a fault takes the leader away, the table has only the shares of outcomes, because throughput and latency would depend on how long the
 * fault lasts. `leaderLosses` has the length of the outage.
 * @param confidence the confidence level of the intervals of ratios
 */
export async function makeEstimates(data: Queryable, confidence = 0.95): Promise<EstimateRow[]> {
  const all = await confirmedConfigurations(data);
  const levelsOf = await serviceLevelFinder(data);
  const sharesOf = await outcomeShareFinder(data);
  const modelOf = modelFinder(all, levelsOf);
  const names = new Map(all.map((one) => [configurationKey(one), one.trials[0]!.run_id]));
  const ratesOf = (one: Configuration) => (causesLeaderLoss(one) ? [] : (Object.keys(RATES) as Rate[]));
  const valuesOf = (one: Configuration, kind: Kind, rate: Rate, window?: Configuration) =>
    one.trials.flatMap((trial) => levelsOf(trial, kind, window).map((row) => rateValue(rate, one, row)));

  /** Returns a list with the row of an estimate, or an empty list if `estimate` is undefined. */
  const estimateRows = (
    one: Configuration,
    kind: Kind,
    measure: Measure,
    estimate: Ratio | null | undefined,
    base?: Configuration,
  ): EstimateRow[] => {
    if (estimate === undefined) return [];
    const without = base && meanOverRuns(measure, valuesOf(base, kind, measure as Rate, one));
    return [
      {
        configuration: names.get(configurationKey(one))!,
        fault: one.fault,
        severity: one.severity,
        role: one.target_role,
        kind,
        measure,
        value: round(estimate?.value),
        low: round(estimate?.low),
        high: round(estimate?.high),
        trials: estimate?.trials ?? one.trials.length,
        baseline: base ? names.get(configurationKey(base))! : null,
        without: round(without?.value),
        method: estimate?.method ?? null,
        claim: null,
        chance: null,
        definition: ESTIMATES_VERSION,
      },
    ];
  };

  const inSession = [true, false].flatMap((withoutFault) =>
    inOneSession(all.filter(({ fault }) => (fault === NO_FAULT) === withoutFault)),
  );
  const values = inSession.flatMap((one) =>
    KINDS.flatMap((kind) => {
      const shares = one.trials.flatMap((trial) => sharesOf(trial, kind));
      return [
        ...ratesOf(one).flatMap((rate) =>
          estimateRows(one, kind, rate, meanOverRuns(rate, valuesOf(one, kind, rate))),
        ),
        ...(Object.keys(REQUEST_SHARES) as (keyof typeof REQUEST_SHARES)[]).flatMap((measure) => {
          const values = shares.map((share) => share[measure]);
          return estimateRows(one, kind, measure, meanOverRuns(measure, values));
        }),
      ];
    }),
  );
  const ratios = all.flatMap((one) => {
    const base = one.fault === NO_FAULT ? lowestLoad(one, all) : baselineOf(one, all);
    if (!base || base === one) return [];
    return KINDS.flatMap((kind) =>
      ratesOf(one).flatMap((rate) => {
        const model = modelOf(one, base, kind, rate);
        const ratio =
          model === null ? null : model?.ratio(configurationKey(one), configurationKey(base), confidence);
        return estimateRows(one, kind, rate, ratio, base);
      }),
    );
  });
  const claimRows = (await measuredClaimParts(data)).flatMap(({ claim, part, configurations }) => {
    const [to, of] = [configurations[0]!, configurations.at(-1)!];
    const rate = RATE_OF_2022[part.measure];
    const model = modelOf(of, to, 'read', rate);
    const keys = configurations.map(configurationKey);
    const [ratio, pValue] =
      keys.length > 2
        ? [model?.trend(keys), model?.testTrend(keys, part.bound)]
        : [
            model?.ratio(configurationKey(of), configurationKey(to), confidence),
            model?.test(configurationKey(of), configurationKey(to), part.bound),
          ];
    return estimateRows(of, 'read', rate, ratio, to).map((row) => ({ ...row, claim, chance: round(pValue) }));
  });
  return [...values, ...ratios, ...claimRows];
}

/** A value of one run. Null: too many requests did not succeed. Undefined: it was not recorded, or no request has a latency. */
type RunValue = number | null | undefined;

/** Returns the mean over the recorded values. Null if one of them is null, and undefined if none was recorded. */
function meanOverRuns(measure: Measure, values: readonly RunValue[]): Ratio | null | undefined {
  const recorded = values.filter((value) => value !== undefined);
  const numbers = recorded.filter((value) => value !== null);
  if (recorded.length === 0) return undefined;
  if (numbers.length < recorded.length) return null;
  if (measure.endsWith('_ms')) return { ...geometricEstimate(numbers), method: 'geometric mean' };
  return { ...(measure in REQUEST_SHARES ? shareEstimate(numbers) : meanEstimate(numbers)), method: 'mean' };
}

/** Rounds to the digits that are the same on every machine. */
function round(value: RunValue): number | null {
  return value == null ? null : Number(value.toPrecision(12));
}

/** Shorter latencies are raised to this value, because 0 has no logarithm. */
const MIN_LATENCY_MS = 1e-6;

function rateValue(rate: Rate, { arrivals }: Configuration, row: ServiceLevel): RunValue {
  switch (rate) {
    case 'served':
      return (arrivals === 'open' ? row.within_1s! : row.served) / row.seconds;
    case 'answered':
      return row.served / row.seconds;
    case 'mean_ms':
      return row.mean_ms === null ? undefined : Math.max(row.mean_ms, MIN_LATENCY_MS);
    case 'p99_ms':
      if (row.p99_due_ms === null) return row.offered ? null : undefined;
      return Math.max(row.p99_due_ms, MIN_LATENCY_MS);
  }
}

/**
 * Returns a function that finds the model for the ratio of a configuration to its baseline. The model also includes other comparable
 * configurations, because their runs show how fast the machine was in each block.
 *
 * The function returns null if too many requests of the configuration did not succeed. It returns undefined if there is nothing to compare.
 */
function modelFinder(
  all: readonly Configuration[],
  levelsOf: Awaited<ReturnType<typeof serviceLevelFinder>>,
) {
  // fitting takes long, so all faults with the same window share a model
  const models = new Map<string, BlockModel>();
  return (one: Configuration, base: Configuration, kind: Kind, rate: Rate): BlockModel | null | undefined => {
    // the points of a closed loop's load curve differ in their number of workers, which `comparableWith` would exclude
    const isCurve = one.arrivals !== 'open' && one.fault === NO_FAULT;
    const similar = isCurve ? all.filter((other) => isComparable(one, other)) : comparableWith(one, all);
    // runs without a fault are included only if they have the `driver_role` of the baseline
    const included = similar.filter(
      (other) => other.fault !== NO_FAULT || other.driver_role === base.driver_role,
    );
    const measured = included.flatMap((other) =>
      other.trials.flatMap((trial) =>
        levelsOf(trial, kind, one).map((row) => ({
          configuration: configurationKey(other),
          block: trial.in_block,
          value: rateValue(rate, other, row),
          otherCpu: usesCpu(other.fault) ? null : trial.other_cpu_fraction,
        })),
      ),
    );
    const runs = measured.filter(({ value }) => value !== undefined);
    const valuesOf = (key: string) =>
      runs.filter((run) => run.configuration === key).map(({ value }) => value);
    const [own, baseline] = [valuesOf(configurationKey(one)), valuesOf(configurationKey(base))];
    if (own.length === 0 || baseline.includes(null) || baseline.every((value) => value === 0))
      return undefined;
    if (own.includes(null)) return null;
    // a configuration stays out of the model if too many requests did not succeed in one of its runs
    const excluded = new Set(runs.flatMap((run) => (run.value === null ? [run.configuration] : [])));
    const window = one.fault === NO_FAULT ? [] : [one.from_s, one.to_s];
    const first = configurationKey(included[0]!);
    const key = [kind, rate, ...window, included.length, first, base.driver_role].join('\n');
    const model =
      models.get(key) ??
      fitBlocks(
        runs.flatMap(({ value, ...run }) =>
          value == null || excluded.has(run.configuration) ? [] : [{ ...run, value }],
        ),
      );
    models.set(key, model);
    return model;
  };
}
