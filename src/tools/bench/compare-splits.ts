// Splits a committed campaign into two sides, and judges them as `compare --fail-if-worse` does.

import { groupBy } from '../../common/group.js';
import { packagePath } from '../../common/paths.js';
import { createRandom, shuffled } from '../../common/random.js';
import { withDataset } from '../../open/dataset.js';
import { LATENCY_MEASURES } from '../../results/performance/latency-measures.js';
import { hasOutage } from '../../results/performance/notes.js';
import { judgeSides } from '../../workflows/compare/compare.js';
import { type ComparedRun, comparedRuns } from '../../workflows/compare/compared-runs.js';
import { ofDataset, type Side } from '../../workflows/compare/sides.js';

export type Run = ComparedRun & { trial: number };

export interface Experiment {
  trials: number;
  /** What gets worse in B: the requests of one random row or of all rows, or one random outage. */
  change: 'one row' | 'one outage row' | 'all rows' | 'one outage';
  /** How many times as long they take. */
  factor: number;
  /** If so, each trial of B is next in time to one of A, and both count as one block. */
  isPaired?: boolean;
}

/** The trial numbers in the order in which each side takes them. */
type Split = Record<'a' | 'b', readonly number[]>;

const MARGIN = 0.1;

export async function readCampaign(dataset: string): Promise<Run[]> {
  const runs = await withDataset(packagePath(dataset), comparedRuns);
  return runs.flatMap((run) => {
    const { trials, excluded } = run.configuration;
    const attempts = [...trials, ...excluded.map((attempt) => attempt.run)];
    const trial = attempts.find(({ run_id }) => run_id === run.run_id)?.trial;
    if (trial === undefined) throw new Error(`${dataset}: the run ${run.run_id} has no trial number`);
    return { ...run, trial };
  });
}

/** Returns what a run would have measured if each request had taken longer. An open loop keeps its throughput. */
export function slowedDown<Values extends ComparedRun>(run: Values, factor: number): Values {
  const latencies = LATENCY_MEASURES.flatMap((measure) =>
    run[measure] ? [[measure, run[measure] * factor]] : [],
  );
  return {
    ...run,
    ...Object.fromEntries(latencies),
    served: run.onTime ?? (run.served && run.served / factor),
  };
}

function withLongerOutage(run: Run, factor: number): Run {
  const lengthen = (wait: number | null) => wait && wait * factor;
  return {
    ...run,
    disruption_s: lengthen(run.disruption_s),
    downtime_s: lengthen(run.downtime_s),
    first_write_s: lengthen(run.first_write_s),
    back_s: lengthen(run.back_s),
  };
}

function drawSplit(runs: readonly Run[], { trials, isPaired }: Experiment, random: () => number): Split {
  const numbers = [...new Set(runs.map(({ trial }) => trial))].sort((a, b) => a - b);
  if (numbers.length < 2 * trials)
    throw new Error(`${numbers.length} trials are too few for two sides of ${trials}`);
  if (!isPaired) {
    const order = shuffled(numbers, random);
    return { a: order, b: order.toReversed() };
  }
  const neighbours = Array.from({ length: Math.floor(numbers.length / 2) }, (_, i) =>
    shuffled(numbers.slice(2 * i, 2 * i + 2), random),
  );
  const drawn = shuffled(neighbours, random).slice(0, trials);
  return { a: drawn.flatMap((pair) => pair.slice(0, 1)), b: drawn.flatMap((pair) => pair.slice(1)) };
}

/** Configurations differ in their number of trials. Each gives both sides equally many. */
function sideOf(
  side: keyof Split,
  runs: readonly Run[],
  split: Split,
  { trials, isPaired }: Experiment,
): Side {
  const order = split[side];
  const own = [...groupBy(runs, ({ configuration }) => configuration).values()].flatMap((ofRow) => {
    const has = (number: number | undefined) => ofRow.some(({ trial }) => trial === number);
    const numbers = order.filter(has);
    const taken = isPaired
      ? order.filter((_, block) => has(split.a[block]) && has(split.b[block]))
      : numbers.slice(0, Math.min(trials, Math.floor(numbers.length / 2)));
    return ofRow.filter(({ trial }) => taken.includes(trial));
  });
  if (!isPaired) return ofDataset(side, own);
  return { name: side, runs: own.map((run) => ({ ...run, block: `${order.indexOf(run.trial)}` })) };
}

/** "One row" keeps its leader, and "one outage row" loses it. A longer outage lasted over a second in each trial, and ended. */
function changeAtRandom(
  runs: readonly Run[],
  { change, factor, trials }: Experiment,
  random: () => number,
): Run[] {
  if (factor === 1) return [...runs];
  if (change === 'all rows') return runs.map((run) => slowedDown(run, factor));
  const isOutage = change === 'one outage';
  const losesLeader = change === 'one outage row';
  const suits = ({ configuration, disruption_s, censored }: Run) =>
    isOutage
      ? (disruption_s ?? 0) > 1 && !censored.includes('disruption_s')
      : hasOutage(configuration) === losesLeader;
  const rows = [...groupBy(runs, ({ configuration }) => configuration).values()];
  const candidates = rows.filter((ofRow) => ofRow.length >= 2 * trials && ofRow.every(suits));
  const [chosen = []] = shuffled(candidates, random);
  const worsen = isOutage ? withLongerOutage : slowedDown;
  return runs.map((run) => (chosen.includes(run) ? worsen(run, factor) : run));
}

/** The percentage of random splits in which the gate fails. If B was changed, only the verdict "worse" counts. */
export function percentFailing(
  runs: readonly Run[],
  experiment: Experiment,
  splits: number,
  seed: number,
): number {
  const random = createRandom(seed);
  let failures = 0;
  for (let i = 0; i < splits; i++) {
    const split = drawSplit(runs, experiment, random);
    const runsOfB = changeAtRandom(runs, experiment, random);
    const sides = [sideOf('a', runs, split, experiment), sideOf('b', runsOfB, split, experiment)] as const;
    const { isWorse, isTested, untested } = judgeSides(sides, MARGIN);
    const isRefused = !isTested || untested.length > 0;
    if (isWorse || (experiment.factor === 1 && isRefused)) failures++;
  }
  return (100 * failures) / splits;
}
