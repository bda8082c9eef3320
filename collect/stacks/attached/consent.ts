import { UserError } from '../../../src/common/errors.js';
import type { StackFile } from '../../model/stack.js';

export const clustersOf = (stacks: readonly StackFile[]): string[] => [
  ...new Set(stacks.flatMap(({ description }) => description.cluster?.name ?? [])),
];

/** A cluster that its owner runs is only touched if its name was typed. @throws UserError unless `hit` has just the clusters of the stacks */
export function requireConsent(stacks: readonly StackFile[], hit: readonly string[] = []): void {
  const clusters = clustersOf(stacks);
  const stranger = hit.find((name) => !clusters.includes(name));
  if (clusters.length === 0 && stranger !== undefined)
    throw new UserError('--hit is for a stack with the field cluster, and there is none: leave it out');
  if (stranger !== undefined)
    throw new UserError(
      `--hit: expected ${clusters.join(',')}, as the field cluster has it, received ${stranger}. Nothing was called`,
    );
  if (clusters.some((name) => !hit.includes(name)))
    throw new UserError(
      `nothing was called. To let the faults hit, run failover with --hit ${clusters.join(',')}`,
    );
}
