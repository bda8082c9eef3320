import { packagePath } from '../../common/paths.js';
import { readTable } from '../../common/read-table.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import type { Configuration } from './configurations.js';

export type PublishedValue = ReturnType<typeof published>[number];

/** Our measure for each metric in `data/published-2022.csv`. A count over several seconds is divided by `seconds`. */
const METRICS = {
  get_latency_mean: { measure: 'read_mean_ms', unit: 'ms', seconds: 1 },
  get_operations_60s: { measure: 'reads_per_s', unit: 'reads/s', seconds: 60 },
} as const;

export const FAULT_WORKERS_2022 = 9;

/** The figure of 2022 that shows throughput by number of workers is named `baseline`. */
export const LOAD_CURVE_FIGURE = 'baseline';

/** Whether a value is the denominator of its figure's ratios: the value without a fault or, in the load curve, the value for one worker. */
export const isBaseline = ({ fault, figure, workers }: { fault: string; figure: string; workers: number }) =>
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

/** Whether a published value is for the same fault on the same role, at any severity. */
export function matchesFaultAndRole(configuration: Configuration, one: PublishedValue): boolean {
  return configuration.fault === one.fault && configuration.target_role === one.target_role;
}

/** Whether a published value is for the same fault, role and severity. If a fault has no severities, fault and role are enough. */
export function matchesPublished(configuration: Configuration, one: PublishedValue): boolean {
  const hasSeverity = faultDescription(one.fault)?.unit != null;
  return matchesFaultAndRole(configuration, one) && (!hasSeverity || configuration.severity === one.severity);
}

type CurvePoint = Record<'workers' | PublishedValue['measure'], number>;

/** The published load curve, counted from their raw files without the phase that fills the store. It begins at two workers. */
export function recomputedCurve(): CurvePoint[] {
  return readTable(packagePath('data/recomputed-2022.csv'), []).map(({ fields }) => ({
    workers: Number(fields['workers']),
    reads_per_s: Number(fields['reads_per_s']),
    read_mean_ms: Number(fields['read_mean_ms']),
  }));
}
