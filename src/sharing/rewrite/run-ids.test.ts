import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Row } from '../../dataset/schema.js';
import { withUniqueRunIds } from './run-ids.js';

/** A dataset in a folder, with a run of a campaign that began on a day of November. */
const part = (folder: string, campaign: string, day: number, run_id = 'pause-1') => ({
  folder,
  runs: [{ run_id, campaign, started_at: `2023-11-${day}T00:00:00.000Z` } as Row<'runs'>],
});
const named = (...parts: ReturnType<typeof part>[]) =>
  withUniqueRunIds(parts)
    .flat()
    .map(({ run_id, campaign }) => [run_id, campaign]);

test('runs keep their names where these are distinct', () => {
  assert.deepEqual(named(part('data/a', 'monday', 13), part('data/b', 'monday', 14, 'pause-2')), [
    ['pause-1', 'monday'],
    ['pause-2', 'monday'],
  ]);
});

test('runs of two campaigns with the same names are named after these, or after their folders', () => {
  assert.deepEqual(named(part('data/a', 'monday', 13), part('data/b', 'tuesday', 14)), [
    ['monday/pause-1', 'monday'],
    ['tuesday/pause-1', 'tuesday'],
  ]);
  assert.deepEqual(named(part('data/a', 'monday', 13), part('data/b', 'monday', 20)), [
    ['a/pause-1', 'a'],
    ['b/pause-1', 'b'],
  ]);
});

test('a run that is in two datasets is refused, and so are folders that are called the same', () => {
  const monday = part('data/a', 'monday', 13);
  assert.throws(
    () => named(monday, { ...monday, folder: 'data/b' }),
    /pause-1 is in both data\/a and data\/b/,
  );
  const tuesday = part('data/c', 'tuesday', 14);
  assert.throws(
    () => named(monday, tuesday, { ...monday, folder: 'data/b' }),
    /pause-1 is in both data\/a and data\/b/,
    'among others of this name',
  );
  const merged = part('data/both', 'monday', 13, 'monday/pause-1');
  assert.throws(() => named(merged, monday), /monday\/pause-1 is in both data\/both and data\/a/);
  assert.throws(() => named(monday, part('more/a', 'monday', 20)), /two runs would be called a\/pause-1/);
});

test('runs that failed before they began are not taken for the same run', () => {
  const failed = (folder: string, campaign: string) => {
    const { runs } = part(folder, campaign, 13);
    return { folder, runs: runs.map((run) => ({ ...run, started_at: null })) };
  };
  assert.deepEqual(
    withUniqueRunIds([failed('data/a', 'monday'), failed('data/b', 'tuesday')])
      .flat()
      .map(({ run_id }) => run_id),
    ['monday/pause-1', 'tuesday/pause-1'],
  );
});
