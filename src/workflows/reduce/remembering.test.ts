import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { type Candidate, reduce } from './reduce.js';
import { remembering } from './remembering.js';

const ORIGINAL = { durationS: 2, scenario: { workers: 16, client: {} } } as Candidate;

test('a search that was stopped repeats no run, and a new search repeats all', async (context) => {
  const file = join(temporaryFolder(context), 'verdicts.json');
  /** The error needs four workers. Returns the workers of each run that was made. */
  const search = async (isContinued: boolean, stopsAt?: number) => {
    const made: number[] = [];
    const run = async ({ scenario: { workers } }: Candidate) => {
      if (workers === stopsAt) throw new Error('Ctrl-C');
      made.push(workers);
      return workers >= 4;
    };
    const found = await reduce(ORIGINAL, remembering(run, file, isContinued), { tries: 1, maxRuns: 9 }).catch(
      () => undefined,
    );
    return { made, smallest: found?.smallest?.scenario.workers };
  };
  assert.deepEqual(await search(false, 4), { made: [16, 8], smallest: undefined });
  assert.deepEqual(await search(true), { made: [4, 2, 2], smallest: 4 });
  assert.deepEqual(await search(false), { made: [16, 8, 4, 2, 2], smallest: 4 });
});
