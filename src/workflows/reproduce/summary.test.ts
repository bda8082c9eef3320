import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { withDataset } from '../../compat/open.js';
import { EXAMPLE } from '../../dataset/places.js';
import { afterFile } from '../../tools/testing/after-file.js';
import { madeUpClient } from '../../tools/testing/made-up-client.js';
import { ingestInto } from '../../tools/testing/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../tools/testing/made-up-runs.js';
import { openClientDataset } from '../../tools/testing/open-client.js';
import { effectWords, summarise } from './summary.js';

test('the summary of a reproduction has each fault beside 2022’s ratio, in few lines', async () => {
  const lines = (await withDataset(EXAMPLE, summarise)).trimEnd().split('\n');
  const cellsOf = (fault: string) => lines.find((line) => line.startsWith(fault))!.split(/ {2,}/);
  assert.ok(lines.length <= 20, 'it fits a terminal, with the heading and two lines about the files');
  assert.match(lines.join('\n'), /^Follower: .* (\[\d\])[\s\S]*^\1 the node never reached/m);
  assert.equal(cellsOf('Leader: CPU contention, 3 CPU hogs (whole host)')[1], '12 %');
  assert.match(cellsOf('Leader: CPU contention, 3 CPU hogs')[2]!, /^\d\d % \(\d+ to \d\d %\)/);
  assert.equal(cellsOf('Leader: memory limit, 6 MB')[1], '68 % at 30 MB');
  assert.equal(cellsOf('Leader: crash')[1], 'not measured');
  // these runs end about a second after the first answer
  assert.equal(cellsOf('Leader: crash')[2], 'not recovered in 3 of 3 trials');
});

test('an interval that includes 1 is no clear effect', () => {
  assert.equal(effectWords({ value: 0.807, low: 0.57, high: 1.13 }), '81 % (57 to 113 %), no clear effect');
  assert.equal(effectWords({ value: 0.807, low: 0.7, high: 0.93 }), '81 % (70 to 93 %)');
  assert.equal(effectWords({ value: 0.8, low: null, high: null }), '80 % (too few trials for an interval)');
});

test('another load than that of 2022 is not put beside it', async () => {
  const summary = await summarise(await openClientDataset(afterFile));
  assert.match(summary, /^Leader: .* down for \d\.\d s.*\(mean of \d trials\)/m);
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
