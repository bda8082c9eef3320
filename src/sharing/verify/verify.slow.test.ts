import assert from 'node:assert/strict';
import { readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { replaceInFile } from '../../../test/helpers/replace-in.js';
import { readDataPackage, writeDataPackage } from '../../dataset/datapackage.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import { STORED_TABLES } from '../../open/tables.js';
import { pack } from '../pack.js';
import { checkChecksums } from './checksums.js';
import { describeProblems } from './problem.js';
import { verify } from './verify.js';

type Spoil = (data: string) => void;

/** Errors, how to make them, and their messages. All errors of a group are made in one dataset. */
const unsound: [what: string, spoil: Spoil, message: RegExp][][] = [
  [
    [
      'a word of its own',
      edit(
        'runs.csv',
        'crash-1,made-up,crash-leader,crash,leader',
        'crash-1,made-up,crash-leader,crash,loader',
      ),
      /runs.csv, row 2, column target_role: expected one of none, leader, .*received "loader"/,
    ],
    [
      'a missing value',
      edit('runs.csv', 'crash-1,made-up,', 'crash-1,,'),
      /runs.csv, row 2, column campaign: is missing/,
    ],
    [
      'less than there can be',
      edit('sources.csv', /,1-exec-1700000060,\d+/, ',1-exec-1700000060,-5'),
      /sources.csv, row 2, column bytes: expected at least 0, received "-5"/,
    ],
    [
      'a run that is not there',
      edit('events.csv', 'crash-1,', 'crash-2,'),
      /events.csv, row 3, column run_id: is not in runs, received "crash-2"/,
    ],
    [
      'rows out of order',
      edit('events.csv', 'baseline-1,', 'crash-1,'),
      /events.csv, row 1: is not in the order/,
    ],
    [
      'a count that disagrees',
      edit('runs.csv', /^(baseline-1,.*),6,/m, '$1,5,'),
      /runs.csv, row 1, column acknowledged_writes: says 5, but 6 writes succeeded/,
    ],
    [
      'lines that do not add up',
      edit('sources.csv', /(,14,5),9,0,0$/m, '$1,8,0,0'),
      /sources.csv, row 1, column lines: 14 lines are not the sum/,
    ],
  ],
  [
    [
      'a run twice',
      edit('runs.csv', 'crash-1,', 'baseline-1,'),
      /runs.csv, row 2, column run_id: comes twice/,
    ],
    [
      'letters for a number',
      edit('sources.csv', '0-query-1700000060,2', '0-query-1700000060,x2'),
      /sources.csv, row 9, column bytes: Could not convert string "x2\d+" to 'BIGINT'/,
    ],
    [
      'another header',
      edit('events.csv', 'run_id,time_ns', 'run,time_ns'),
      /events.csv: expected the columns run_id, time_ns.*; run_id is missing/,
    ],
  ],
];

for (const group of unsound) {
  let said: Promise<string> | undefined;
  const verified = async (): Promise<string> => {
    const { data } = await madeUpDataset(afterFile);
    for (const [, spoil] of group) spoil(data);
    // updates the checksums, so that only the content is wrong
    await writeDataPackage(data, describeRuns([]), STORED_TABLES);
    return describeProblems(await verify(data));
  };
  for (const [what, , message] of group)
    test(`verify finds ${what}, and names the place`, async () => {
      said ??= verified();
      assert.match(await said, message);
    });
}

test('verify finds a changed byte, and a file cut short', async (context) => {
  const { data } = await madeUpDataset(context);
  flip(join(data, 'operations.parquet'), 5000);
  truncateSync(join(data, 'samples.parquet'), 900);
  const said = describeProblems(await verify(data));
  assert.match(said, /operations.parquet: was changed/);
  assert.match(said, /samples.parquet: has 900 bytes, but datapackage.json says/);
});

test('pack refuses a dataset that was changed', async (context) => {
  const { data } = await madeUpDataset(context);
  replaceInFile(join(data, 'runs.csv'), 'crash-1,', 'crash-2,');
  await assertUserError(
    pack(data, `${data}.tar`, async () => ''),
    /runs.csv was changed/,
  );
});

test('pack refuses a column that it does not know', async (context) => {
  const { data } = await madeUpDataset(context);
  replaceInFile(join(data, 'events.csv'), /^(.+)$/gm, '$1,password');
  await writeDataPackage(data, await readDataPackage(data), STORED_TABLES);
  await assertUserError(
    pack(data, `${data}.tar`, async () => ''),
    /does not know.*\n {2}the column password of events.csv/,
  );
});

test('property: verify finds any changed byte', async (context) => {
  const { data } = await madeUpDataset(context);
  const described = await readDataPackage(data);
  await fc.assert(
    fc.property(
      fc.constantFrom(...described.resources),
      fc.nat(),
      fc.integer({ min: 1, max: 255 }),
      async ({ path: file, bytes: length }, at, bits) => {
        const path = join(data, file);
        const whole = readFileSync(path);
        const bytes = Buffer.from(whole);
        bytes[at % length]! ^= bits;
        writeFileSync(path, bytes);
        const problems = await checkChecksums(data, described).finally(() => writeFileSync(path, whole));
        assert.deepEqual(
          problems.map((one) => one.file),
          [file],
        );
      },
    ),
    { numRuns: 30 },
  );
});

function flip(path: string, at: number): void {
  const bytes = readFileSync(path);
  assert.ok(at < statSync(path).size);
  bytes[at]! ^= 1;
  writeFileSync(path, bytes);
}

function edit(file: string, from: string | RegExp, to: string): Spoil {
  return (data) => replaceInFile(join(data, file), from, to);
}
