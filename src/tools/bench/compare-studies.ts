import { packagePath } from '../../common/paths.js';
import { createRandom, shuffled } from '../../common/random.js';
import { withDataset } from '../../open/dataset.js';
import { type MeasuredValues, runMetrics } from '../../results/performance/run-measures.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import { judge } from '../../workflows/compare/judge.js';
import type { Point } from '../../workflows/compare/measures.js';
import { commonConditions } from '../../workflows/compare/sides.js';

export interface Slowdown {
  /** How many times as long B's requests take. */
  factor: number;
  rows: 'one' | 'all';
}

/** Returns what a run would have measured if each request had taken longer. A closed loop then serves fewer requests. */
export function slowedDown<Run extends MeasuredValues>(run: Run, factor: number): Run {
  const lengthen = (wait: number | null) => wait && wait * factor;
  return {
    ...run,
    served: run.onTime ?? (run.served && run.served / factor),
    mean_ms: lengthen(run.mean_ms),
    median_ms: lengthen(run.median_ms),
    p99_ms: lengthen(run.p99_ms),
  };
}

/** Compares pairs of studies, each of `trials` different random blocks of the shipped study. Returns how often B is worse, in percent. */
export async function simulateStudies(pairs: number, trials: number, slowdown: Slowdown): Promise<number> {
  const all = await withDataset(packagePath(STUDY), runMetrics);
  const runs = all.filter(({ configuration }) => configuration.trials.length >= 2 * trials);
  const conditions = commonConditions({ name: 'A', runs }, { name: 'B', runs });
  const points = conditions.flatMap((condition) => condition.points);
  const blocks = [...new Set(runs.map(({ block }) => block))];
  const configurations = [...new Set(runs.map(({ configuration }) => configuration))];
  const isWorse = (sample: readonly Point[]) => judge(sample, 0.1).some(({ verdict }) => verdict === 'worse');
  const random = createRandom(1);
  let failures = 0;
  for (let i = 0; i < pairs; i++) {
    const order = shuffled(blocks, random);
    const drawn = { A: order.slice(0, trials), B: order.slice(-trials) };
    const slow = slowdown.rows === 'all' ? configurations : shuffled(configurations, random).slice(0, 1);
    const sample = points
      .filter(({ side, block }) => drawn[side].includes(block))
      .map((run) =>
        run.side === 'B' && slow.includes(run.configuration) ? slowedDown(run, slowdown.factor) : run,
      );
    if (isWorse(sample)) failures++;
  }
  return (100 * failures) / pairs;
}
