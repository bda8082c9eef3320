// What a command says while it imports a large file, and after that took long.

import { parse } from 'node:path';
import type { Option } from 'commander';
import { say } from '../common/say.js';
import { shellWord } from '../ingest/logs/shell-word.js';
import { GIVEN_AGAIN } from '../ingest/stated-time.js';

export const IMPORTING = 'importing: ';
export const ADVICE_TO_SAVE = 'note: to skip this import next time';
const SLOW_IMPORT_MS = 5000;

/** Returns a function that tells whether the work since this call was slow. A small import that only waited for a busy machine is not. */
export function startTiming(): () => boolean {
  const startMs = performance.now();
  const startUsage = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(startUsage);
    return Math.min(performance.now() - startMs, (user + system) / 1000) > SLOW_IMPORT_MS;
  };
}

export function sayStep(step: string): void {
  say(`${IMPORTING}${step} …`);
}

/** @param given the options that describe the file, each with its parsed value */
export function adviceToSave(
  path: string | undefined,
  given: readonly (readonly [Option, unknown])[],
): string {
  const words = given.flatMap(([{ long = '' }, value]) => {
    if (value === true) return long;
    return String(value)
      .split(GIVEN_AGAIN)
      .flatMap((text) => [long, text]);
  });
  const out = `${path ? parse(path.replace(/\.gz$/, '')).name : 'query'}-dataset`;
  const args = [...(path ? [path] : []), ...words, '--out', out].map(shellWord).join(' ');
  return `${ADVICE_TO_SAVE}, save it, and then name ${shellWord(out)} in its place:\n  npm run ingest -- ${args}`;
}
