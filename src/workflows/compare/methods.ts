import type { Configuration } from '../../results/derived/configurations.js';
import { dependsOnSharedDisk } from '../../results/performance/notes.js';
import { cpuBudgetOf } from '../../vocabulary/cpu-use.js';
import { flushMsOf } from '../../vocabulary/disks.js';
import { SHARED_DISK_CLAUSE } from '../../vocabulary/notes.js';
import type { CommonCondition } from './sides.js';

/** What may differ between runs that are compared. A stored run may record none of these settings. */
const METHODS: readonly ((configuration: Configuration) => string)[] = [
  ({ client_settings }) =>
    `${JSON.parse(client_settings ?? '{}').padding ?? 'constant'} padding in its writes`,
  (configuration) =>
    flushMsOf(configuration) === undefined ? 'flushes to the real disk' : 'a fixed flush time',
  (configuration) => {
    const budget = cpuBudgetOf(configuration);
    return budget === undefined ? 'no CPU budget' : `nodes.cpus: ${budget}`;
  },
];

/** Returns a line for each way in which runs that are compared were measured differently. */
export function methodWarnings(conditions: readonly CommonCondition[]): string {
  const warnings = METHODS.flatMap((methodOf) => {
    const methodsIn = ({ points }: CommonCondition, side?: string) => {
      const measured = points.filter(
        (point) =>
          point.configuration.source === 'measured' &&
          point.side === (side ?? point.side) &&
          !point.isBaseline,
      );
      return [...new Set(measured.map(({ configuration }) => methodOf(configuration)))];
    };
    const mixed = conditions.find((condition) => methodsIn(condition).length > 1);
    if (!mixed) return [];
    const [a, b] = ['A', 'B'].map((side) => methodsIn(mixed, side).join(' or '));
    return `warning: A has ${a}, and B has ${b}. That alone can make them differ: measure both alike\n`;
  });
  return warnings.join('') + sharedDiskWarning(conditions);
}

function sharedDiskWarning(conditions: readonly CommonCondition[]): string {
  const dependent = conditions
    .flatMap(({ points }) => points)
    .filter(({ configuration, kind }) => dependsOnSharedDisk(configuration, kind));
  const sides = [...new Set(dependent.map(({ side }) => side))].sort().join(' and ');
  return sides && `warning: in ${sides}, ${SHARED_DISK_CLAUSE}\n`;
}
