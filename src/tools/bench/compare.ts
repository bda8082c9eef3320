import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { groupBy } from '../../common/group.js';
import { packagePath } from '../../common/paths.js';
import { createRandom, shuffled } from '../../common/random.js';
import { textTable } from '../../common/table.js';
import { withDataset } from '../../open/dataset.js';
import { configurationKey } from '../../results/derived/configurations.js';
import { type MeasuredValues, runMetrics } from '../../results/performance/run-measures.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { judge } from '../../workflows/compare/judge.js';
import type { Point } from '../../workflows/compare/measures.js';
import { type Slowdown, simulateStudies, slowedDown } from './compare-studies.js';
import { reportMetric } from './measure-commands.js';

const COMPARISONS = 1000;
const MARGIN = 0.1;
const SLOWDOWN = 0.1;
/** The limits on false alarms and misses, in % of the comparisons. */
const [MAX_FALSE_ALARMS, MAX_MISSES] = [5, 20];
const STUDY_SLOWDOWNS: readonly Slowdown[] = [
  { rows: 'all', factor: 1 },
  { rows: 'one', factor: 2 },
  { rows: 'one', factor: 3 },
  { rows: 'all', factor: 1.25 },
];

/** This dataset is used because it has the most blocks per configuration of all datasets that were made with the client. */
const DATASET = 'data/slow-follower';
/** A configuration needs this many pairs of runs to be used. Otherwise the simulation would draw the same pairs too often. */
const MIN_PAIRS = 10;

/**
 * Measures how often `compare` is wrong. In a false alarm, `compare` finds a difference between a release and itself. In a miss, `compare`
 * does not find that requests take 10 % longer. The two releases, A and B, are simulated by runs of the same configuration from
 * neighbouring blocks. (In a real comparison, A and B run next to each other in one block.)
 */
export async function run(): Promise<void> {
  const campaign = parse(readFileSync(packagePath('collect/compare.yml'), 'utf8'));
  // in a campaign file, the setting `trials` is the number of blocks
  const { trials: plannedBlocks, scenarios } = campaign as { trials: number; scenarios: string[] };
  const baseline = scenarios.map((one) => loadScenario(one)).find(({ faults }) => faults.length === 0)!;
  const measured = await withDataset(packagePath(DATASET), runMetrics);
  const runs = measured.map((run) => ({ ...run, served: run.onTime ?? run.served }));
  const configurations = [
    ...groupBy(runs, ({ configuration }) => configurationKey(configuration)).values(),
  ].flatMap((configurationRuns) => {
    const pairs = consecutivePairs(configurationRuns);
    const perBlock = configurationRuns[0]!.configuration.fault === NO_FAULT ? baseline.per_block : 1;
    return pairs.length >= MIN_PAIRS ? [{ pairs, perBlock }] : [];
  });
  const rows = [3, 5, 7, plannedBlocks, 2 * plannedBlocks].map((blocks) => ({
    blocks,
    'false alarms, %': percentWithVerdict(/worse|better/, configurations, blocks, (one) => one),
    'missed, %':
      100 - percentWithVerdict(/worse/, configurations, blocks, (run) => slowedDown(run, 1 + SLOWDOWN)),
  }));
  console.log(textTable(['blocks', 'false alarms, %', 'missed, %'], rows, 1));
  const planned = rows.find(({ blocks }) => blocks === plannedBlocks)!;
  reportMetric('false alarms', planned['false alarms, %'], '%', MAX_FALSE_ALARMS);
  reportMetric('missed', planned['missed, %'], '%', MAX_MISSES);
  const studyRows = [];
  for (const slowdown of STUDY_SLOWDOWNS) {
    const row: Record<string, string | number> = { ...slowdown };
    for (const trials of [3, 5])
      row[`${trials} trials`] = await simulateStudies(COMPARISONS, trials, slowdown);
    studyRows.push(row);
  }
  console.log(
    `Studies called worse, in %\n${textTable(['rows', 'factor', '3 trials', '5 trials'], studyRows, 1)}`,
  );
  reportMetric('equal studies called worse', Number(studyRows[0]?.['3 trials']), '%', MAX_FALSE_ALARMS);
}

/** The measures of two runs. Each run has measures for its reads and for its writes. */
type RunPair = readonly [readonly MeasuredValues[], readonly MeasuredValues[]];

/** Returns pairs of runs with the same configuration that were made one after the other in the same session (`sitting`). */
function consecutivePairs(configurationRuns: readonly MeasuredValues[]): RunPair[] {
  const trials = new Map(
    configurationRuns
      .flatMap(({ configuration }) => configuration.trials)
      .map((trial) => [trial.run_id, trial]),
  );
  const runs = [...groupBy(configurationRuns, ({ run_id }) => run_id)]
    .map(([id, run]) => ({ ...trials.get(id)!, run }))
    .sort((a, b) => a.trial - b.trial);
  const pairs = runs.slice(1).map((next, i) => [runs[i]!, next] as const);
  return pairs.filter(([a, b]) => a.sitting === b.sitting).map(([a, b]) => [a.run, b.run]);
}

/** Simulates comparisons, and returns the percentage that have a matching verdict. `change` is applied to the measures of release B. */
export function percentWithVerdict(
  pattern: RegExp,
  configurations: readonly { pairs: readonly RunPair[]; perBlock: number }[],
  blocks: number,
  change: (one: MeasuredValues) => MeasuredValues,
): number {
  const random = createRandom(blocks);
  const pairCount = Math.min(...configurations.map(({ pairs }) => pairs.length));
  const asPoints = (pair: RunPair | undefined, condition: string, block: string): Point[] => {
    const [a = [], b = []] = shuffled(pair ?? [], random);
    return [
      ...a.map((one) => ({ ...one, side: 'A' as const, condition, block })),
      ...b.map((one) => ({ ...change(one), side: 'B' as const, condition, block })),
    ];
  };
  // as in a campaign, all runs of a block are from the same time, and so share the machine's drift
  const drawBlock = (block: string): Point[] => {
    const time = Math.floor(random() * pairCount);
    return configurations.flatMap(({ pairs, perBlock }, index) =>
      Array.from({ length: perBlock }, (_, i) =>
        asPoints(pairs[(time + i) % pairCount], `${index}`, block),
      ).flat(),
    );
  };
  const simulateCampaign = () => Array.from({ length: blocks }, (_, i) => drawBlock(`${i}`)).flat();
  const comparisons = Array.from({ length: COMPARISONS }, () => judge(simulateCampaign(), MARGIN));
  const matches = comparisons.filter((answers) => answers.some(({ verdict }) => pattern.test(verdict)));
  return (100 * matches.length) / COMPARISONS;
}
