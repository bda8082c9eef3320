// The worst stretch of a run in which service went on, but was worse than before the fault.

import { BACK_FOR_S } from '../../vocabulary/recovery.js';
import { type Dip, dipsBelow, type FoundDip, type Reference, scan } from './dips.js';
import { NORMAL_MARGIN, type Pause } from './rules.js';
import {
  areCounts,
  evidenceByChance,
  evidencePerS,
  MIN_LOST_REQUESTS,
  rateOf,
  type Step,
  secondsOf,
  steadinessPerS,
} from './usual-service.js';

export interface ServedStep extends Step {
  readonly failed: number | null;
  readonly latencyMs: number | null;
  /** The highest latency statistic of a series. */
  readonly tailMs?: number | null;
}

export interface Drop extends Dip {
  readonly quantity: keyof typeof QUANTITIES;
  /** The level before the fault. */
  readonly usual: number;
  /** A stretch that is at least twice as bad, which the mean of the drop would hide. */
  readonly deepest: Dip | undefined;
  /** Smaller drops of the same quantity at other times. */
  readonly others: readonly Dip[];
}

export interface DropTimes {
  readonly faultS: number;
  readonly liftS: number | null;
  readonly outages: readonly Pause[];
}

/** A drop goes to at most `maxRatio` of the usual level. Of several, the lowest ratio times `weight` is reported. */
const QUANTITIES = {
  successes: {
    maxRatio: 0.9,
    weight: 1,
    levelOf: ({ count, failed }: ServedStep) => (failed === null ? Number.NaN : count / (count + failed)),
  },
  throughput: {
    maxRatio: 0.9,
    weight: 1.25,
    levelOf: ({ count, fromS, toS }: ServedStep) => count / (toS - fromS),
  },
  latency: { maxRatio: 0.5, weight: 2.5, levelOf: ({ latencyMs }: ServedStep) => 1 / (latencyMs ?? 0) },
  'tail latency': { maxRatio: 0.2, weight: 10, levelOf: ({ tailMs }: ServedStep) => 1 / (tailMs ?? 0) },
};

/** A healthy system may drift down to this fraction of its level, so a milder drop must come at once. */
const MAX_DRIFT_RATIO = 0.7;
const EDGE_STEPS = 3;

export const isLatency = (quantity: Drop['quantity']): boolean => quantity.endsWith('latency');

export function worstDrop(steps: readonly ServedStep[], times: DropTimes): Drop | undefined {
  const quantities = Object.keys(QUANTITIES) as Drop['quantity'][];
  const rank = ({ level, usual, quantity }: Drop) => (QUANTITIES[quantity].weight * level) / usual;
  const drops = quantities.flatMap((quantity) => dropIn(steps, times, quantity) ?? []);
  return drops.sort((a, b) => rank(a) - rank(b))[0];
}

/** Compares the steps since the fault, without the outages, with those before it. `dips` also has those that may be harmless. */
export function dipsSinceFault(all: readonly ServedStep[], times: DropTimes, quantity: Drop['quantity']) {
  const { maxRatio, levelOf } = QUANTITIES[quantity];
  const steps = stepsOf(all, levelOf);
  const before = steps.filter(({ toS }) => toS <= times.faultS);
  // the first half may be a warm-up
  const recent = before.slice(Math.floor(before.length / 2));
  const level = rateOf(recent);
  if (!(level > 0)) return undefined;
  const minEvidence = evidenceByChance(steps.length);
  const isCounted = quantity === 'throughput' && areCounts(before);
  const ofCounts = isCounted ? [evidencePerS(before), (level * minEvidence) / MIN_LOST_REQUESTS] : [];
  const weightPerS = Math.min(steadinessPerS(before), ...ofCounts);
  const reference: Reference = { level, seconds: secondsOf(recent), weightPerS, minEvidence, maxRatio };

  const [stepS, endS] = [secondsOf(all) / all.length, steps.at(-1)?.toS ?? 0];
  const since = withoutPeriods(steps, times.outages, stepS).filter(({ toS }) => toS > times.faultS);
  const [, recurring] = dipsBelow({ ...reference, minEvidence: 0 }, before, endS);
  const dips = dipsBelow(reference, since, endS)
    .filter(({ lossS }) => lossS > NORMAL_MARGIN * (recurring?.lossS ?? 0))
    .filter((dip) => !isDrift(dip, steps, level));
  return { reference, since, dips, stepS, endS };
}

function dropIn(all: readonly ServedStep[], times: DropTimes, quantity: Drop['quantity']): Drop | undefined {
  const found = dipsSinceFault(all, times, quantity);
  if (!found) return undefined;
  const { reference, since, stepS, endS } = found;
  // after an outage, latency is high while its backlog drains
  const mayBeBacklog = isLatency(quantity) && times.outages.length > 0;
  const rampS = found.dips.find((candidate) => isEndOfLoad(candidate, times))?.fromS ?? Infinity;
  const leadsToRamp = ({ fromS, toS }: Dip) =>
    Math.abs(toS - rampS) < stepS / 2 && isLongAfterFault(fromS, times);
  const isHarm = (candidate: FoundDip) =>
    !isEndOfLoad(candidate, times) && !leadsToRamp(candidate) && (candidate.lastsToEnd || !mayBeBacklog);
  const [dip, ...smaller] = found.dips.filter(isHarm);
  if (!dip) return undefined;

  const lowest = scan(dip.steps, dip.level)?.stretch ?? [];
  const rest = withoutPeriods(dip.steps, lowest, stepS);
  // the drop was chosen from the same steps, so a worse stretch needs twice the evidence
  const weightPerS =
    Math.min((reference.weightPerS * dip.level) / reference.level, steadinessPerS(rest) || 0) / 2;
  const ofDrop = { ...reference, level: dip.level, seconds: dip.seconds, weightPerS, maxRatio: 0.5 };
  const deepest = dipsBelow(ofDrop, since, endS).find(isHarm);
  const isApart = (other: Dip) => other.fromS > dip.toS + 2 * stepS || other.toS < dip.fromS - 2 * stepS;
  const others = smaller.filter(isApart).map(withoutSteps);
  return {
    ...withoutSteps(dip),
    quantity,
    usual: reference.level,
    deepest: deepest && withoutSteps(deepest),
    others,
  };
}

const withoutSteps = ({ steps: _steps, lossS: _lossS, ...dip }: FoundDip): Dip => dip;

function isDrift(dip: FoundDip, steps: readonly Step[], usual: number): boolean {
  if (dip.level <= MAX_DRIFT_RATIO * usual) return false;
  const justBefore = steps.filter(({ toS }) => toS <= dip.fromS).slice(-EDGE_STEPS);
  return rateOf(dip.steps.slice(0, EDGE_STEPS)) > QUANTITIES.throughput.maxRatio * rateOf(justBefore);
}

/** A short fall at the very end, or a ramp down in the last quarter of the run that begins long after the fault. */
function isEndOfLoad({ lastsToEnd, fromS, toS, seconds, steps }: FoundDip, times: DropTimes): boolean {
  if (!lastsToEnd) return false;
  if (seconds < BACK_FOR_S || steps.length === 1) return true;
  const third = Math.ceil(steps.length / 3);
  const isRamp = rateOf(steps.slice(-third)) < rateOf(steps.slice(0, third)) / 2;
  return isRamp && seconds <= toS / 4 && isLongAfterFault(fromS, times);
}

const isLongAfterFault = (timeS: number, { faultS, liftS }: DropTimes): boolean =>
  timeS > (liftS ?? faultS) + BACK_FOR_S;

/** A step without requests has no latency and no success rate. It counts with the next. */
function stepsOf(all: readonly ServedStep[], levelOf: (step: ServedStep) => number): Step[] {
  let idleS = 0;
  return all.flatMap((step) => {
    const [level, fromS] = [levelOf(step), step.fromS - idleS];
    idleS = Number.isFinite(level) ? 0 : step.toS - fromS;
    return idleS > 0 ? [] : { fromS, toS: step.toS, count: level * (step.toS - fromS) };
  });
}

/** The steps next to a period may have a part of it. */
function withoutPeriods(steps: readonly Step[], periods: readonly Pause[], marginS: number): Step[] {
  let next = 0;
  return steps.filter(({ fromS, toS }) => {
    while ((periods[next]?.toS ?? Infinity) <= fromS - marginS) next++;
    return (periods[next]?.fromS ?? Infinity) >= toS + marginS;
  });
}
