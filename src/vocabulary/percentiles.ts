/**
 * The percentiles of latency. The columns of `performance`, the readers of imports, the option `statistic` and
 * `plot` are derived from this list.
 */
export const PERCENTILES = ['p50', 'p90', 'p95', 'p99', 'p99.9'] as const;

export type Percentile = (typeof PERCENTILES)[number];

/** A name as it stands in a column, such as `p999` for `p99.9`. */
export type Stem<Name extends string = Percentile> = Name extends `${infer Whole}.${infer Decimals}`
  ? `${Whole}${Decimals}`
  : Name;

export type PercentileColumn = `${Stem}_ms`;

export function stemOf<Name extends string>(name: Name): Stem<Name> {
  return name.replace('.', '') as Stem<Name>;
}

/** Returns the column of a statistic of latency, such as `mean_ms` or `p999_ms`. */
export function latencyColumn<Name extends string>(name: Name): `${Stem<Name>}_ms` {
  return `${stemOf(name)}_ms`;
}

export const PERCENTILE_COLUMNS: PercentileColumn[] = PERCENTILES.map(latencyColumn);

export interface PercentileFacts {
  readonly name: Percentile;
  /** 99.9 for p99.9. */
  readonly percent: number;
  /** 0.999 for p99.9. */
  readonly fraction: number;
  /** The percentage of requests that are slower: 0.1 for p99.9. */
  readonly tailPercent: number;
}

function factsOf(name: Percentile): PercentileFacts {
  const percent = Number(name.slice(1));
  // in floating point, 99.9 / 100 is not 0.999
  const exact = (value: number) => Number(value.toPrecision(10));
  return { name, percent, fraction: exact(percent / 100), tailPercent: exact(100 - percent) };
}

/** Builds an object with a value for each percentile, under the name of its column. */
export function eachPercentile<T>(
  compute: (facts: PercentileFacts, column: PercentileColumn) => T,
): Record<PercentileColumn, T> {
  const entries = PERCENTILES.map((name) => [
    latencyColumn(name),
    compute(factsOf(name), latencyColumn(name)),
  ]);
  return Object.fromEntries(entries);
}

export const PERCENTILE_FACTS = eachPercentile((facts) => facts);
export const NO_PERCENTILES = eachPercentile(() => null);

/** As on axes and in captions. */
export const PERCENTILE_LABELS = eachPercentile(({ name }) => `${name === 'p50' ? 'median' : name} latency`);

export function isPercentile(column: string): column is PercentileColumn {
  return Object.hasOwn(PERCENTILE_FACTS, column);
}

/** The latencies that every table and CSV file has. Other percentiles appear where they are asked for. */
export const USUAL_LATENCIES = ['mean_ms', 'p50_ms', 'p99_ms'] as const;

type FurtherColumn = Exclude<PercentileColumn, (typeof USUAL_LATENCIES)[number]>;

export function isFurtherPercentile(column: string): column is FurtherColumn {
  return isPercentile(column) && !USUAL_LATENCIES.some((usual) => usual === column);
}

/** They come last in their tables. */
export const FURTHER_COLUMNS = PERCENTILE_COLUMNS.filter(isFurtherPercentile);

/** For the data dictionary. */
export function describePercentile(column: PercentileColumn): string {
  const { percent } = PERCENTILE_FACTS[column];
  return percent === 50 ? 'Median latency' : `${percent}th percentile of latency`;
}
