import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { assertEachTells } from '../../test/helpers/facts.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { discoverRuns } from './ingest.js';

/** Writes captures of some blocks of a campaign. It has four blocks of two runs, in three parts. */
function writeBlocks(folder: string, part: number, blocks: readonly number[], plan = 'abc') {
  for (const block of blocks)
    for (const name of ['baseline', 'crash'])
      writeCapture(join(folder, `part-${part}/captures/${name}-t${block}`), {
        run: { campaign: 'parted', block, part: `${part}/3`, plan, plan_blocks: 4 },
      });
}

test('all parts of a campaign make a complete dataset', async (context) => {
  const folder = temporaryFolder(context);
  writeBlocks(folder, 1, [1, 4]);
  writeBlocks(folder, 2, [2]);
  writeBlocks(folder, 3, [3]);
  const { runs, notes } = await discoverRuns({ paths: [folder] });
  assert.equal(runs.length, 8);
  assert.deepEqual(
    notes.filter(({ about }) => about === 'parted'),
    [],
  );
});

test('missing blocks, and blocks without all of their runs, are named', async (context) => {
  const folder = temporaryFolder(context);
  writeBlocks(folder, 1, [1]);
  writeBlocks(folder, 3, [3]);
  writeCapture(join(folder, 'part-2/captures/crash-t2'), {
    run: { campaign: 'parted', block: 2, part: '2/3', plan: 'abc', plan_blocks: 4 },
  });
  const { notes } = await discoverRuns({ paths: [folder] });
  assertEachTells(
    notes.filter(({ about }) => about === 'parted').map(({ note }) => note),
    ['4 blocks', 'missing', '2', '1 of 2 runs', '4'],
  );
});

test('parts of different plans are refused', async (context) => {
  const folder = temporaryFolder(context);
  writeBlocks(folder, 1, [1, 4]);
  writeBlocks(folder, 2, [2], 'other');
  await assertUserError(discoverRuns({ paths: [folder] }), /1\/3 of plan abc.*2\/3 of plan other/);
});
