// What a figure shows of the outages of one configuration.

import {
  endsWithLift,
  type Impact,
  isUnrecovered,
  type RunImpact,
  wasDownBefore,
} from '../results/derived/impacts.js';
import { faultDescription } from '../vocabulary/faults.js';
import { isMostlyUnrecovered, NOT_HEALTHY, STILL_DOWN } from './cells.js';
import { lostInTrialsText, totalWrites } from './impact.js';
import { depthOf, runsWithOutage } from './outage.js';
import { bareText, costReading, meanOutage, outageMeasureOf, sumReading } from './readings.js';

export const UNTIL_LIFTED = 'until lifted';

export interface OutageSummary {
  /** `node` for any other target, and in a system without a leader. */
  role: 'leader' | 'follower' | 'node';
  /** The mean of the trials that recovered. If most did not, the shortest of their lower bounds. Null if no trial has a time. */
  seconds: number | null;
  isBound: boolean;
  /** The same as `5.3` or `≥ 37`, or empty. */
  text: string;
  /** The oldest datasets have only the longest time without a response. */
  isLongestGap: boolean;
  /** Whether only some requests were affected. */
  isPartial: boolean;
  trials: number;
  recoveredS: number[];
  unrecoveredS: number[];
  lostWrites: number;
  /** Such as `509 lost`, `3 lost in 1 of 10` or `111 unreadable`. Empty if there is no such write. */
  lostText: string;
  /** Whether there were acknowledged writes, and all were read back. */
  areWritesVerified: boolean;
  /** What changes how the number reads, such as `until lifted`. */
  warnings: string[];
}

export function summarizeOutage(impact: Impact, otherWarnings: readonly (string | false)[]): OutageSummary {
  const { runs } = impact;
  const measure = outageMeasureOf(runs);
  const readingsOf = (some: readonly RunImpact[]) => some.flatMap((run) => costReading(run, measure) ?? []);
  const unrecovered = runs.filter(isUnrecovered);
  const bounds = readingsOf(unrecovered).sort((a, b) => a.value - b.value);
  const isBound = isMostlyUnrecovered(impact);
  const reading = isBound ? bounds[0] : meanOutage(impact);
  const depth = depthOf(isBound ? unrecovered : runsWithOutage(runs));
  const { lost, verified, acknowledged, losingRuns } = totalWrites(runs);
  return {
    role: roleHit(impact),
    seconds: reading?.value ?? null,
    isBound,
    text: reading ? bareText(reading) : '',
    isLongestGap: measure === 'longest_gap_s',
    isPartial: depth.share !== undefined || depth.of !== 'requests',
    trials: runs.length,
    recoveredS: readingsOf(runs.filter((run) => !isUnrecovered(run))).map(({ value }) => value),
    unrecoveredS: bounds.map(({ value }) => value),
    lostWrites: lost,
    lostText:
      losingRuns === runs.length
        ? `${bareText(sumReading(runs, 'lost_writes'))} lost`
        : lostInTrialsText(runs),
    areWritesVerified: acknowledged > 0 && verified === acknowledged,
    warnings: [...warningsOf(impact), ...otherWarnings].flatMap((warning) => warning || []),
  };
}

export function roleHit({
  fault,
  target_role,
  leaderless,
}: Pick<Impact, 'fault' | 'target_role' | 'leaderless'>): OutageSummary['role'] {
  if (leaderless || faultDescription(fault)?.hitsAll) return 'node';
  return target_role === 'leader' || target_role === 'follower' ? target_role : 'node';
}

function warningsOf(impact: Impact): (string | false)[] {
  const { runs } = impact;
  const unrecovered = runs.filter(isUnrecovered).length;
  const downBefore = runs.filter(wasDownBefore).length;
  // the marks of several such trials hide each other, and a lower bound would seem to be of all trials
  const needsCount = unrecovered > 1 || isMostlyUnrecovered(impact);
  return [
    endsWithLift(impact) && UNTIL_LIFTED,
    needsCount && unrecovered < runs.length && `${unrecovered} ${STILL_DOWN}`,
    downBefore > 0 && `${downBefore} ${NOT_HEALTHY}`,
  ];
}
