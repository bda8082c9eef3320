import { availableParallelism } from 'node:os';
import { allowedCpus } from '../observe/process.js';

/** Returns the first two CPUs that this process may use, or undefined if it has no more. */
export function contendedCores(
  count = availableParallelism(),
  allowed = [...allowedCpus(process.pid)][0] ?? '0-1',
): string | undefined {
  if (count <= 2) return undefined;
  const [, first, separator, next] = /^(\d+)([-,])(\d+)/.exec(allowed) ?? [];
  return separator === '-' ? `${first}-${Number(first) + 1}` : `${first},${next}`;
}
