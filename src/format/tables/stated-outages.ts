import { naturalOrder, numericOrder } from '../../common/natural-order.js';
import { number } from '../../common/quantities.js';
import type { Queryable } from '../../results/core/query.js';
import { inSystemOrder } from '../../results/core/system-order.js';
import {
  hasManyTrials,
  STATED_MEASURES,
  type StatedMeasure,
  type StatedOutages,
  type StatedTime,
  statedOutages,
} from '../../results/performance/stated-outages.js';
import { NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { configurationLabel } from '../labels.js';
import { plusMinus } from '../mean.js';
import { headingWithUnit } from '../measures.js';
import { joinWithCommas } from '../phrases.js';
import type { CaptionedTable } from './formats.js';
import type { FindingsRow, FindingsTable } from './table.js';

const CAPTION =
  'Outages, as stated: mean ± 95% confidence interval, and the range. Failed runs are not averaged.';

export const statedOutagesTable: FindingsTable = {
  title: 'Outage and failover time',
  about: CAPTION,
  async rows(data) {
    const all = inOrder(await statedOutages(data));
    return all.map((configuration) => statedRow(configuration, hasManyTrials(all)));
  },
};

export async function statedOutagesSummary(data: Queryable): Promise<CaptionedTable> {
  return { name: 'stated-outages', caption: CAPTION, rows: await statedOutagesTable.rows(data), notes: [] };
}

function statedRow(configuration: StatedOutages, hasQuantiles: boolean): FindingsRow {
  const cells = STATED_MEASURES.map((name) => [headingWithUnit(name), statedCell(configuration, name)]);
  return {
    configuration: configurationLabel(configuration),
    n: configuration.trials.length,
    failed: configuration.failed.length || null,
    ...Object.fromEntries(cells),
    ...Object.fromEntries(
      hasQuantiles ? STATED_MEASURES.flatMap((name) => quantileCells(configuration, name)) : [],
    ),
  };
}

/** The headings and cells of the median and the 95th percentile. */
export function quantileCells({ times }: StatedOutages, measure: StatedMeasure): [string, string | null][] {
  const time = times[measure];
  return (['median', 'p95'] as const).map((name) => [
    `${name} ${headingWithUnit(measure)}`,
    time ? formatQuantile(time[name], number) : null,
  ]);
}

export function formatQuantile(timeS: number | null, format: (timeS: number) => string): string {
  return timeS === null ? 'not reached' : format(timeS);
}

/** Undefined if most trials did not recover: the mean of the others would look like a short outage. */
export function statedMean({ times }: StatedOutages, measure: StatedMeasure): StatedTime | undefined {
  const time = times[measure];
  return time && 2 * time.trials >= time.allTrials ? time : undefined;
}

/** Returns `1.50 ± 0.25 (1.4 to 1.6)`. */
export function statedCell(configuration: StatedOutages, measure: StatedMeasure): string | null {
  const time = statedMean(configuration, measure);
  if (!time) return inSomeTrials(configuration, measure) || null;
  const [min, max] = [time.values[0] ?? time.max, time.max];
  const range = min < max ? ` (${number(min)} to ${number(max)})` : '';
  return joinWithCommas(plusMinus(time) + range, inSomeTrials(configuration, measure));
}

/** Returns `in 4 of 5 trials` if the others do not state the measure. */
export function inSomeTrials(configuration: StatedOutages, measure: StatedMeasure): string | false {
  const { times, trials, unrecovered } = configuration;
  const count = times[measure]?.trials ?? 0;
  const hasAllOutages = times.disruption_s?.trials === trials.length;
  const isStated = count > 0 || (measure === 'disruption_s' ? !times.failover_s : hasAllOutages);
  if (unrecovered > 0 && isStated && count < trials.length) {
    const some = `${unrecovered} of ${trials.length} trials`;
    return statedMean(configuration, measure)
      ? `without ${some} that did not recover`
      : `${some} did not recover`;
  }
  return count > 0 && count < trials.length && `in ${count} of ${trials.length} trials`;
}

/** Sorts by system, fault and parameters. */
export function inOrder(all: readonly StatedOutages[]): StatedOutages[] {
  return all.toSorted(
    (a, b) =>
      inSystemOrder(a, b) ||
      naturalOrder(a.database ?? '', b.database ?? '') ||
      Number(b.fault === NO_FAULT) - Number(a.fault === NO_FAULT) ||
      naturalOrder(a.fault, b.fault) ||
      severityRank(a.fault, a.severity) - severityRank(b.fault, b.severity) ||
      numericOrder(a.setting, b.setting),
  );
}
