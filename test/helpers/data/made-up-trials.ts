// Trials with a known truth, and ways to damage them, for the tests of `compare`.

import { drawNormals } from './normals.js';

export interface MadeUpTrial {
  perS: number;
  latencyMs: number;
  outageS: number;
  recovers: boolean;
  lostWrites: number;
  /** Whether its time series lacks the row after the outage. */
  lacksRow: boolean;
  crashes: boolean;
}

export const DAMAGES = {
  slower: (trial, factor) => ({ ...trial, perS: trial.perS / factor }),
  'higher latency': (trial, factor) => ({ ...trial, latencyMs: trial.latencyMs * factor }),
  'longer outage': (trial, factor) => ({ ...trial, outageS: trial.outageS * factor }),
  'serves nothing': (trial) => ({ ...trial, perS: 0 }),
  'never recovers': (trial) => ({ ...trial, recovers: false }),
  'loses writes': (trial, factor) => ({ ...trial, lostWrites: trial.lostWrites + Math.ceil(factor) }),
  'lacks a row': (trial) => ({ ...trial, lacksRow: true }),
  crashes: (trial) => ({ ...trial, crashes: true }),
} satisfies Record<string, (trial: MadeUpTrial, factor: number) => MadeUpTrial>;

/** @param noise the standard deviation of the logarithms */
export function drawTrials(random: () => number, count: number, perS: number, noise: number): MadeUpTrial[] {
  return Array.from({ length: count }, () => {
    const [speed = 1, latency = 1, outage = 1] = drawNormals(random, 3, 0, noise).map(Math.exp);
    const measured = { perS: perS * speed, latencyMs: (1000 / perS) * latency, outageS: 4 * outage };
    return { ...measured, recovers: true, lostWrites: 0, lacksRow: false, crashes: false };
  });
}

export function pick<T>(random: () => number, items: readonly T[]): T {
  const item = items[Math.floor(random() * items.length)];
  if (item === undefined) throw new Error('there is nothing to pick');
  return item;
}
