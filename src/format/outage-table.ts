import { orEmpty, type Queryable } from '../results/core/query.js';
import {
  type Impact,
  impacts,
  isUnrecovered,
  outageS,
  statedOutageByRun,
} from '../results/derived/impacts.js';
import { hasOnlyTotals } from '../results/performance/only-totals.js';
import { seriesByRun } from '../results/runs/series-summary.js';
import { formatLostWrites } from './impact.js';
import { faultAndRoleLabel, faultLabels } from './labels.js';
import { headingOf, NOT_MEASURED } from './measures.js';
import { formatMeanOutage } from './outage.js';
import { costReading, meanOutage, outageMeasureOf, valueText } from './readings.js';
import { SERIES_NOTE } from './series.js';

const TOTALS_NOTE = `The dataset has only totals, so outages and lost writes are ${NOT_MEASURED}.`;

export const STATED_NOTE = `Outages and failover times that were imported as numbers are as stated. Recovery and lost writes of those runs are ${NOT_MEASURED}.`;

/** Says what is not measured for lack of single requests. */
export async function unmeasuredNotes(data: Queryable): Promise<string[]> {
  if ((await seriesByRun(data)).size > 0) return [SERIES_NOTE];
  if ((await statedOutageByRun(data)).size > 0) return [STATED_NOTE];
  return (await hasOnlyTotals(data)) ? [TOTALS_NOTE] : [];
}

/** The outage and the lost writes of each configuration. It has no rows if the dataset has only totals. */
export async function outageTable(data: Queryable, isShown: (impact: Impact) => boolean = () => true) {
  const all = (await orEmpty(impacts(data))).filter(isShown);
  const labelOf = faultLabels(all, faultAndRoleLabel);
  const rows = all.map((one) => ({
    configuration: labelOf(one),
    trials: one.trials.length,
    [headingOf('disruption_s')]: formatMeanOutage(one, { withRange: true }) ?? NOT_MEASURED,
    [headingOf('lost_writes')]: formatLostWrites(one.runs) ?? NOT_MEASURED,
  }));
  return {
    name: 'outages',
    caption: 'Outages: mean and range of the trials that recovered.',
    rows,
    notes: all.flatMap((impact) => longestOutageNote(impact, labelOf(impact)) ?? []),
  };
}

/** A trial that is this many times as long as the mean, and a second longer, is worth a look of its own. */
const STANDS_OUT = 1.5;

function longestOutageNote(impact: Impact, label: string): string | undefined {
  const [run] = impact.runs.filter((trial) => !isUnrecovered(trial)).sort((a, b) => outageS(b) - outageS(a));
  const longest = costReading(run, outageMeasureOf(impact.runs));
  const mean = meanOutage(impact);
  if (!run || !longest || !mean) return undefined;
  if (longest.value < Math.max(STANDS_OUT * mean.value, mean.value + 1)) return undefined;
  return `${label}: the longest outage, ${valueText(longest)}, is in the run ${run.run_id}.`;
}
