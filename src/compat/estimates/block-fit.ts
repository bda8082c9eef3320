import { groupBy } from '../../common/group.js';
import { meanOf, moments, type Ratio, sumOf } from '../../results/core/interval.js';
import { dot, leastSquares, sparseDot } from './least-squares.js';

export interface Observation {
  readonly configuration: string;
  readonly block: string;
  readonly value: number;
  /** The share of the CPU that other programs used. Null if unknown, as when CPU hogs cannot be told apart from other programs. */
  readonly otherCpu: number | null;
}

/** The estimated change from one configuration to the next. For three or more configurations in order, `value` is the fitted slope. */
export interface Difference extends Pick<Ratio, 'method'> {
  value: number;
  /** Standard error by HC2 (MacKinnon and White 1985), which remains valid if some configurations scatter more than others. */
  standardError: number;
  /** Degrees of freedom by Welch (1947). The method `within blocks` uses Bell and McCaffrey's number (2002) if it is smaller. */
  df: number;
}

/**
 * Returns the difference of the logarithms of two means, without regard to blocks. The standard error is NaN if either list has only one
 * value or contains 0, because the scatter of the logarithms is then unknown.
 */
export function unpairedDifference(numerator: readonly number[], denominator: readonly number[]): Difference {
  const variances = [numerator, denominator].flatMap((values) => {
    const { mean, variance } = moments(values);
    return values.map(() => (values.includes(0) ? Number.NaN : variance / (values.length * mean) ** 2));
  });
  return {
    value: Math.log(meanOf(numerator) / meanOf(denominator)),
    standardError: Math.sqrt(sumOf(variances)),
    df: welchFreedom(variances, [...numerator.map(() => 'A'), ...denominator.map(() => 'B')]),
    method: 'unpaired means',
  };
}

/**
 * Returns the weights that give the least-squares slope of values at these positions: the slope is the weighted sum of the values. For
 * example, the positions 0 and 1 have the weights -1 and 1.
 */
export function slopeWeights(positions: readonly number[]): number[] {
  const mean = meanOf(positions);
  const sumOfSquares = sumOf(positions.map((position) => (position - mean) ** 2));
  return positions.map((position) => (position - mean) / sumOfSquares);
}

/**
 * Fits this model by least squares:
 *
 *     value = configuration + block + slope × (share of the CPU that other programs used) + scatter
 *
 * Returns a function that estimates how much the value grows from one configuration in a list to the next. That function returns undefined
 * if the runs are too few to determine the difference and its standard error.
 */
export function fitDifferences(runs: readonly Observation[]) {
  const { rows, width, columnOf } = designMatrix(runs);
  const values = runs.map(({ value }) => value);
  const { coefficients, residuals, inverse, hat } = leastSquares(rows, width, values);
  const names = runs.map(({ configuration }) => configuration);
  return (configurations: readonly string[]): Difference | undefined => {
    if (configurations.some((name) => !columnOf.has(name))) return undefined;
    // a configuration that is listed twice gets the later of its positions
    const positions = new Map(configurations.map((name, i) => [name, i]));
    const slope = slopeWeights([...positions.values()]);
    const contrast = new Float64Array(width);
    for (const [i, name] of [...positions.keys()].entries()) contrast[columnOf.get(name)!] = slope[i]!;
    const direction = Float64Array.from(inverse, (row) => dot(contrast, row));
    const weights = rows.map((row) => sparseDot(row, direction));
    // the runs determine the difference only if the weighted sum of their rows reproduces the contrast
    const weightedRows = new Float64Array(width);
    rows.forEach(({ columns, values }, i) => {
      for (const [k, column] of columns.entries()) weightedRows[column]! += weights[i]! * values[k]!;
    });
    if (!weightedRows.every((value, j) => Math.abs(value - contrast[j]!) < 1e-6)) return undefined;
    // A run that is alone in its block has no weight and no residual, because it only tells how fast the block was. The standard error is
    // unknown if a run that has weight is always fitted exactly (leverage 1), because its residual then says nothing about the scatter.
    const hasWeight = weights.map((weight) => Math.abs(weight) > 1e-9);
    const hasExactFit = hasWeight.some((one, i) => one && 1 - hat[i]![i]! < 1e-9);
    const blocks = new Set(runs.flatMap((run) => (positions.has(run.configuration) ? run.block : [])));
    // There are two cases without a standard error. If the compared runs are in several blocks, return undefined, so that the caller
    // compares plain means. If they are in one block, plain means would be no better, so return the difference with a standard error of NaN.
    if (hasExactFit && blocks.size > 1) return undefined;
    const scales = weights.map((weight, i) => (hasWeight[i] ? weight ** 2 / (1 - hat[i]![i]!) : 0));
    const variances = scales.map((scale, i) => scale * residuals[i]! ** 2);
    const value = dot(contrast, coefficients);
    return {
      // a rounding error must not decide the order of equal configurations
      value: Math.abs(value) < 1e-12 ? 0 : value,
      standardError: hasExactFit ? Number.NaN : Math.sqrt(sumOf(variances)),
      df: Math.min(bellMcCaffreyFreedom(scales, hat), welchFreedom(variances, names)),
      method: 'within blocks',
    };
  };
}

/**
 * The effect of other programs is fitted only with enough runs, because the fit would otherwise follow the scatter. Two counts must each
 * reach this minimum: the runs in which other programs used the CPU, and `runs - (blocks + configurations)`.
 */
const MIN_RUNS_FOR_OTHER_CPU = 8;

/**
 * The design matrix. It has a row for each run, and a column for each block and each configuration. If enough runs show the effect of other
 * programs, one more column has their share of the CPU. Blocks come first, because there are many, with few runs each. Most of the matrix
 * then stays 0 while it is solved.
 *
 * The share of other programs is the CPU time of the whole machine minus that of the nodes. The kernel's ticks undercount the machine's
 * time, so the share can be negative on a quiet machine. A negative share is an error of measurement, and counts as 0.
 */
function designMatrix(runs: readonly Observation[]) {
  const blocks = [...new Set(runs.map(({ block }) => block))];
  const configurations = [...new Set(runs.map(({ configuration }) => configuration))];
  const columnOf = new Map(configurations.map((name, i) => [name, blocks.length + i]));
  const otherCpuColumn = blocks.length + configurations.length;
  const cpuShares = runs.map(({ otherCpu }) => (otherCpu === null ? null : Math.max(0, otherCpu)));
  const knownShares = cpuShares.filter((share) => share !== null);
  const mean = meanOf(knownShares);
  const disturbedRuns = knownShares.filter((share) => share > 0).length;
  const fitsOtherCpu =
    Math.min(runs.length - otherCpuColumn, disturbedRuns) >= MIN_RUNS_FOR_OTHER_CPU &&
    new Set(knownShares).size > 1;
  const rows = runs.map(({ configuration, block }, i) => {
    const indicators = [blocks.indexOf(block), columnOf.get(configuration)!];
    if (!fitsOtherCpu) return { columns: indicators, values: [1, 1] };
    return { columns: [...indicators, otherCpuColumn], values: [1, 1, (cpuShares[i] ?? mean) - mean] };
  });
  return { rows, width: otherCpuColumn + Number(fitsOtherCpu), columnOf };
}

/**
 * Degrees of freedom by Bell and McCaffrey, which assume that all configurations scatter alike. A scaled chi-square distribution with this
 * number has the same mean and the same variance as the estimator of the variance.
 */
function bellMcCaffreyFreedom(scales: readonly number[], hat: readonly Float64Array[]): number {
  const weightedRuns = [...scales.keys()].filter((i) => scales[i] !== 0);
  let [trace, sumOfSquares] = [0, 0];
  for (const [k, i] of weightedRuns.entries()) {
    const row = hat[i]!;
    const diagonal = scales[i]! * (1 - row[i]!);
    trace += diagonal;
    sumOfSquares += diagonal ** 2;
    // the matrix is symmetric, so each pair is counted once and doubled
    for (let l = 0; l < k; l++) {
      const j = weightedRuns[l]!;
      sumOfSquares += 2 * scales[i]! * scales[j]! * row[j]! ** 2;
    }
  }
  return trace ** 2 / sumOfSquares;
}

/**
 * Degrees of freedom by Welch. If one configuration scatters more than the others, only its own runs tell how much. Then the number by
 * Bell and McCaffrey is too large.
 */
function welchFreedom(variances: readonly number[], names: readonly string[]): number {
  const groups = [...groupBy(variances.keys(), (i) => names[i]!).values()];
  const sums = groups.map((runs) => sumOf(runs.map((i) => variances[i]!)));
  const sumOfSquares = sumOf(sums.map((sum, i) => sum ** 2 / Math.max(groups[i]!.length - 1, 1)));
  return sumOfSquares === 0 ? Number.POSITIVE_INFINITY : sumOf(sums) ** 2 / sumOfSquares;
}
