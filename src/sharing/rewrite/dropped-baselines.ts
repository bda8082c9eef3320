import type { Row } from '../../dataset/schema.js';
import { withDataset } from '../../open/dataset.js';
import { type ConfigurationSummary, measuredSummaries } from '../../results/performance/summaries.js';
import { allRuns } from '../../results/runs/run.js';
import { chooseRuns, type SubsetOptions } from './subset.js';

/** Returns a warning if the subset would have a fault without the baseline that it has in `source`, and otherwise an empty text. */
export async function droppedBaselinesWarning(source: string, options: SubsetOptions): Promise<string> {
  if (!options.run && !options.scenario && !options.matching) return '';
  const neededRuns = await withDataset(source, async (data) => {
    const runs = await allRuns(data);
    const keptIds = new Set(chooseRuns(runs, options).map(({ run_id }) => run_id));
    const neededIds = new Set(
      (await measuredSummaries(data)).flatMap((mean) => droppedBaselineIds(mean, keptIds)),
    );
    return runs.filter(({ run_id }) => neededIds.has(run_id));
  });
  if (neededRuns.length === 0) return '';
  return [
    'warning: the subset has faults without their baseline, which their ratios need.',
    'To keep it, repeat the command with --force, and add',
    ...additions(neededRuns, options),
    '',
  ].join('\n');
}

/** Prefers the baseline's runs in the blocks that were kept, because ratios are paired by block. */
function droppedBaselineIds(
  { rows, baseline }: ConfigurationSummary,
  keptIds: ReadonlySet<string>,
): string[] {
  const isKept = ({ run_id }: { run_id: string }) => keptIds.has(run_id);
  const keptBlocks = new Set(rows.filter(isKept).map(({ block_id }) => block_id));
  if (!baseline || keptBlocks.size === 0 || baseline.rows.some(isKept)) return [];
  const paired = baseline.rows.filter(({ block_id }) => keptBlocks.has(block_id));
  return (paired.length > 0 ? paired : baseline.rows).map(({ run_id }) => run_id);
}

function additions(runs: readonly Row<'runs'>[], options: SubsetOptions): string[] {
  const needed = { scenario: runs.map(({ scenario }) => scenario), run: runs.map(({ run_id }) => run_id) };
  const { matching } = options;
  const isUnmatched = runs.some(({ run_id }) => matching && !matching.includes(run_id));
  const toLists = (['scenario', 'run'] as const).flatMap((option) => {
    const given = options[option];
    const missing = new Set(needed[option].filter((name) => given && !given.includes(name)));
    return missing.size > 0 ? `  to --${option}: ${[...missing].join(',')}` : [];
  });
  return isUnmatched ? [...toLists, "  to --where: or fault = 'none'"] : toLists;
}
