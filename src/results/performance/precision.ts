import { type Metric, USUAL_METRICS } from './table.js';

type Estimate = { value: number; high: number | null } | null;

interface Summary {
  readonly rows: readonly unknown[];
  readonly means: Record<Metric, Estimate>;
  readonly ratios: Record<Metric, Estimate>;
  readonly baselineMeans: Record<Metric, number | null>;
}

const MAX_FEW_TRIALS = 4;
/** A margin of error, as a fraction of the value or of its baseline, whichever is larger. */
const WIDE_MARGIN = 0.3;

/** Returns the summaries with few trials, if any of them has a confidence interval so wide that it would cross a figure. */
export function impreciseSummaries<T extends Summary>(summaries: readonly T[]): T[] {
  const short = summaries.filter(({ rows }) => rows.length > 1 && rows.length <= MAX_FEW_TRIALS);
  return short.some(hasWideInterval) ? short : [];
}

function hasWideInterval({ means, ratios, baselineMeans }: Summary): boolean {
  const isWide = (estimate: Estimate, baseline: number | null) =>
    estimate?.high != null &&
    estimate.high - estimate.value > WIDE_MARGIN * Math.max(estimate.value, baseline ?? 0);
  return USUAL_METRICS.some(
    (metric) => isWide(means[metric], baselineMeans[metric]) || isWide(ratios[metric], 1),
  );
}
