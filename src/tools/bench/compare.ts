import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { groupBy } from '../../common/group.js';
import { packagePath } from '../../common/paths.js';
import { createRandom, shuffled } from '../../common/random.js';
import { textTable } from '../../common/table.js';
import { withDataset } from '../../open/dataset.js';
import { configurationKey } from '../../results/derived/configurations.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { type ComparedRun, comparedRuns } from '../../workflows/compare/compared-runs.js';
import { judge } from '../../workflows/compare/judge.js';
import type { Point } from '../../workflows/compare/measures.js';
import { type Experiment, percentFailing, readCampaign, slowedDown } from './compare-splits.js';
import { reportMetric } from './measure-commands.js';

const COMPARISONS = 200;
const MARGIN = 0.1;
const SLOWDOWN = 0.1;
/** The limits on false alarms and misses, in % of the comparisons. */
const [MAX_FALSE_ALARMS, MAX_MISSES] = [5, 20];
/** A true rate of 5% can measure as this in 200 splits. */
const MAX_FAILING_SPLITS = 7;

type Change = Pick<Experiment, 'change' | 'factor'>;
const EQUAL: Change = { change: 'all rows', factor: 1 };
const SMALL_SLOWDOWNS: readonly Change[] = [
  { change: 'all rows', factor: 1.2 },
  { change: 'one row', factor: 2 },
];
const SLOWDOWNS: readonly Change[] = [...SMALL_SLOWDOWNS, { change: 'one row', factor: 3 }];
const BESIDE_OUTAGE: Change = { change: 'one outage row', factor: 10 };
const OF_OUTAGE_CAMPAIGNS: readonly Change[] = [
  { change: 'one row', factor: 3 },
  { change: 'one outage', factor: 3 },
  BESIDE_OUTAGE,
];
const CAMPAIGNS = [
  { dataset: 'shipped/study', isPaired: false, changes: SLOWDOWNS },
  { dataset: 'shipped/databases', isPaired: false, changes: OF_OUTAGE_CAMPAIGNS },
  { dataset: 'leader-lost', isPaired: false, changes: OF_OUTAGE_CAMPAIGNS },
  { dataset: 'reference', isPaired: false, changes: [BESIDE_OUTAGE] },
  { dataset: 'shipped/study', isPaired: true, changes: SMALL_SLOWDOWNS },
  { dataset: 'shipped/example', isPaired: true, changes: SMALL_SLOWDOWNS },
  { dataset: 'slow-follower', isPaired: true, changes: SMALL_SLOWDOWNS },
];

/** This dataset is used because it has the most blocks per configuration of all datasets that were made with the client. */
const DATASET = 'data/slow-follower';
/** A configuration needs this many pairs of runs to be used. Otherwise the simulation would draw the same pairs too often. */
const MIN_PAIRS = 10;

export async function run(): Promise<void> {
  await splitCampaigns(Number(process.env['BENCH_SEED'] ?? 1));
  await simulateReleases();
}

async function splitCampaigns(seed: number): Promise<void> {
  console.log(`How often the gate fails, in ${COMPARISONS} random splits (BENCH_SEED=${seed})`);
  for (const { dataset, isPaired, changes } of CAMPAIGNS) {
    const runs = await readCampaign(`data/${dataset}`);
    for (const trials of isPaired ? [5] : [3, 5]) {
      const label = `${dataset}, ${trials} ${isPaired ? 'paired blocks' : 'trials'}`;
      const percent = (change: Change) =>
        percentFailing(runs, { ...change, trials, isPaired }, COMPARISONS, seed);
      reportMetric(`${label}, equal`, percent(EQUAL), '%', MAX_FAILING_SPLITS);
      for (const change of changes)
        reportMetric(`${label}, ${change.change} ${change.factor}×`, percent(change), '%');
    }
  }
}

/**
 * Measures how often `compare` is wrong. In a false alarm, `compare` finds a difference between a release and itself. In a miss, `compare`
 * does not find that requests take 10 % longer. The two releases, A and B, are simulated by runs of the same configuration from
 * neighbouring blocks. (In a real comparison, A and B run next to each other in one block.)
 */
async function simulateReleases(): Promise<void> {
  const campaign = parse(readFileSync(packagePath('collect/compare.yml'), 'utf8'));
  // in a campaign file, the setting `trials` is the number of blocks
  const { trials: plannedBlocks, scenarios } = campaign as { trials: number; scenarios: string[] };
  const baseline = scenarios.map((one) => loadScenario(one)).find(({ faults }) => faults.length === 0)!;
  const measured = await withDataset(packagePath(DATASET), comparedRuns);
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
}

/** The measures of two runs. Each run has measures for its reads and for its writes. */
type RunPair = readonly [readonly ComparedRun[], readonly ComparedRun[]];

/** Returns pairs of runs with the same configuration that were made one after the other in the same session (`session_id`). */
function consecutivePairs(configurationRuns: readonly ComparedRun[]): RunPair[] {
  const trials = new Map(
    configurationRuns
      .flatMap(({ configuration }) => configuration.trials)
      .map((trial) => [trial.run_id, trial]),
  );
  const runs = [...groupBy(configurationRuns, ({ run_id }) => run_id)]
    .map(([id, run]) => ({ ...trials.get(id)!, run }))
    .sort((a, b) => a.trial - b.trial);
  const pairs = runs.slice(1).map((next, i) => [runs[i]!, next] as const);
  return pairs.filter(([a, b]) => a.session_id === b.session_id).map(([a, b]) => [a.run, b.run]);
}

/** Simulates comparisons, and returns the percentage that have a matching verdict. `change` is applied to the measures of release B. */
export function percentWithVerdict(
  pattern: RegExp,
  configurations: readonly { pairs: readonly RunPair[]; perBlock: number }[],
  blocks: number,
  change: (one: ComparedRun) => ComparedRun,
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
