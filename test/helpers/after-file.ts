import type { Cleanup } from './data/made-up-runs.js';

const cleanUps: (() => unknown)[] = [];

/** Stands in for the context of a test, for what several tests share. Cleans up after the last test of the file, the newest first. */
export const afterFile: Cleanup = { onTestFinished: (cleanUp) => void cleanUps.push(cleanUp) };

export async function cleanUpAfterFile(): Promise<void> {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
}
