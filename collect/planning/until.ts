import { UserError } from '../../src/common/errors.js';
import { say } from '../../src/common/say.js';
import type { PlannedRun } from '../model/planned-run.js';
import { isLeaderLoss } from './plan-faults.js';

/** Decides when --until ends a campaign. The names of the fields are stored in campaign.json. */
export interface Until {
  /** The precision to reach, as the maximum half width of the confidence intervals. 0.1 means ± 10 % of the baseline. */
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
  const halfWidth = Number(percent) / 100;
  return halfWidth > 0 && halfWidth < 1 ? halfWidth : undefined;
}

/** @throws UserError if `maxBlocks` is so small that the campaign has no chance to end early */
export function createUntil(halfWidth: number, trials: number, maxBlocks: number): Until {
  const minBlocks = Math.max(MIN_BLOCKS, trials);
  if (maxBlocks > minBlocks) return { reach: halfWidth, first: minBlocks, most: maxBlocks };
  throw new UserError(
    `--max-trials: expected more than ${minBlocks}, because --until always makes that many trials, received ${maxBlocks}`,
  );
}

/** @throws UserError unless the campaign has runs with a fault, and runs without */
export function requireComparison(runs: readonly Pick<PlannedRun, 'faults' | 'calibrates'>[]): void {
  const measuredRuns = runs.filter(({ calibrates }) => !calibrates);
  const withFault = measuredRuns.filter(({ faults }) => faults.length > 0).length;
  if (withFault === 0 || withFault === measuredRuns.length) {
    const missing = withFault > 0 ? 'one without a fault, such as baseline' : 'one with a fault';
    throw new UserError(`--until: expected scenarios with a fault, and scenarios without: add ${missing}`);
  }
  if (measuredRuns.every(({ faults }) => faults.length === 0 || faults.some(isLeaderLoss)))
    say(
      'Note: --until cannot end this campaign early. It ignores faults that take the leader away, and the campaign has no other faults',
    );
}

/**
 * Returns the confidence level to use in each check, so that the final intervals miss the true value at most 5 % of the time. A level of
 * 95 % would not be enough, because each check is another chance to stop on an interval that is narrow but wrong. The allowed error of
 * 5 % is therefore divided among all possible checks (Bonferroni correction).
 */
export function confidenceLevelOf({ first: minBlocks, most: maxBlocks }: Until): number {
  return 1 - 0.05 / (maxBlocks - minBlocks + 1);
}

/** Whether a campaign can end after this many blocks. `halfWidths` has null for each interval that cannot be computed yet. */
export function canEndCampaign(until: Until, blocks: number, halfWidths: readonly (number | null)[]) {
  const { reach: maxHalfWidth, first: minBlocks, most: maxBlocks } = until;
  if (blocks >= maxBlocks) return true;
  if (blocks < minBlocks || halfWidths.length === 0) return false;
  return halfWidths.every((halfWidth) => halfWidth !== null && halfWidth <= maxHalfWidth);
}
