import { uncapitalize } from '../../common/capitalize.js';
import { faultVariantWords, typedName } from '../../vocabulary/fault-labels.js';
import { LOST_LEADER } from '../../vocabulary/node-losses.js';

/** The labels of the five ways to lose the leader. */
export const LOSSES = Object.fromEntries(
  Object.entries(LOST_LEADER).map(([name, variant]) => [name, uncapitalize(faultVariantWords(variant))]),
) as Record<Loss, string>;

export type Loss = keyof typeof LOST_LEADER;

export const LOSS_NAMES = Object.keys(LOSSES) as Loss[];

/** The names for `--faults`. */
export const LOSS_OPTIONS = LOSS_NAMES.map((loss) => typedName(LOSSES[loss]));

/** Finds a loss by its label, or by the name of its scenario, which release 0.3.0 asked for. */
export function lossNamed(name: string): Loss | undefined {
  return LOSS_NAMES.find((loss, i) => name === loss || typedName(name) === LOSS_OPTIONS[i]);
}
