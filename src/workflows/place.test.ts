import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { contentsByPath, temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { recording } from '../../test/helpers/run-cli.js';
import { placeOf, resultPaths } from './failover/folder.js';
import { type ClaimOptions, claimPlace } from './place.js';

/** Plays a command, which leaves `runs` as its campaign. Returns whether it found a campaign to continue, and what it said. */
async function type(folder: string, options: ClaimOptions, runs: string, ending: 'finished' | 'stopped') {
  const { result, stderr } = await recording(async () => {
    using claim = await claimPlace(placeOf(folder), options);
    await claim.makeRoom();
    const { campaign } = resultPaths(folder);
    assert.equal(existsSync(campaign), claim.isContinued);
    writeFileSync(campaign, runs);
    if (ending === 'finished') await claim.finish();
    return claim.isContinued;
  });
  return { continues: result, said: stderr };
}

const earlierRuns = (folder: string) =>
  readdirSync(join(folder, 'earlier')).map((name) =>
    readFileSync(join(folder, 'earlier', name, 'campaign'), 'utf8'),
  );

test('a stopped measurement continues, and a finished one is kept and made anew', async (context) => {
  const folder = temporaryFolder(context);
  await type(folder, {}, 'two runs', 'stopped');
  assert.equal((await type(folder, {}, 'five runs', 'finished')).continues, true);
  const { continues, said } = await type(folder, {}, 'new runs', 'finished');
  assert.equal(continues, false);
  assert.match(said, /the earlier results are now in .*earlier/);
  assert.deepEqual(earlierRuns(folder), ['five runs']);
});

test('a stopped measurement of other files is kept, and not continued', async (context) => {
  const folder = temporaryFolder(context);
  await type(folder, { request: { fingerprint: 'a' } }, 'two runs', 'stopped');
  const { continues, said } = await type(folder, { request: { fingerprint: 'b' } }, 'new runs', 'finished');
  assert.equal(continues, false);
  assert.match(said, /have changed/);
  assert.deepEqual(earlierRuns(folder), ['two runs']);
});

test('a command that is refused before its first run leaves the earlier results as they are', async (context) => {
  const folder = temporaryFolder(context);
  await type(folder, {}, 'five runs', 'finished');
  const before = contentsByPath(folder);
  (await claimPlace(placeOf(folder), {}))[Symbol.dispose]();
  assert.deepEqual(contentsByPath(folder), before);
});

test('a workflow can use a finished measurement again, or put even a stopped one aside', async (context) => {
  const folder = temporaryFolder(context);
  await type(folder, {}, 'five runs', 'finished');
  assert.equal(
    (await type(folder, { continues: 'stopped or finished' }, 'the same', 'stopped')).continues,
    true,
  );
  assert.equal((await type(folder, { continues: 'none' }, 'new runs', 'stopped')).continues, false);
  assert.deepEqual(earlierRuns(folder), ['the same']);
});

test.for([
  ['stopped or finished', true],
  ['stopped', false],
  ['none', false],
] as const)(
  'results of a release that kept no record: continuing “%s” takes them up: %s',
  async ([continues, isTakenUp], context) => {
    const folder = temporaryFolder(context);
    writeFileSync(resultPaths(folder).campaign, 'old runs');
    assert.equal(
      (await type(folder, { continues, mayLackRecord: true }, 'new runs', 'finished')).continues,
      isTakenUp,
    );
    if (!isTakenUp) assert.deepEqual(earlierRuns(folder), ['old runs']);
  },
);

test('a folder with somebody else’s figures, or with a running measurement, is refused', async (context) => {
  const [own, busy] = [temporaryFolder(context), temporaryFolder(context)];
  mkdirSync(join(own, 'figures'));
  await assertUserError(claimPlace(placeOf(own), {}), /figures exists, and is not from this command/);
  assert.deepEqual(readdirSync(own), ['figures']);
  using _ = await claimPlace(placeOf(busy), {});
  await assertUserError(claimPlace(placeOf(busy), { request: { trials: 2 } }), /is measuring into/);
});

test('a measurement that a kill left half moved is moved whole, and not continued', async (context) => {
  const folder = temporaryFolder(context);
  await type(folder, {}, 'two runs', 'stopped');
  const { started_at } = JSON.parse(readFileSync(join(folder, 'failover.json'), 'utf8'));
  mkdirSync(join(folder, 'earlier', started_at.replaceAll(':', '-')), { recursive: true });
  assert.equal((await type(folder, {}, 'new runs', 'finished')).continues, false);
  assert.deepEqual(earlierRuns(folder), ['two runs']);
});
