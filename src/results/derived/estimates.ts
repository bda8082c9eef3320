import { spreadsheetCsv } from '../../common/csv.js';
import { groupBy } from '../../common/group.js';
import { literal } from '../../dataset/duck.js';
import {
  boolean,
  double,
  integer,
  legendOf,
  type RowOf,
  type TableDef,
  varchar,
} from '../../dataset/schema.js';
import { METHODS, type Ratio } from '../core/interval.js';
import { cached } from '../core/query.js';
import { type Configuration, confirmedConfigurations } from './configurations.js';
import { KINDS, type Kind, REQUEST_SHARES } from './find-service-levels.js';

/** The measures of throughput and latency. They cover the same seconds as in `performance`. */
export const SPEED_MEASURES = {
  served: 'successful requests per second; in an open loop, only those within 1 s of when they were due',
  answered: 'successful requests per second, however late',
  mean_ms: 'mean latency of successful requests',
  p99_ms: '99th percentile of the latency of all requests',
} as const;
export type SpeedMeasure = keyof typeof SPEED_MEASURES;

/** The columns of `impact` that are estimated over trials. They are of reads and writes together. */
export const IMPACT_MEASURES = [
  'disruption_s',
  'downtime_s',
  'longest_gap_s',
  'failover_s',
  'lost_writes',
] as const;
export type ImpactMeasure = (typeof IMPACT_MEASURES)[number];

/** These times are only lower bounds in a run that ended before service was back. Their means are of the trials that came back. */
export const LAST_UNTIL_BACK: readonly string[] = ['disruption_s', 'downtime_s', 'longest_gap_s'];

export type EstimatedMetric = SpeedMeasure | keyof typeof REQUEST_SHARES;

/** Outages and outcomes of requests, over the trials of each configuration. Its rows of speed come from `src/compat/estimates/`. */
export const ESTIMATES = {
  name: 'estimates',
  file: 'results/estimates.csv',
  row: 'an estimate over the trials of a configuration, for its reads, its writes or both',
  sortedBy: ['configuration', 'kind', 'measure'],
  columns: [
    varchar('configuration', 'The first run of the configuration, which stands for all of its trials', {
      references: 'runs.run_id',
    }),
    varchar('fault', 'As in runs'),
    double('severity?', 'As in runs'),
    varchar('role', 'As target_role in runs'),
    varchar('kind', 'As in requests; all for the measures of the table impact', { oneOf: [...KINDS, 'all'] }),
    varchar(
      'measure',
      `${legendOf(SPEED_MEASURES)}. Shares of all requests: ${legendOf(REQUEST_SHARES)}. As in the table impact, over the trials that have a value: ${IMPACT_MEASURES.join(', ')}. Of these, ${LAST_UNTIL_BACK.join(', ')} leave out the trials in which service did not recover`,
      {
        oneOf: [...Object.keys({ ...SPEED_MEASURES, ...REQUEST_SHARES }), ...IMPACT_MEASURES],
      },
    ),
    double('value?', 'The estimate; null for p99_ms if over 1 % of a trial’s requests did not succeed'),
    double('low?', 'Lower end of the 95% confidence interval; null if there are too few trials'),
    double('high?', 'Upper end of the 95% confidence interval'),
    integer('trials', 'Number of trials', { minimum: 1 }),
    varchar('baseline?', 'The configuration that a ratio is relative to; null if the value is not a ratio', {
      references: 'runs.run_id',
    }),
    double(
      'without?',
      'For a ratio: the value without the fault, which is the mean of the baseline in the same window. Otherwise null',
    ),
    varchar(
      'method?',
      'How the estimate was computed: mean, also for a ratio of means. The other values are from definitions before 8',
      { oneOf: METHODS },
    ),
    varchar(
      'claim?',
      'If the ratio tests a claim of 2022: the text of the claim, followed by what the ratio compares',
    ),
    double('chance?', 'P-value; the null hypothesis is that the ratio equals the limit that the claim sets'),
    integer('definition', 'Version of the rules that made the row', { minimum: 1 }),
    double('min?', 'For the measures of impact: the minimum over the trials'),
    double('max?', 'For the measures of impact: the maximum over the trials'),
    boolean(
      'lower_bound?',
      'For the measures of impact: whether service recovered in no trial. The time then covers all trials, and only reflects their length',
    ),
  ],
} as const satisfies TableDef;

export type EstimateRow = RowOf<typeof ESTIMATES>;

/** The version of the rules in `make-estimates.ts`. Raise it with every change that gives other numbers for the same runs. */
export const ESTIMATES_VERSION = 8;

/** The outcomes of the reads, or the writes, of a configuration. */
export interface Estimates extends Configuration {
  kind: Kind;
  estimates: Partial<Record<keyof typeof REQUEST_SHARES, Ratio | null>>;
  rows: EstimateRow[];
}

/** The fraction of the requests with each outcome, with and without faults. */
export const outcomeEstimates = cached(async (data): Promise<Estimates[]> => {
  const measures = Object.keys(REQUEST_SHARES).map(literal).join(', ');
  const rows = await data.query<EstimateRow & { kind: Kind }>(
    `FROM estimates WHERE measure IN (${measures}) ORDER BY kind, measure`,
  );
  const rowsByName = groupBy(rows, ({ configuration }) => configuration);
  return (await confirmedConfigurations(data)).flatMap((configuration) => {
    // the table names each configuration by its first run
    const own = rowsByName.get(configuration.trials[0]?.run_id ?? '') ?? [];
    return [...groupBy(own, ({ kind }) => kind)].map(([kind, ofKind]) => {
      const estimates = Object.fromEntries(ofKind.map((row) => [row.measure, estimateOfRow(row)]));
      return { ...configuration, kind, rows: ofKind, estimates };
    });
  });
});

function estimateOfRow({ value, low, high, trials, method }: EstimateRow): Ratio | null {
  return value === null ? null : { value, low, high, trials, method };
}

export function ratioToItself({ trials }: Configuration): Ratio {
  return { value: 1, low: null, high: null, trials: trials.length, method: null };
}

/** Returns the table rows behind these estimates as CSV. Figures offer this CSV, so that readers can trace every number. */
export function estimatesCsv(
  all: readonly Pick<Estimates, 'rows'>[],
  ...measures: (EstimatedMetric | ImpactMeasure)[]
): Record<string, string> {
  const rows = all.flatMap((one) =>
    one.rows.filter(({ measure }) => measures.includes(measure as EstimatedMetric)),
  );
  const names = ESTIMATES.columns.map(({ name }) => name);
  return rows.length > 0 ? { csv: spreadsheetCsv(names, rows) } : {};
}
