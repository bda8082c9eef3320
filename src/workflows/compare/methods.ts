import type { Configuration } from '../../results/derived/configurations.js';
import type { CommonCondition } from './sides.js';

/** What may differ between runs that are compared. Releases up to 0.8.0 recorded neither setting. */
const METHODS: readonly ((configuration: Configuration) => string)[] = [
  ({ client_settings }) =>
    `${JSON.parse(client_settings ?? '{}').padding ?? 'constant'} padding in its writes`,
  ({ node_settings }) =>
    JSON.parse(node_settings ?? '{}').flush_ms === undefined
      ? 'flushes to the real disk'
      : 'a fixed flush time',
];

/** Returns a line for each way in which the sides were measured differently. */
export function methodWarnings(conditions: readonly CommonCondition[]): string {
  const pairs = conditions.flatMap(({ points }) => {
    const [a, b] = ['A', 'B'].map((side) => points.find((point) => point.side === side)?.configuration);
    return a?.source === 'measured' && b?.source === 'measured' ? [[a, b] as const] : [];
  });
  const warnings = METHODS.flatMap((methodOf) => {
    const [a, b] = pairs.find((pair) => methodOf(pair[0]) !== methodOf(pair[1])) ?? [];
    return a && b
      ? `warning: A has ${methodOf(a)}, and B has ${methodOf(b)}. That alone can make them differ: measure both alike\n`
      : [];
  });
  return warnings.join('');
}
