import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { EXAMPLE } from '../../../test/helpers/data/example.js';
import { madeUpClient } from '../../../test/helpers/data/made-up-client.js';
import { ingestInto } from '../../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { openClientDataset } from '../../../test/helpers/data/open-client.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import { summarise, whyNoFaultWasMeasured } from './summary.js';

test('the summary of a reproduction has each fault beside 2022’s ratio', async () => {
  const summary = await withDataset(EXAMPLE, summarise);
  assert.match(summary, /^3 CPU hogs \(whole host\),.* reads .* \d\d% \(\d+ to \d\d\) +12%/m);
  assert.match(summary, /^Memory limit, 6 MB, leader.* 68% at 30 MB/m);
  assert.match(summary, /follower.*(?:\n .*)? (\[\d\])[\s\S]*^\1 the node never reached/m);
  // these runs end about a second after the first response
  assert.match(summary, /^Crash, leader.* not recovered in 3 of 3 .*\n +trials/m);
  assert.match(summary, /^Network delay, 100 ms, leader .* writes slow for 6\.5.s/m);
});

test('the summary of a study fits 100 columns, and has 2022 only beside reads', async () => {
  const lines = (await withDataset(packagePath(STUDY), summarise)).split('\n');
  assert.deepEqual(
    lines.filter(({ length }) => length > 100),
    [],
  );
  const hogs = lines.filter((line) => line.startsWith('3 CPU hogs')).map((line) => line.split(/ {2,}/));
  assert.deepEqual(
    hogs.map((cells) => [cells[1], cells.at(-1)]),
    [
      ['reads', '12%'],
      ['writes', '–'],
    ],
  );
});

const UNCONFIRMED = { fault: 'pause', target_role: 'leader', fault_confirmed: false } as const;
const FAILED = { ...UNCONFIRMED, status: 'failed' } as const;

test.for([
  ['no fault was planned', [], undefined],
  ['one fault is confirmed', [UNCONFIRMED, { ...UNCONFIRMED, fault_confirmed: true }], undefined],
  [
    'the system hung under the fault',
    [{ ...FAILED, failure: 'not_ended', status_reason: 'it hung' }],
    undefined,
  ],
  [
    'no fault took effect',
    [UNCONFIRMED, { ...FAILED, failure: 'no_leader', status_reason: 'no leader was seen' }],
    ['  run-0: no measurement shows that its fault took effect', '  run-1: no leader was seen'],
  ],
] as const)('the reasons why a reproduction fails if %s', async ([, runs, expected], context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/baseline'));
  for (const [i, run] of runs.entries())
    writeCapture(join(folder, `in/run-${i}`), {
      run: { ...run, run_id: `run-${i}`, scenario: 'mine', trial: i + 1 },
    });
  await ingestInto(folder, join(folder, 'out'));
  const failure = await withDataset(join(folder, 'out'), whyNoFaultWasMeasured);
  assert.deepEqual(failure?.split('\n').slice(1, -1), expected);
});

test('another load than that of 2022 is not put beside it', async () => {
  const summary = await summarise(await openClientDataset(afterFile));
  assert.match(summary, /, leader.* \d +down for \d\.\d s/);
  assert.doesNotMatch(summary, /2022/);
});

test('a peak with one worker is in the singular', async (context) => {
  const folder = temporaryFolder(context);
  for (const workers of [1, 8]) {
    const capture = madeUpClient({ durationS: 5, perS: 80 / workers, arrivals: 'closed', run: { workers } });
    writeCapture(join(folder, 'in', `baseline-w${workers}-t1`), capture);
  }
  await ingestInto(folder, join(folder, 'data'));
  assert.match(await withDataset(join(folder, 'data'), summarise), /with 1 worker\./);
});
