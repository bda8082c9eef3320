import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { test } from 'vitest';
import { makeSharedFolder, shareDatasets } from './shared-folders.js';

test('who shares finds what was made up before', async (context) => {
  let made = 0;
  const make = async (folder: string) => {
    made += 1;
    await writeFile(join(folder, 'number.txt'), '7');
  };
  const stopSharing = await shareDatasets();
  // at the same time, as test files run
  const both = await Promise.all([
    makeSharedFolder(context, 'numbers', make),
    makeSharedFolder(context, 'numbers', make),
  ]);
  assert.equal(both[0], both[1]);
  const before = made;
  const folder = await makeSharedFolder(context, 'numbers', make);
  assert.equal(made, before);
  assert.equal(readFileSync(join(folder, 'number.txt'), 'utf8'), '7');
  await stopSharing();
  assert.ok(!existsSync(folder));
});

test('what could not be made up is left nowhere, and is made the next time', async (context) => {
  const stopSharing = await shareDatasets();
  await assert.rejects(
    makeSharedFolder(context, 'numbers', async () => {
      throw new Error('no space left');
    }),
    /no space left/,
  );
  const folder = await makeSharedFolder(context, 'numbers', (folder) =>
    writeFile(join(folder, 'number.txt'), '7'),
  );
  assert.ok(existsSync(join(folder, 'number.txt')));
  assert.deepEqual(readdirSync(dirname(folder)), ['numbers']);
  await stopSharing();
});

test('a test that shares its own datasets does not end the sharing of later tests', async (context) => {
  context.onTestFinished(await shareDatasets());
  const folder = await makeSharedFolder(context, 'empty', async () => {});
  const stopInner = await shareDatasets();
  await stopInner();
  assert.equal(await makeSharedFolder(context, 'empty', async () => {}), folder);
});
