import { textTable } from '../common/table.js';
import { orEmpty, type Queryable } from '../results/core/query.js';
import { impacts } from '../results/derived/impacts.js';
import { hasOnlyTotals } from '../results/performance/only-totals.js';
import { meanDisruptionWords } from './disruption-words.js';
import { lostWritesWords } from './impact-words.js';
import { faultLabels } from './labels.js';
import { headingOf, NOT_MEASURED } from './measures.js';

export const TOTALS_NOTE = `The dataset has only totals, so outages and lost writes are ${NOT_MEASURED}.`;

/** Returns a table for the terminal, with both answers for each configuration. Empty if the dataset has no usable run. */
export async function answersOfConfigurations(data: Queryable): Promise<string> {
  if (await hasOnlyTotals(data)) return `${TOTALS_NOTE}\n`;
  const all = await orEmpty(impacts(data));
  if (all.length === 0) return '';
  const labelOf = faultLabels(all, true);
  const rows = all.map((one) => ({
    configuration: labelOf(one),
    trials: one.trials.length,
    [headingOf('disruption_s')]: meanDisruptionWords(one, { withRange: true }) ?? NOT_MEASURED,
    [headingOf('lost_writes')]: lostWritesWords(one.runs) ?? NOT_MEASURED,
  }));
  return textTable(Object.keys(rows[0]!) as 'trials'[], rows);
}
