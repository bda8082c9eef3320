import { NO_FAULT, raisesOtherCpu } from '../../vocabulary/faults.js';
import { type BlockModel, fitBlocks, type Observation } from '../core/block-model.js';
import { meanEstimate, type Ratio } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { isComparable, isOwnLoad } from '../core/setting.js';
import { baselineOf, comparableWith, lowestLoad } from './baseline.js';
import { measuredClaimParts } from './claims.js';
import {
  type Configuration,
  configurationKey,
  confirmedConfigurations,
  inOneSession,
} from './configurations.js';
import {
  type EstimateRow,
  IMPACT_MEASURES,
  LAST_UNTIL_BACK,
  type Measure,
  SPEED_MEASURES,
} from './estimates.js';
import { KINDS, type Kind, REQUEST_SHARES } from './find-service-levels.js';
import { impactByRun } from './impacts.js';
import { causesLeaderLoss } from './leader-losses.js';
import { ESTIMATE_NAMES } from './published.js';
import { estimateRow, meanOverRuns, round, runValueFinder } from './run-values.js';

/**
 * Computes the table `estimates`.
 *
 * Some rows are absolute values: means over the runs of a configuration. Each mean uses the runs of one session, because the machine
 * differs from week to week. The other rows are ratios. They compare a fault with its baseline, a higher load with the lowest load, or the
 * configurations that a claim of 2022 is about. A ratio compares the same blocks, and the same seconds of each run.
 *
 * If a fault takes the leader away, the table has no throughput and latency, because they would depend on how long the fault lasts.
 * @param confidence the confidence level of the intervals of ratios
 */
export async function makeEstimates(data: Queryable, confidence = 0.95): Promise<EstimateRow[]> {
  const all = await confirmedConfigurations(data);
  const valueOfRun = await runValueFinder(data);
  const modelOf = modelFinder(all, valueOfRun);
  // the table names a configuration after its first run
  const names = new Map(all.map((one) => [configurationKey(one), one.trials[0]!.run_id]));
  const speedMeasuresOf = (one: Configuration) =>
    causesLeaderLoss(one) ? [] : (Object.keys(SPEED_MEASURES) as Measure[]);

  const rowOf: typeof estimateRow = (one, ...rest) => ({
    ...estimateRow(one, ...rest),
    configuration: names.get(configurationKey(one))!,
  });

  /** Returns a list with the row of an estimate, or an empty list if `estimate` is undefined. */
  const estimateRows = (
    one: Configuration,
    kind: Kind,
    measure: Measure,
    estimate: Ratio | null | undefined,
    base?: Configuration,
  ): EstimateRow[] => {
    if (estimate === undefined) return [];
    const baseValues = base?.trials.map((trial) => valueOfRun(trial, kind, measure, one)) ?? [];
    return [
      {
        ...rowOf(one, kind, measure, estimate),
        baseline: base ? names.get(configurationKey(base))! : null,
        without: round(meanOverRuns(measure, baseValues)?.value), // the mean of the baseline
      },
    ];
  };

  // the session is chosen separately for the configurations without a fault and for those with one
  const inSession = [true, false].flatMap((withoutFault) =>
    inOneSession(all.filter(({ fault }) => (fault === NO_FAULT) === withoutFault)),
  );
  const values = inSession.flatMap((one) =>
    KINDS.flatMap((kind) =>
      [...speedMeasuresOf(one), ...(Object.keys(REQUEST_SHARES) as Measure[])].flatMap((measure) => {
        const runValues = one.trials.map((trial) => valueOfRun(trial, kind, measure));
        return estimateRows(one, kind, measure, meanOverRuns(measure, runValues));
      }),
    ),
  );
  const ratios = all.flatMap((one) => {
    const base = one.fault === NO_FAULT ? lowestLoad(one, all) : baselineOf(one, all);
    if (!base || base === one) return [];
    return KINDS.flatMap((kind) =>
      speedMeasuresOf(one).flatMap((measure) => {
        const model = modelOf(one, base, kind, measure);
        const ratio = model ? model.ratio(configurationKey(one), configurationKey(base), confidence) : model;
        return estimateRows(one, kind, measure, ratio, base);
      }),
    );
  });
  const claimRows = (await measuredClaimParts(data)).flatMap(({ claim, part, configurations }) => {
    const [base, one] = [configurations[0]!, configurations.at(-1)!];
    const measure = ESTIMATE_NAMES[part.measure];
    const model = modelOf(one, base, 'read', measure);
    const keys = configurations.map(configurationKey);
    const isTrend = keys.length > 2;
    const ratio = isTrend ? model?.trend(keys) : model?.ratio(keys[1]!, keys[0]!, confidence);
    const pValue = isTrend ? model?.testTrend(keys, part.bound) : model?.test(keys[1]!, keys[0]!, part.bound);
    const rows = estimateRows(one, 'read', measure, ratio, base);
    return rows.map((row) => ({ ...row, claim, chance: round(pValue) }));
  });
  const byRun = await impactByRun(data);
  const impactRows = all.flatMap((one) =>
    IMPACT_MEASURES.flatMap((measure) => {
      const known = one.trials
        .flatMap(({ run_id }) => byRun.get(run_id) ?? [])
        .filter((run) => run[measure] !== null);
      // a time that did not end only tells how long the run was, so it is never mixed with those that did
      const ended = known.filter(
        ({ recovered }) => recovered !== false || !LAST_UNTIL_BACK.includes(measure),
      );
      const runs = ended.length > 0 || measure === 'disruption_s' ? ended : known;
      if (runs.length === 0) return [];
      const runValues = runs.map((run) => run[measure]!);
      return {
        ...rowOf(one, 'all', measure, { ...meanEstimate(runValues), method: 'mean' }),
        min: round(Math.min(...runValues)),
        max: round(Math.max(...runValues)),
        lower_bound: ended.length === 0,
      };
    }),
  );
  return [...values, ...ratios, ...claimRows, ...impactRows];
}

/**
 * Returns a function that finds the model for the ratio of a configuration to its baseline. The model also includes other comparable
 * configurations, because their runs show how fast the machine was in each block.
 *
 * The function returns null if a run of the configuration has no 99th percentile (see `RunValue`), or undefined if nothing can be compared.
 */
function modelFinder(all: readonly Configuration[], valueOfRun: Awaited<ReturnType<typeof runValueFinder>>) {
  // fitting takes long, so all faults with the same window share a model
  const models = new Map<string, BlockModel>();
  return (one: Configuration, base: Configuration, kind: Kind, measure: Measure) => {
    // the points of a closed loop's load curve differ in their number of workers, which `comparableWith` would exclude
    const isCurve = one.arrivals !== 'open' && one.fault === NO_FAULT;
    const similar = isCurve ? all.filter((other) => isComparable(one, other)) : comparableWith(one, all);
    // runs without a fault are included only if they have the `driver_role` of the baseline
    const included = similar.filter(
      (other) => other.fault !== NO_FAULT || other.driver_role === base.driver_role,
    );
    const measured = included.flatMap((other) =>
      other.trials.map((trial) => ({
        configuration: configurationKey(other),
        block: trial.in_block,
        value: valueOfRun(trial, kind, measure, one),
        otherCpu: raisesOtherCpu(other.fault) ? null : trial.other_cpu_fraction,
      })),
    );
    const runs = measured.filter(({ value }) => value !== undefined);
    const valuesOf = (key: string) =>
      runs.filter((run) => run.configuration === key).map(({ value }) => value);
    const [own, baseline] = [valuesOf(configurationKey(one)), valuesOf(configurationKey(base))];
    if (own.length === 0 || baseline.includes(null) || baseline.every((value) => value === 0))
      return undefined;
    if (own.includes(null)) return null;
    // a configuration stays out of the model if one of its runs has no 99th percentile
    const excluded = new Set(runs.flatMap((run) => (run.value === null ? [run.configuration] : [])));
    const window = one.fault === NO_FAULT ? [] : [one.from_s, one.to_s, isOwnLoad(one) && one.scenario];
    const first = configurationKey(included[0]!);
    const key = [kind, measure, ...window, included.length, first, base.driver_role].join('\n');
    const observations = runs.filter((run) => !excluded.has(run.configuration)) as Observation[];
    if (!models.has(key)) models.set(key, fitBlocks(observations));
    return models.get(key);
  };
}
