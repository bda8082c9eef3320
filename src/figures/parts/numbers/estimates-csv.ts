// The CSV files of figures that have the columns of the table `estimates`, so that readers can trace every number.

import { spreadsheetCsv } from '../../../common/csv.js';
import { isMostlyUnrecovered } from '../../../format/cells.js';
import { configurationLabel, faultLabels } from '../../../format/labels.js';
import { joinWithCommas } from '../../../format/phrases.js';
import {
  ESTIMATES,
  type EstimateRow,
  type ImpactMeasure,
  LAST_UNTIL_BACK,
} from '../../../results/derived/estimates.js';
import type { Impact } from '../../../results/derived/impacts.js';
import type { Measured } from '../../../results/performance/measured.js';
import { originLabel, type Placed } from '../../../results/performance/names.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { CONTEXT_COLUMNS, type RowContext, rowContext } from './row-context.js';
import { type MeasureName, summaryRows } from './summary-rows.js';

export type NamedEstimate = EstimateRow & RowContext & { name: string };

const COLUMNS = [...ESTIMATES.columns.map(({ name }) => name), 'name', ...CONTEXT_COLUMNS];
export const OUTAGE_MEASURES = ['disruption_s', 'downtime_s', 'longest_gap_s', 'lost_writes'] as const;
const NO_MEAN = { value: null, low: null, high: null, max: null };

export function estimatesCsv(rows: readonly NamedEstimate[]): Record<string, string> {
  return rows.length > 0 ? { csv: spreadsheetCsv(COLUMNS, rows) } : {};
}

/** The numbers of a figure: ratios, means and those of the baselines. */
export function meansCsv(
  means: readonly ConfigurationSummary[],
  names: readonly MeasureName[],
  outages: readonly Impact[] = [],
): Record<string, string> {
  const summaries = [...new Set(means.flatMap((summary) => [summary, summary.baseline ?? summary]))];
  const rows = summaries.flatMap((summary) => meanRows(summary, names));
  return estimatesCsv([...rows, ...outageRows(outages, OUTAGE_MEASURES)]);
}

function meanRows(summary: ConfigurationSummary, measures: readonly MeasureName[]): NamedEstimate[] {
  const name = withOrigin(configurationLabel(summary), summary);
  const context = rowContext(summary.trials, summary.rows);
  const rows = measures.flatMap((measure) =>
    summaryRows(summary, measure === 'served' && summary.arrivals === 'open' ? 'answered' : measure),
  );
  return rows.map((row) => ({ ...row, name, ...context }));
}

/** Like the picture, it has no mean time if most trials did not recover. */
export function outageRows(
  outages: readonly (Impact & Placed & { measured?: Measured[] })[],
  measures: readonly ImpactMeasure[],
): NamedEstimate[] {
  const labelOf = faultLabels(outages);
  return outages.flatMap((outage) => {
    const name = withOrigin(labelOf(outage), outage);
    const context = rowContext(outage.trials, outage.measured ?? []);
    const lacksMean = ({ measure, lower_bound }: EstimateRow): boolean =>
      !lower_bound && LAST_UNTIL_BACK.includes(measure) && isMostlyUnrecovered(outage);
    const rows = outage.rows.filter(({ measure }) => measures.includes(measure as ImpactMeasure));
    return rows.map((row) => ({ ...row, ...(lacksMean(row) && NO_MEAN), name, ...context }));
  });
}

function withOrigin(label: string, place: Placed): string {
  const origin = originLabel(place) ?? '';
  return joinWithCommas(label, !label.includes(origin) && origin);
}
