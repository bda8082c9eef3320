import type { Ratio } from '../results/core/interval.js';
import type { Configuration, TrialMeasure } from '../results/derived/configurations.js';
import { type BlockValue, ratioOfMeans } from '../results/performance/ratio.js';

/**
 * Compares a measure with the baseline, over whole runs. The last argument is ignored.
 * @deprecated use the table `performance_summary`, as the figures do. It compares only the seconds in which the fault was active
 */
export function ratioToBaseline(
  one: Configuration,
  base: Configuration,
  measure: TrialMeasure,
  _all?: readonly Configuration[],
): Ratio {
  const ratio = ratioOfMeans(blockValues(one, measure), blockValues(base, measure));
  const { value, low, high, trials } = ratio;
  return { value, low, high, trials, method: 'mean' };
}

function blockValues({ trials }: Configuration, measure: TrialMeasure): BlockValue[] {
  return trials.flatMap(({ in_block: block, [measure]: value }) => (value === null ? [] : { block, value }));
}
