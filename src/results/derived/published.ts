import { groupBy } from '../../common/group.js';
import { packagePath } from '../../common/paths.js';
import { readTable } from '../../common/read-table.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { isClientWorkload } from '../../vocabulary/workloads.js';
import type { Estimate, Ratio } from '../core/interval.js';
import { MissingData, orEmpty, type Queryable } from '../core/query.js';
import { isComparable, mainSetting, repeats2022 } from '../core/setting.js';
import { type Configuration, mainConfigurations, usualWorkerCount } from './configurations.js';
import { faultEffects } from './effects.js';
import { absoluteEstimates, type Estimates, ratioEstimates, ratioToItself } from './estimates.js';

export type PublishedValue = ReturnType<typeof published>[number];

/** A published value, and our own. `ours` is null if the dataset has no such value. */
export interface Comparison extends PublishedValue {
  ours: Estimate | null;
  /** Our value, divided by the value of our own baseline. */
  oursRatio: Ratio | null;
  /** Set if the fault is a limit that the node did not reach in all of our runs. */
  isBelowLimit?: true;
  /** @deprecated Use `oursRatio`, which is equal. */
  steadyRatio: Ratio | null;
}

/** Our measure for each metric in `data/published-2022.csv`. A count over several seconds is divided by `seconds`. */
const METRICS = {
  get_latency_mean: { measure: 'read_mean_ms', unit: 'ms', seconds: 1 },
  get_operations_60s: { measure: 'reads_per_s', unit: 'reads/s', seconds: 60 },
} as const;

/** What the table `estimates` calls each published measure. */
export const ESTIMATE_NAMES = { reads_per_s: 'answered', read_mean_ms: 'mean_ms' } as const;

export const FAULT_WORKERS_2022 = 9;

/** The figure of 2022 that shows throughput by number of workers is named `baseline`. */
const LOAD_CURVE_FIGURE = 'baseline';

/** Whether a value is the denominator of its figure's ratios: the value without a fault or, in the load curve, the value for one worker. */
const isBaseline = ({ fault, figure, workers }: { fault: string; figure: string; workers: number }) =>
  fault === NO_FAULT && (figure !== LOAD_CURVE_FIGURE || workers === 1);

/** Reads the values published in 2022, in the order of the file. `figure` is our name for the figure of 2022 that has the value. */
export function published() {
  const rows = readTable(packagePath('data/published-2022.csv'), []);
  const values = rows.map(({ fields: row }) => {
    const { measure, unit, seconds } = METRICS[row['metric'] as keyof typeof METRICS];
    return {
      figure: row['figure']!.replace(/-level$/, '-levels'),
      label: row['label']!.replace(/^1 workers$/, '1 worker'),
      target_role: row['target_role']!,
      fault: row['fault']!,
      severity: row['severity'] ? Number(row['severity']) : null,
      workers: Number(row['workers']),
      measure,
      unit,
      value: Number(row['value']) / seconds,
    };
  });
  const bases = values.filter(isBaseline);
  return values.map((one) => {
    const base = bases.find(({ figure, measure }) => figure === one.figure && measure === one.measure)!;
    return { ...one, ratio: one.value / base.value };
  });
}

export async function comparePublished(data: Queryable): Promise<Comparison[]> {
  const all = await mainConfigurations(data);
  if (all.every((one) => isClientWorkload(one.workload) && !repeats2022(one)))
    throw new MissingData(
      'no run like those of 2022: add the scenario 2022/baseline or reproduce/load to the campaign',
    );
  const usualWorkers = usualWorkerCount(all);
  const measured = await absoluteEstimates(data);
  // in the load curve, a ratio is comparable with the published one only if its baseline has one worker
  const comparableRatios = (await ratioEstimates(data)).filter(
    ({ fault, baseline }) => fault !== NO_FAULT || baseline!.workers === 1,
  );
  const setting = await mainSetting(data);
  const limits = (await faultEffects(data)).filter(
    (one) =>
      one.belowLimit > 0 &&
      one.kind === 'read' &&
      isComparable(one, setting) &&
      !all.some((other) => other.scenario !== one.scenario && hasSameFault(other, one)),
  );
  return published().map((one) => {
    const workers = one.figure === LOAD_CURVE_FIGURE ? one.workers : usualWorkers;
    const match = all.find(
      (other) => matchesPublished(other, one) && (one.fault !== NO_FAULT || other.workers === workers),
    );
    const name = ESTIMATE_NAMES[one.measure];
    // the estimates of a configuration share its array `trials`, so that array identifies the configuration
    const findEstimate = (list: readonly Estimates[]) =>
      list.find(({ trials, kind }) => trials === match?.trials && kind === 'read')?.estimates[name] ?? null;
    const limit = limits.find((other) => matchesPublished(other, one));
    if (limit) {
      const [ours, ratio] = [limit.measured[name] ?? null, limit.estimates[name] ?? null];
      return { ...one, ours, oursRatio: ratio, steadyRatio: ratio, isBelowLimit: true };
    }
    const ratio = match && isBaseline(one) ? ratioToItself(match) : findEstimate(comparableRatios);
    return { ...one, ours: findEstimate(measured), oursRatio: ratio, steadyRatio: ratio };
  });
}

const hasSameFault = (a: Configuration, b: Configuration) =>
  a.fault === b.fault && a.target_role === b.target_role && a.severity === b.severity;

export function comparePublishedOrNone(data: Queryable): Promise<Comparison[]> {
  return orEmpty(comparePublished(data));
}

/** Whether a published value is for the same fault on the same role, at any severity. */
export function matchesFaultAndRole(configuration: Configuration, one: PublishedValue): boolean {
  return configuration.fault === one.fault && configuration.target_role === one.target_role;
}

/** Whether a published value is for the same fault, role and severity. If a fault has no severities, fault and role are enough. */
export function matchesPublished(configuration: Configuration, one: PublishedValue): boolean {
  const hasSeverity = faultDescription(one.fault)?.unit != null;
  return matchesFaultAndRole(configuration, one) && (!hasSeverity || configuration.severity === one.severity);
}

export function publishedCurve(): { workers: number; reads_per_s: number; read_mean_ms: number }[] {
  const all = published().filter(({ figure }) => figure === LOAD_CURVE_FIGURE);
  return [...groupBy(all, ({ workers }) => workers)].map(([workers, same]) => {
    const value = (measure: PublishedValue['measure']) => same.find((one) => one.measure === measure)!.value;
    return { workers, reads_per_s: value('reads_per_s'), read_mean_ms: value('read_mean_ms') };
  });
}
