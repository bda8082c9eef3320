import { naturalOrder } from '../../common/natural-order.js';
import type { SystemRun } from '../../results/derived/system-runs.js';
import { LOSS_NAMES, LOSSES } from './losses.js';

/** Returns the label of each scenario that a system has runs of, in the order of its table. */
export function faultRowsOf(runs: readonly SystemRun[]): Map<string, string> {
  if (runs[0]?.runtime !== 'attached')
    return new Map(
      LOSS_NAMES.filter((loss) => runs.some(({ scenario }) => scenario === loss)).map((loss) => [
        loss,
        LOSSES[loss],
      ]),
    );
  const sorted = runs.toSorted((a, b) => naturalOrder(a.scenario, b.scenario));
  return new Map(sorted.map(({ scenario, fault }) => [scenario, fault]));
}
