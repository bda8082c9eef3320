import { counted } from '../../../common/counted.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import { bySystem } from '../../../results/derived/systems.js';
import type { Choices } from '../choices.js';
import { systemLabel } from './names.js';

/** Empty if there are several systems, which the picture then names itself. */
export function onlySystem(all: readonly Configuration[], choices: Choices): string {
  const [system, other] = bySystem(all);
  return system && !other ? systemLabel(system[0], all, choices) : '';
}

/** Returns `1 trial` or `3 to 10 trials`. */
export function trialCount(all: readonly Configuration[]): string {
  const counts = all.map(({ trials }) => trials.length);
  const [fewest, most] = [Math.min(...counts), Math.max(...counts)];
  return fewest === most ? counted(most, 'trial') : `${fewest} to ${most} trials`;
}
