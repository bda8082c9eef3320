// What `timeline` reports of imported time series: in its headings, its captions, its CSV file and LaTeX.

import { spreadsheetCsv } from '../../../common/csv.js';
import { joinWithCommas, number } from '../../../format/phrases.js';
import {
  ENDED_EARLY,
  formatSeriesRate,
  formatTimeAtZero,
  gapText,
  seriesTime,
} from '../../../format/series.js';
import type { ExcludedTrials } from '../../../results/performance/excluded-trials.js';
import { asOneGap, hasSeveralGaps } from '../../../results/runs/series-summary.js';
import type { TimelineRow } from '../../../results/runs/timeline.js';
import { SERIES_RATES, type SeriesResult } from '../../../results/runs/timeline-series.js';
import type { SeriesSummaryRow } from '../../../results/series/summary-table.js';
import type { FigureNumbers } from '../numbers/numbers.js';
import { hasFailedRuns } from '../numbers/quoted-values.js';
import { CONTEXT_COLUMNS, type Measurements, rowContext } from '../numbers/row-context.js';
import { configurationKeys, SOME_TRIALS } from '../numbers/value-keys.js';
import { describeRange } from '../text/range.js';

export type SeriesRow = TimelineRow & { series: SeriesResult };
type NameOf = (row: TimelineRow) => string;

const RATE_NAMES = {
  throughput_per_s: { heading: 'Whole run', key: 'throughput' },
  before_per_s: { heading: 'Before', key: 'throughput-before' },
  during_per_s: { heading: 'During', key: 'throughput-during' },
  after_per_s: { heading: 'After', key: 'throughput-after' },
};
const CSV_COLUMNS = [
  'series',
  'run_id',
  'kind',
  'step_s',
  ...SERIES_RATES,
  'longest_gap_s',
  'gap_start_s',
  'is_lower_bound',
  'ends_at_zero',
  'missing_s',
];
const ABSENT = '–';

export const isSeries = (row: TimelineRow): row is SeriesRow => row.series !== undefined;

export const unitOf = (series?: SeriesResult): string | undefined =>
  series?.trials[0]?.throughput_unit ?? undefined;

export function throughputTitle(rows: readonly TimelineRow[]): string {
  const units = new Set(rows.map(({ series }) => unitOf(series) ?? 'requests/s'));
  return `Throughput (${[...units].join(' or ')})`;
}

/** Returns `1,000/s before, 850/s during, 6 s at zero`. */
export function seriesOutcome(series: SeriesResult): string {
  const { throughput_per_s, before_per_s, during_per_s } = series.means;
  const rate = (value: number | undefined, when: string) =>
    value === undefined ? '' : `${formatSeriesRate(value, unitOf(series))} ${when}`;
  const parts = [
    joinWithCommas(rate(before_per_s, 'before'), rate(during_per_s, 'during')) ||
      rate(throughput_per_s, 'on average'),
    atZeroWords(series),
    missingWords(series),
    endedEarlyWords(series),
  ];
  // a line only breaks at a comma
  return joinWithCommas(...parts).replace(/(?<!,) /g, '\u00a0');
}

function atZeroWords({ trials }: SeriesResult): string {
  const [first, second] = trials;
  if (!first || !trials.some(({ gaps }) => gaps)) return '';
  if (!trials.some(hasSeveralGaps)) return `${totalRange(trials)} s at zero`;
  return second ? `${totalRange(trials)} s at zero in all` : `at zero ${formatTimeAtZero(first)}`;
}

/** Says how precise the times are. An outage shorter than two intervals need not leave one at zero. */
export function precisionSentence(rows: readonly SeriesRow[]): string {
  const trials = rows.flatMap(({ series }) => series.trials);
  const step = `${stepRange(trials)} s`;
  const since = trials.some(({ fault_s }) => fault_s !== null) ? ' since the fault' : '';
  if (trials.every(({ failure, longest_gap_s }) => failure && !longest_gap_s))
    return 'Nothing is known of the time after the load tool ended.';
  if (!trials.some(({ longest_gap_s }) => longest_gap_s))
    return `No outage${since} shows in steps of ${step}.`;
  return `Time at zero is the sum of all outages${since}, in steps of ${step}.`;
}

export function seriesNumbers(
  rows: readonly SeriesRow[],
  nameOf: NameOf,
  excluded?: ExcludedTrials,
): FigureNumbers | undefined {
  if (rows.length === 0) return undefined;
  const rates = SERIES_RATES.filter((name) => rows.some(({ series }) => name in series.means));
  const hasSeveral = rows.some(({ series }) => series.trials.some(hasSeveralGaps));
  const cellsOf = (series: SeriesResult) => [
    String(series.trials.length),
    ...rates.map((name) => rateText(series.means[name]) || ABSENT),
    totalRange(series.trials) || ABSENT,
    ...(hasSeveral ? [countRange(series.trials) || ABSENT, gapRange(series.trials) || ABSENT] : []),
  ];
  const section = {
    title: throughputTitle(rows),
    headings: [
      'Trials',
      ...rates.map((name) => RATE_NAMES[name].heading),
      'At zero (s)',
      ...(hasSeveral ? ['Times', 'Longest (s)'] : []),
    ],
    rows: rows.map((row) => ({ label: nameOf(row), cells: cellsOf(row.series) })),
  };
  const keys = configurationKeys([...new Set(rows.map(({ configuration }) => configuration))]);
  const hasTrials = rows.some(({ series }) => series.trials.length > 1);
  return {
    table: {
      sections: [section],
      notes: [
        precisionSentence(rows),
        hasTrials ? 'Throughput is the mean of the trials, and time their range.' : '',
      ],
    },
    values: Object.fromEntries(
      rows.flatMap((row) => valuesOf(row, keys.get(row.configuration) ?? '', excluded)),
    ),
    runIds: [...new Set(rows.flatMap(({ series }) => series.trials.map(({ run_id }) => run_id)))],
  };
}

/** A line for each run and operation type. */
export function seriesCsv(
  rows: readonly SeriesRow[],
  nameOf: NameOf,
  measurements: Measurements,
): Record<string, string> {
  const lines = rows.flatMap((row) =>
    row.series.trials.map((summary) => {
      const trials = row.configuration.trials.filter(({ run_id }) => run_id === summary.run_id);
      const measured = measurements.get(summary.run_id)?.filter(({ kind }) => kind === summary.kind);
      return { ...summary, series: nameOf(row), ...rowContext(trials, measured ?? []) };
    }),
  );
  const unitColumns = rows.some(({ series }) => unitOf(series)) ? ['throughput_unit'] : [];
  const columns = [...CSV_COLUMNS, ...unitColumns, 'gaps', 'total_gap_s', ...CONTEXT_COLUMNS];
  return lines.length > 0 ? { csv: spreadsheetCsv(columns, lines) } : {};
}

function valuesOf(
  { configuration, series }: SeriesRow,
  configurationKey: string,
  excluded?: ExcludedTrials,
): [string, string][] {
  // the series of a failed run is drawn, and is in the means
  const omitted = excluded
    ?.excludedFrom(configuration)
    .filter(({ run }) => !series.trials.some(({ run_id }) => run_id === run.run_id));
  const suffix = hasFailedRuns(omitted ?? []) ? SOME_TRIALS : '';
  const prefix = `${configurationKey}/${series.kind === 'request' ? '' : `${series.kind}-`}`;
  const values: [string, string][] = [
    ...SERIES_RATES.map((name): [string, string] => [
      prefix + RATE_NAMES[name].key + suffix,
      rateText(series.means[name]),
    ]),
    [`${prefix}time-at-zero${suffix}`, gapRange(series.trials)],
    [`${prefix}total-time-at-zero${suffix}`, totalRange(series.trials)],
    [`${configurationKey}/step`, stepRange(series.trials)],
    [`${configurationKey}/trials`, String(series.trials.length)],
  ];
  return values.filter(([, text]) => text !== '');
}

export const totalRange = (trials: readonly SeriesSummaryRow[]): string => gapRange(trials.map(asOneGap));

function countRange(trials: readonly SeriesSummaryRow[]): string {
  const counts = trials.flatMap(({ gaps }) => gaps ?? []);
  return counts.length > 0 ? describeRange(counts) : '';
}

/** Returns `6`, or `2 to ≥ 8` for trials. Empty if it is not known. */
function gapRange(trials: readonly SeriesSummaryRow[]): string {
  const known = trials.filter(({ longest_gap_s }) => longest_gap_s !== null);
  known.sort((a, b) => (a.longest_gap_s ?? 0) - (b.longest_gap_s ?? 0));
  const [shortest, longest] = [known[0], known.at(-1)];
  // if any trial may have been longer, so may the longest
  const isBound = trials.some((trial) => trial.is_lower_bound || trial.longest_gap_s === null);
  if (!shortest || !longest || (isBound && longest.longest_gap_s === 0)) return '';
  const high = gapText({ ...longest, is_lower_bound: isBound });
  const low =
    shortest.longest_gap_s === longest.longest_gap_s ? high : gapText({ ...shortest, is_lower_bound: false });
  return [...new Set([low, high])].join(' to ').replaceAll(' s', '');
}

function stepRange(trials: readonly SeriesSummaryRow[]): string {
  return describeRange(trials.map(({ step_s }) => step_s));
}

export function endedEarlyWords({ trials }: Pick<SeriesResult, 'trials'>): string {
  const { length } = trials.filter(({ failure }) => failure);
  if (length === 0) return '';
  return trials.length > 1 ? `${ENDED_EARLY} in ${length} of ${trials.length}` : ENDED_EARLY;
}

function missingWords({ trials }: SeriesResult): string {
  const [worst] = trials.toSorted((a, b) => b.missing_s - a.missing_s);
  if (!worst?.missing_s) return '';
  return `${trials.length > 1 ? 'up to ' : ''}${seriesTime(worst.missing_s, worst)} without data`;
}

const rateText = (value: number | undefined): string => (value === undefined ? '' : number(value));
