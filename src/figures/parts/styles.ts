// The colour and marker of each curve. A system has the same in every figure of a dataset.

import { SERIES_COLOURS } from '../render/theme.js';

export type CurveStyle = Record<'colour' | 'shape', string>;

const SHAPES = ['circle', 'square', 'triangle-up', 'diamond', 'triangle-down', 'cross'];
export const MAX_CURVES = SHAPES.length;

export const ROLE_STYLES: Record<string, CurveStyle> = {
  leader: { colour: '$second', shape: 'circle' },
  follower: { colour: '$strong', shape: 'square' },
};

/** After the last colour, the colours repeat with other markers. */
export function seriesStyle(index: number): CurveStyle {
  const round = Math.floor(index / MAX_CURVES);
  return {
    colour: SERIES_COLOURS[index % MAX_CURVES] ?? '$strong',
    shape: SHAPES[(index + round) % MAX_CURVES] ?? 'circle',
  };
}

/** Returns a number for `seriesStyle` for each curve. The first curve of a system gets the system's number. */
export function styleNumbers(systemNumbers: readonly number[]): number[] {
  const firsts = systemNumbers.map((system, curve) =>
    systemNumbers.indexOf(system) === curve ? system : undefined,
  );
  // in several panels, it matters more that neighbours differ in colour
  if (firsts.length > MAX_CURVES && firsts.includes(undefined)) return [...firsts.keys()];
  const free = [...SHAPES.keys()].filter((number) => !firsts.includes(number));
  return firsts.map((number) => number ?? free.shift() ?? 0);
}

/** Latency distributions have a line for each fault. Only the baseline is solid, and none has the colour of a role. */
const FAULT_COLOURS = ['$third', '$published', '$muted', '$unknown', '$heathigh'];
/** One more than there are colours, which makes 30 styles. */
const FAULT_DASHES = [
  [9, 3],
  [4, 2],
  [2, 4],
  [1.5, 1.5],
  [6, 2, 1.5, 2],
  [5, 1.5, 1.5, 1.5, 1.5, 1.5],
];

/** The first line is solid. Dashes tell the others apart without colour. */
export function distributionStyle(index: number): { color: string; strokeDash: number[] } {
  return {
    color: seriesStyle(index).colour,
    strokeDash: [[], ...FAULT_DASHES][index % (FAULT_DASHES.length + 1)] ?? [],
  };
}

export function faultLineStyle(index: number): { color: string; strokeDash: number[] } {
  return {
    color: FAULT_COLOURS[index % FAULT_COLOURS.length] ?? '$paper',
    strokeDash: FAULT_DASHES[index % FAULT_DASHES.length] ?? [],
  };
}
