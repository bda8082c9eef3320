import { groupBy } from '../common/group.js';
import type { Row } from '../dataset/schema.js';

type Sample = Pick<Row<'samples'>, 'node' | 'time_ns' | 'cpu_ns'>;

/**
 * Keeps a sample of each node for every `everyS` seconds of a run. The last one before a restart or the end stays too: the counters
 * count from the start of a process, so no CPU time or traffic is lost.
 */
export function thinSamples<S extends Sample>(samples: readonly S[], everyS: number): S[] {
  return [...groupBy(samples, ({ node }) => node).values()].flatMap((ofNode) => {
    const stepOf = ({ time_ns }: S) => Math.floor(Number(time_ns - ofNode[0]!.time_ns) / 1e9 / everyS);
    const isRestart = (before: S, after: S) => (after.cpu_ns ?? 0n) < (before.cpu_ns ?? 0n);
    return ofNode.filter((sample, i) => {
      const [before, after] = [ofNode[i - 1], ofNode[i + 1]];
      if (!before || !after) return true;
      return stepOf(before) !== stepOf(sample) || isRestart(sample, after) || isRestart(before, sample);
    });
  });
}
