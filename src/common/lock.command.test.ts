import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { takeLock } from './lock.js';
import { packagePath } from './paths.js';

const refused = (holder: number) => new Error(`taken by ${holder}`);

test('one process has a lock, and the next gets it after its release', (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'below', 'a.lock');
  const giveBack = takeLock(path, refused);
  assert.throws(() => takeLock(path, refused), new Error(`taken by ${process.pid}`));
  giveBack();
  assert.equal(existsSync(path), false);
  takeLock(path, refused)();
});

test('a lock is free if its process has ended, even if another has its number, and if it names no process', (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'a.lock');
  takeLock(path, refused);
  const [own, began, boot] = readFileSync(path, 'utf8').split(' ');
  const gone = [
    `${2 ** 22 + 1} ${began} ${boot}`,
    `${own} 1 ${boot}`,
    `${own} ${began} another-boot`,
    own,
    '',
  ];
  for (const holder of gone) {
    writeFileSync(path, holder!);
    takeLock(path, refused)();
  }
  assert.deepEqual(readdirSync(folder), []);
});

test('only one of several processes takes over an old lock', async (t) => {
  const folder = temporaryFolder(t);
  const gone = execa('true');
  await gone;
  const locks = Array.from({ length: 3000 }, (_, i) => join(folder, `${i}.lock`));
  for (const path of locks) writeFileSync(path, String(gone.pid));
  const takers = Array.from({ length: 3 }, () =>
    execa(process.execPath, ['--input-type=module', '--eval', TAKE_ALL_AND_KEEP, ...locks]),
  );
  const taken = await Promise.all(takers.map(async ({ stdout }) => Number((await once(stdout, 'data'))[0])));
  for (const { stdin } of takers) stdin.end();
  await Promise.all(takers);
  assert.equal(
    taken.reduce((sum, count) => sum + count),
    locks.length,
    `taken by each: ${taken.join(', ')}`,
  );
  assert.equal(readdirSync(folder).length, locks.length);
});

test('a lock always has the number of its process', async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'a.lock');
  const taking = execa(process.execPath, ['--input-type=module', '--eval', TAKE_AGAIN_AND_AGAIN, path]);
  let ended = false;
  taking.finally(() => {
    ended = true;
  });
  const seen = new Set<string>();
  while (!ended) {
    for (let i = 0; i < 1000; i++)
      if (existsSync(path)) seen.add(read(path)?.split(' ')[0] ?? String(taking.pid));
    await setImmediate();
  }
  await taking;
  assert.deepEqual(seen, new Set([String(taking.pid)]));
});

const TAKE_AGAIN_AND_AGAIN = `
const { takeLock } = await import(${JSON.stringify(packagePath('dist/src/common/lock.js'))});
for (let i = 0; i < 2000; i++) takeLock(process.argv[1], () => new Error('taken'))();`;

/** Runs until its input ends, because the lock of an ended process would be free. */
const TAKE_ALL_AND_KEEP = `
const { takeLock } = await import(${JSON.stringify(packagePath('dist/src/common/lock.js'))});
let taken = 0;
for (const path of process.argv.slice(1)) {
  try {
    takeLock(path, () => 'taken');
    taken++;
  } catch (error) {
    if (error !== 'taken') throw error;
  }
}
console.log(taken);
process.stdin.resume();`;

/** Undefined if the file was removed meanwhile. */
function read(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
