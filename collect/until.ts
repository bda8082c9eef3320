import { UserError } from '../src/common/errors.js';
import { say } from '../src/common/say.js';
import { isLeaderLoss } from './plan-faults.js';
import type { PlannedRun } from './planned.js';

/** Decides when --until ends a campaign. The file campaign.json has these fields. */
export interface Until {
  /** The campaign ends early once no confidence interval has a larger half width than this. 0.1 means ± 10 % of the baseline. */
  reach: number;
  /** The number of blocks before the intervals are checked for the first time. */
  first: number;
  /** The maximum number of blocks (--max-trials). */
  most: number;
}

/** The intervals are first checked after at least this many blocks, because fewer do not show how much runs vary. */
const MIN_BLOCKS = 3;

/** Reads `10%` as 0.1. Returns undefined unless the text is a percentage above 0% and below 100%. */
export function parseHalfWidth(text: string): number | undefined {
  const [, percent] = /^(\d+(?:\.\d+)?) *%$/.exec(text) ?? [];
  const reach = Number(percent) / 100;
  return reach > 0 && reach < 1 ? reach : undefined;
}

/** @throws UserError if the campaign could not end before its last block */
export function createUntil(reach: number, trials: number, most: number): Until {
  const first = Math.max(MIN_BLOCKS, trials);
  if (most > first) return { reach, first, most };
  throw new UserError(
    `--max-trials: expected more than ${first}, because --until always makes that many trials, received ${most}`,
  );
}

/** @throws UserError unless the campaign has runs with a fault, and runs without */
export function requireComparison(runs: readonly Pick<PlannedRun, 'faults' | 'calibrates'>[]): void {
  const measuredRuns = runs.filter(({ calibrates }) => !calibrates);
  const withFault = measuredRuns.filter(({ faults }) => faults.length > 0).length;
  if (withFault > 0 && withFault < measuredRuns.length) {
    if (measuredRuns.every(({ faults }) => faults.length === 0 || faults.some(isLeaderLoss)))
      say(
        'Note: all faults take the leader away, so --until has no throughput to compare, and cannot end the campaign early',
      );
    return;
  }
  const missing = withFault > 0 ? 'one without a fault, such as baseline' : 'one with a fault';
  throw new UserError(`--until: expected scenarios with a fault, and scenarios without: add ${missing}`);
}

/**
 * Returns the confidence level of each check, with a Bonferroni correction that divides the 5 % among all possible checks. Any check can
 * end the campaign with a narrow but wrong interval, so at 95 % per check, more than 5 % of the final intervals could be wrong.
 */
export function confidenceLevelOf({ first, most }: Until): number {
  return 1 - 0.05 / (most - first + 1);
}

/** Whether a campaign can end after this many blocks. `halfWidths` has null for each interval that cannot be computed yet. */
export function canEndCampaign(
  until: Until,
  blocks: number,
  halfWidths: readonly (number | null)[],
): boolean {
  if (blocks >= until.most) return true;
  if (blocks < until.first || halfWidths.length === 0) return false;
  return halfWidths.every((halfWidth) => halfWidth !== null && halfWidth <= until.reach);
}
