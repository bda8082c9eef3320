import { uncapitalize } from '../../common/capitalize.js';
import { faultVariantWords, typedName } from '../../vocabulary/fault-labels.js';

const labelOf = (fault: string, node_address = 'stays') =>
  uncapitalize(faultVariantWords({ fault, node_address }));

/** The five ways to lose the leader, by the names of their scenarios in `lost-leader/`, with their labels. */
export const LOSSES = {
  killed: labelOf('crash'),
  'host-gone': labelOf('crash', 'goes'),
  'cut-off': labelOf('network-cut'),
  frozen: labelOf('pause'),
  'cut-off-from-peers': labelOf('network-cut-peers'),
} as const;

export type Loss = keyof typeof LOSSES;

export const LOSS_NAMES = Object.keys(LOSSES) as Loss[];

/** The names for `--faults`. */
export const LOSS_OPTIONS = LOSS_NAMES.map((loss) => typedName(LOSSES[loss]));

/** Finds a loss by its label, or by the name of its scenario, which release 0.3.0 asked for. */
export function lossNamed(name: string): Loss | undefined {
  return LOSS_NAMES.find((loss, i) => name === loss || typedName(name) === LOSS_OPTIONS[i]);
}
