import { sumOf } from '../../../results/core/interval.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import type { Kind } from '../../../results/derived/find-service-levels.js';
import { KINDS } from '../../../results/derived/find-service-levels.js';

/** With fewer writes for each read, a load is nearly all reads. */
const MIN_WRITES_PER_READ = 0.02;

type Runs = Pick<Configuration, 'trials'> & { baseline?: Pick<Configuration, 'trials'> | null };

/** Whether a load is nearly all reads. The baseline tells, if there is one, because a fault may be the reason why few writes succeed. */
export function isNearlyAllReads(one: Runs): boolean {
  const { trials } = one.baseline ?? one;
  const total = (rate: 'reads_per_s' | 'writes_per_s') => sumOf(trials.map((trial) => trial[rate]));
  return total('writes_per_s') < MIN_WRITES_PER_READ * total('reads_per_s');
}

/** Drops the writes of loads that are nearly all reads. Their throughput would look like a capacity, but only repeats the mix. */
export function withoutRareWrites<T extends Runs & { kind: Kind }>(all: readonly T[]): T[] {
  return all.filter((one) => one.kind !== 'write' || !isNearlyAllReads(one));
}

export const kindsIn = (all: readonly { kind: Kind }[]): Kind[] =>
  KINDS.filter((kind) => all.some((item) => item.kind === kind));
