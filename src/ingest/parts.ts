import { UserError } from '../common/errors.js';
import { groupBy } from '../common/group.js';
import type { Row } from '../dataset/schema.js';
import type { RunToIngest } from './run.js';

/** Returns a note for each campaign that was run in parts and lacks blocks. @throws UserError if its parts come from different plans */
export function checkParts(runs: readonly RunToIngest[]): { about: string; note: string }[] {
  const plannedRuns = runs.filter(({ row }) => row.plan !== null && !row.repeated);
  return [...groupBy(plannedRuns, ({ row }) => row.campaign)].flatMap(([campaign, campaignRuns]) => {
    requireOnePlan(campaign, campaignRuns);
    const rows = campaignRuns.map(({ row }) => row);
    const missing = missingBlocks(rows);
    const note = `of its ${rows[0]!.plan_blocks} blocks, these are missing or incomplete: ${missing.join(', ')}`;
    return missing.length > 0 ? [{ about: campaign, note }] : [];
  });
}

function requireOnePlan(campaign: string, runs: readonly RunToIngest[]): void {
  const first = runs[0]!;
  const other = runs.find(({ row }) => row.plan !== first.row.plan);
  if (!other) return;
  const describe = ({ folder, row }: RunToIngest) => `${folder} is from part ${row.part} of plan ${row.plan}`;
  throw new UserError(
    `campaign ${campaign}: ${describe(first)}, but ${describe(other)}: expected parts of one plan. Make all parts with the same scenarios, --trials, --duration, --seed and release. Or ingest each plan into its own dataset`,
  );
}

/** Describes the blocks that have no run, or fewer runs than the fullest block. */
function missingBlocks(rows: readonly Row<'runs'>[]): string[] {
  const byBlock = groupBy(rows, ({ block }) => block!);
  const fullSize = Math.max(...[...byBlock.values()].map(({ length }) => length));
  const blocks = Array.from({ length: rows[0]!.plan_blocks ?? 0 }, (_, i) => i + 1);
  return blocks.flatMap((block) => {
    const count = byBlock.get(block)?.length ?? 0;
    if (count === fullSize) return [];
    return count === 0 ? [`${block}`] : [`${block} (lacks ${fullSize - count} of ${fullSize} runs)`];
  });
}
