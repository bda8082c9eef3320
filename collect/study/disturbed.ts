import { rm } from 'node:fs/promises';
import { FAULTS } from '../../src/vocabulary/faults.js';
import type { MeasuredRun } from './measure-clusters.js';

/** More load from other programs changes what a fault costs. */
const MAX_OTHER_CPU = 0.2;
/** A machine that is always busy would only lose time. */
const MAX_REPEATS_PER_TRIAL = 2;

export type RepeatIfDisturbed = (measure: () => Promise<MeasuredRun[]>) => Promise<MeasuredRun[]>;

/** Returns a wrapper for the measurements of one trial. It repeats one that was disturbed. */
export function repeatingIfDisturbed(note: (text: string) => void): RepeatIfDisturbed {
  let repeatsLeft = MAX_REPEATS_PER_TRIAL;
  return async (measure) => {
    const runs = await measure();
    if (!runs.some(isDisturbed) || repeatsLeft === 0) return runs;
    repeatsLeft--;
    note(`repeating a measurement, because other programs used over ${100 * MAX_OTHER_CPU}% of the CPU`);
    for (const { folder } of runs) await rm(folder, { recursive: true, force: true });
    return measure();
  };
}

/** The CPU time of some fault injectors cannot be told from that of other programs. */
function isDisturbed({ configuration: { fault }, otherCpuFraction }: MeasuredRun): boolean {
  return !(fault && FAULTS[fault.kind].usesCpu) && (otherCpuFraction ?? 0) > MAX_OTHER_CPU;
}
