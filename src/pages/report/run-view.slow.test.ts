import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { shownRun } from './browser/shown-run.js';
import { runViews } from './run-view.js';

const data = await openDatasetOfLoads(afterFile, {
  busy: {
    durationS: 10,
    perS: 400,
    outage: { fromS: 3, toS: 6 },
    failing: { fromS: 8, toS: 8.5 },
    verify: { lost: { fromS: 2, toS: 3 } },
    run: { fault: 'pause', target_role: 'leader' },
  },
});
const viewWith = async (maxRequests: number) => shownRun((await runViews(data, ['busy'], maxRequests))[0]!);

test('a run has each request at its time, with its fault and its leaders', async () => {
  const { points, notes, faults, leaders } = await viewWith(4000);
  assert.equal(points.length, 4000);
  for (const [i, { s }] of points.entries()) assert.ok(Math.abs(s - i / 400) < 0.001, `${i} at ${s}`);
  assert.deepEqual(notes, []);
  assert.equal(faults[0]!.from_s, 3);
  assert.equal(leaders.at(-1)!.text, 'raft2');
});

test('a thinned run keeps every failure, slow request and lost write, and says what it lacks', async () => {
  const [whole, thinned] = [await viewWith(4000), await viewWith(500)];
  const troubled = ({ points }: typeof whole) =>
    points.filter(({ outcome, ms }) => outcome !== 'ok' || ms > 1000);
  assert.ok(troubled(whole).length > 900);
  assert.deepEqual(troubled(thinned), troubled(whole));
  assert.equal(thinned.lost.length, 200);
  assert.ok(thinned.points.length < 2000);
  assert.ok(
    thinned.points.some(({ s, ms }) => s < 1 && ms < 100),
    'quick requests are still seen',
  );
  assert.match(thinned.notes.join(), new RegExp(`${thinned.points.length.toLocaleString('en-US')} of 4,000`));
});

test('an unknown run is refused', () => assertUserError(runViews(data, ['idle'], 500), /unknown run: idle/));

test('a run in which every request failed says so', async (context) => {
  const dead = await openDatasetOfLoads(context, {
    dead: { durationS: 5, perS: 10, failing: { fromS: 0, toS: 5 } },
  });
  const [view] = await runViews(dead, ['dead'], 500);
  assert.deepEqual(view!.notes, ['No request succeeded.']);
});
