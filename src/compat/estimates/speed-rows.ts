import type { Ratio } from '../../results/core/interval.js';
import type { Queryable } from '../../results/core/query.js';
import { isComparable, isOwnLoad } from '../../results/core/run-filters.js';
import { baselineOf, comparableWith, loadCurveKey } from '../../results/derived/baseline.js';
import {
  type Configuration,
  configurationKey,
  configurationsOrNone,
  confirmedConfigurations,
} from '../../results/derived/configurations.js';
import { type EstimatedMetric, type EstimateRow, SPEED_MEASURES } from '../../results/derived/estimates.js';
import { evidenceByRun } from '../../results/derived/evidence.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import { causesLeaderLoss } from '../../results/derived/leader-losses.js';
import { estimateRow, round, withSessionTrials } from '../../results/derived/make-estimates.js';
import { claimParts } from '../../results/performance/claim-parts.js';
import { NO_FAULT, raisesOtherCpu } from '../../vocabulary/faults.js';
import { type BlockModel, fitBlocks, type Observation } from './block-model.js';
import { meanOverRuns, runValueFinder } from './run-values.js';

/**
 * Computes the rows of `estimates` about throughput and latency. `performance_summary` has replaced them.
 *
 * Some rows are absolute values: means over the runs of a configuration. Each mean uses the runs of one session, because the machine
 * differs from week to week. The other rows are ratios. They compare a fault with its baseline, a higher load with the lowest load, or the
 * configurations that a claim of 2022 is about. A ratio compares the same blocks, and the same seconds of each run.
 *
 * If a fault takes the leader away, the table has no throughput and latency, because they would depend on how long the fault lasts.
 */
export async function speedRows(data: Queryable): Promise<EstimateRow[]> {
  const all = await confirmedConfigurations(data);
  const valueOfRun = await runValueFinder(data);
  const modelOf = modelFinder(all, valueOfRun);
  // the table names a configuration after its first run
  const names = new Map(all.map((one) => [configurationKey(one), one.trials[0]!.run_id]));
  const speedMeasuresOf = (one: Configuration) =>
    causesLeaderLoss(one) ? [] : (Object.keys(SPEED_MEASURES) as EstimatedMetric[]);

  const rowOf: typeof estimateRow = (one, ...rest) => ({
    ...estimateRow(one, ...rest),
    configuration: names.get(configurationKey(one))!,
  });

  /** Returns a list with the row of an estimate, or an empty list if `estimate` is undefined. */
  const estimateRows = (
    one: Configuration,
    kind: Kind,
    measure: EstimatedMetric,
    estimate: Ratio | null | undefined,
    base?: Configuration,
  ): EstimateRow[] => {
    if (estimate === undefined) return [];
    const baseValues = base?.trials.map((trial) => valueOfRun(trial, kind, measure, one)) ?? [];
    return [
      {
        ...rowOf(one, kind, measure, estimate),
        baseline: base ? names.get(configurationKey(base))! : null,
        without: round(meanOverRuns(baseValues)?.value), // the mean of the baseline
      },
    ];
  };

  const values = withSessionTrials(all).flatMap(({ configuration, trials }) =>
    KINDS.flatMap((kind) =>
      speedMeasuresOf(configuration).flatMap((measure) => {
        const runValues = trials.map((trial) => valueOfRun(trial, kind, measure));
        return estimateRows({ ...configuration, trials }, kind, measure, meanOverRuns(runValues));
      }),
    ),
  );
  const ratios = all.flatMap((one) => {
    const base = one.fault === NO_FAULT ? lowestLoad(one, all) : baselineOf(one, all);
    if (!base || base === one) return [];
    return KINDS.flatMap((kind) =>
      speedMeasuresOf(one).flatMap((measure) => {
        const model = modelOf(one, base, kind, measure);
        const ratio = model ? model.ratio(configurationKey(one), configurationKey(base)) : model;
        return estimateRows(one, kind, measure, ratio, base);
      }),
    );
  });
  const claimRows = claimParts(await configurationsOrNone(data), await evidenceByRun(data)).flatMap(
    ({ claim, part, configurations }) => {
      const [base, one] = [configurations[0]!, configurations.at(-1)!];
      const measure = ESTIMATE_NAMES[part.measure];
      const model = modelOf(one, base, 'read', measure);
      const keys = configurations.map(configurationKey);
      const isTrend = keys.length > 2;
      const ratio = isTrend ? model?.trend(keys) : model?.ratio(keys[1]!, keys[0]!);
      const pValue = isTrend
        ? model?.testTrend(keys, part.bound)
        : model?.test(keys[1]!, keys[0]!, part.bound);
      const rows = estimateRows(one, 'read', measure, ratio, base);
      return rows.map((row) => ({ ...row, claim, chance: round(pValue) }));
    },
  );
  return [...values, ...ratios, ...claimRows];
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
  return (one: Configuration, base: Configuration, kind: Kind, measure: EstimatedMetric) => {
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

/** Finds the baseline of a load curve: its lowest load. */
function lowestLoad<T extends Configuration>(one: Configuration, all: readonly T[]): T | undefined {
  const curve = all.filter((other) => other.fault === NO_FAULT && loadCurveKey(other) === loadCurveKey(one));
  const loadOf = ({ trials, workers }: T) => trials[0]!.offered_per_s ?? workers ?? 0;
  return curve.sort((a, b) => loadOf(a) - loadOf(b))[0];
}

/** What the table `estimates` calls each published measure. */
const ESTIMATE_NAMES = { reads_per_s: 'answered', read_mean_ms: 'mean_ms' } as const;
