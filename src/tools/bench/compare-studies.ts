import { packagePath } from '../../common/paths.js';
import { createRandom, shuffled } from '../../common/random.js';
import { withDataset } from '../../open/dataset.js';
import { runMetrics } from '../../results/performance/run-measures.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import { judge } from '../../workflows/compare/judge.js';
import type { Point } from '../../workflows/compare/measures.js';
import { commonConditions } from '../../workflows/compare/sides.js';

/**
 * Compares pairs of studies, each made of `trials` different random blocks of the shipped study. Returns how often `--fail-if-worse` fails,
 * and how often it passes once B has half the throughput in a random read configuration, both in percent.
 */
export async function simulateStudies(
  pairs: number,
  trials = 5,
): Promise<{ falseAlarms: number; misses: number }> {
  const all = await withDataset(packagePath(STUDY), runMetrics);
  const runs = all.filter(({ configuration }) => configuration.trials.length >= 2 * trials);
  const points = commonConditions({ name: 'A', runs }, { name: 'B', runs }).flatMap(
    (condition) => condition.points,
  );
  const blocks = [...new Set(runs.map(({ block }) => block))];
  const reads = [...new Set(runs.map(({ configuration }) => configuration))].filter(
    ({ kind }) => kind === 'read',
  );
  const isWorse = (sample: readonly Point[]) => judge(sample, 0.1).some(({ verdict }) => verdict === 'worse');
  const random = createRandom(1);
  let [falseAlarms, misses] = [0, 0];
  for (let i = 0; i < pairs; i++) {
    const order = shuffled(blocks, random);
    const drawn = { A: order.slice(0, trials), B: order.slice(-trials) };
    const equal = points.filter(({ side, block }) => drawn[side].includes(block));
    const [slow] = shuffled(reads, random);
    const halved = equal.map((point) =>
      point.side === 'B' && point.configuration === slow
        ? { ...point, served: (point.served ?? 0) / 2 }
        : point,
    );
    if (isWorse(equal)) falseAlarms++;
    if (!isWorse(halved)) misses++;
  }
  return { falseAlarms: (100 * falseAlarms) / pairs, misses: (100 * misses) / pairs };
}
