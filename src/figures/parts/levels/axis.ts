// An x axis with a tick at each measured level of a number.

import { maxOf, minOf } from '../../../common/extremes.js';
import { round } from '../../../format/phrases.js';
import { FONT_PX } from '../layout/layout.js';
import { textPx } from '../layout/wrap.js';

export interface Levels {
  title: string;
  values: readonly number[];
  /** For a limit, which gets more severe as it falls. */
  isReversed?: boolean;
}

/** Positions are in px from the left. */
export interface LevelAxis {
  isLog: boolean;
  positionOf(level: number): number;
  ticks: [position: number, label: string][];
  /** Where a log axis is interrupted, between a level at or near zero and the others. */
  breakAt?: number;
}

interface Spacing {
  /** From 0 to 1, for the levels in ascending order. */
  places: number[];
  isLog: boolean;
  hasBreak: boolean;
}

/** A linear axis is easier to read, so a log axis must give the closest levels this many times the room. */
const MIN_LOG_GAIN = 1.6;
/** The lowest level is near zero if the factor to the next one is at least this many times any other step. */
const NEAR_ZERO_FACTOR = 20;
const ZERO_ROOM = 0.27;
const MIN_INSET_PX = 7;
const OVERHANG_PX = 4;
const LABEL_GAP_PX = 4;
const LEVEL_FORMAT = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 10 });

export function levelAxis({ values, isReversed }: Levels, width: number): LevelAxis {
  const levels = [...new Set(values)].sort((a, b) => a - b);
  const { places, isLog, hasBreak } = chooseSpacing(levels);
  const inset = Math.max(MIN_INSET_PX, ...levels.map((level) => labelPx(level) / 2 - OVERHANG_PX));
  const positions = places.map((place) =>
    round(inset + (width - 2 * inset) * (isReversed ? 1 - place : place), 4),
  );
  const positionOf = (level: number) => positions[levels.indexOf(level)] ?? 0;
  const labelled = levelsWithRoom(levels, positionOf);
  const labelAt = new Map(labelled.map((level) => [positionOf(level), LEVEL_FORMAT.format(level)]));
  const [lowest = 0, next = 0] = positions;
  return {
    isLog,
    positionOf,
    ticks: [...new Set(positions)].map((position) => [position, labelAt.get(position) ?? '']),
    breakAt: hasBreak ? (lowest + next) / 2 : undefined,
  };
}

function chooseSpacing(levels: readonly number[]): Spacing {
  const linear = { places: spread(levels), isLog: false, hasBreak: false };
  if (levels.length < 3 || levels.some((level) => level < 0)) return linear;
  const logs = levels.map(Math.log);
  const [firstStep = 0, ...otherSteps] = steps(logs);
  const hasBreak = firstStep >= Math.log(NEAR_ZERO_FACTOR) + Math.max(...otherSteps);
  const places = hasBreak ? [0, ...spread(logs.slice(1), ZERO_ROOM)] : spread(logs);
  const gain = Math.min(...steps(places)) / Math.min(...steps(linear.places));
  return gain >= MIN_LOG_GAIN ? { places, isLog: true, hasBreak } : linear;
}

/** Maps values linearly to the range from `start` to 1. */
function spread(values: readonly number[], start = 0): number[] {
  const [min, max] = [minOf(values), maxOf(values)];
  return values.map((value) => (min === max ? 0.5 : start + ((1 - start) * (value - min)) / (max - min)));
}

function steps(values: readonly number[]): number[] {
  return values.slice(1).map((value, i) => value - (values[i] ?? value));
}

const labelPx = (level: number): number => textPx(LEVEL_FORMAT.format(level), FONT_PX);

/** The ends get their labels first, and then the powers of ten. */
function levelsWithRoom(levels: readonly number[], positionOf: (level: number) => number): number[] {
  const powers = levels.filter((level) => Number.isInteger(Math.log10(level)));
  const collide = (a: number, b: number) =>
    Math.abs(positionOf(a) - positionOf(b)) < (labelPx(a) + labelPx(b)) / 2 + LABEL_GAP_PX;
  const labelled: number[] = [];
  for (const level of [...levels.slice(-1), ...levels.slice(0, 1), ...powers, ...levels])
    if (!labelled.some((other) => collide(level, other))) labelled.push(level);
  return labelled;
}
