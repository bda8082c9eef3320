import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { type Estimate, meanOf, moments } from '../core/interval.js';

export interface BlockValue {
  block: string;
  value: number;
}

/**
 * The mean of a setting, divided by the mean of its baseline. Its 95 % interval comes from the delta method. It is taken within blocks if
 * both have the same blocks, so that the changing speed of the machine cancels out. Otherwise it is Welch's.
 */
export function shareOfMeans(own: readonly BlockValue[], baseline: readonly BlockValue[]): Estimate {
  const blocks = [...new Set([...own, ...baseline].map(({ block }) => block))];
  const [ownMeans, baselineMeans] = [own, baseline].map((values) => meansOfEqualBlocks(values, blocks));
  if (blocks.length > 1 && ownMeans && baselineMeans)
    return { ...pairedShare(ownMeans, baselineMeans), trials: own.length };
  return unpairedShare(valuesOf(own), valuesOf(baseline));
}

/** The values at the same position belong together. */
export function pairedShare(own: readonly number[], baseline: readonly number[]): Estimate {
  const value = meanOf(own) / meanOf(baseline);
  const { variance } = moments(own.map((one, i) => one - value * baseline[i]!));
  const error = Math.sqrt(variance / own.length) / meanOf(baseline);
  return { ...withInterval(value, error, own.length - 1), trials: own.length };
}

function unpairedShare(own: readonly number[], baseline: readonly number[]): Estimate {
  const value = meanOf(own) / meanOf(baseline);
  const ofOwn = moments(own).variance / own.length;
  const ofBaseline = (value ** 2 * moments(baseline).variance) / baseline.length;
  const variance = ofOwn + ofBaseline;
  const degrees = variance ** 2 / (ofOwn ** 2 / (own.length - 1) + ofBaseline ** 2 / (baseline.length - 1));
  return { ...withInterval(value, Math.sqrt(variance) / meanOf(baseline), degrees), trials: own.length };
}

/** The standard error of a single trial is NaN. */
function withInterval(value: number, error: number, degreesOfFreedom: number): Omit<Estimate, 'trials'> {
  if (Number.isNaN(error)) return { value, low: null, high: null };
  const halfWidth = error && jstat.studentt.inv(0.975, degreesOfFreedom) * error;
  return { value, low: Math.max(0, value - halfWidth), high: value + halfWidth };
}

/** Undefined unless all blocks have equally many values. Only then is the mean over blocks that over trials. */
function meansOfEqualBlocks(values: readonly BlockValue[], blocks: readonly string[]): number[] | undefined {
  const byBlock = groupBy(values, ({ block }) => block);
  const groups = blocks.map((block) => valuesOf(byBlock.get(block) ?? []));
  return groups.every(({ length }) => length * blocks.length === values.length)
    ? groups.map(meanOf)
    : undefined;
}

const valuesOf = (all: readonly BlockValue[]) => all.map(({ value }) => value);
