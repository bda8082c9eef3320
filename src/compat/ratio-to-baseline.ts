import type { Ratio } from '../results/core/interval.js';
import {
  type Configuration,
  configurationKey,
  type TrialMeasure,
} from '../results/derived/configurations.js';
import { usesCpu } from '../vocabulary/faults.js';
import { fitBlocks } from './estimates/block-model.js';

/**
 * Compares a measure with the baseline, over whole runs. The runs of `all` serve to correct for blocks in which the machine was slower.
 * @deprecated use the table `estimates`, as the figures do. That table compares only the seconds in which the fault was active
 */
export function ratioToBaseline(
  one: Configuration,
  base: Configuration,
  measure: TrialMeasure,
  all: readonly Configuration[] = [one, base],
): Ratio {
  const runs = all.flatMap((other) =>
    other.trials.flatMap((trial) => {
      const value = trial[measure];
      const otherCpu = usesCpu(other.fault) ? null : trial.other_cpu_fraction;
      if (value === null) return [];
      return { configuration: configurationKey(other), block: trial.in_block, value, otherCpu };
    }),
  );
  return fitBlocks(runs).ratio(configurationKey(one), configurationKey(base));
}
