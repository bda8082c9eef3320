import { afterAll } from 'vitest';
import type { Cleanup } from './made-up-runs.js';

const cleanUps: (() => unknown)[] = [];

/** Stands in for the context of a test, for what several tests share. Cleans up after the last test of the file, the newest first. */
export const afterFile: Cleanup = { onTestFinished: (cleanUp) => void cleanUps.push(cleanUp) };

afterAll(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});
