import { createHash, type Hash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { packagePath, packageRoot } from '../../common/paths.js';

/** This folder has a file for each test that passed on this machine. The file contains a hash of the test's code and data. */
const LOCAL_HASHES = packagePath('.cache/passed');

/** This committed file maps the names of tests to the hashes with which they passed, so that new clones can skip these tests. */
const COMMITTED_HASHES = packagePath('src/tools/testing/passed.json');

/** Set this environment variable to run the tests again although nothing has changed. */
export const RERUN_ENV = 'DQLITE_RELIABILITY_TEST_AGAIN';

interface TestInputs {
  /** The test file (`import.meta.url`) and the programs that it runs. */
  code: readonly string[];
  files: readonly string[];
}

/** Defines a slow test that is skipped if it has already passed with the same code and files. */
export function testOnce(
  name: string,
  inputs: TestInputs,
  check: (context: TestContext) => Promise<void>,
): void {
  test(name, async (context) => {
    if (!(await runUnlessPassed(name, inputs, () => check(context))))
      context.skip('it passed with the same code and data');
  });
}

/** Runs a check unless it has already passed with the same code and files. Returns whether it ran. */
export async function runUnlessPassed(
  name: string,
  { code, files }: TestInputs,
  check: () => Promise<void>,
): Promise<boolean> {
  const hash = createHash('sha256').update(await bundleCode(code));
  for (const file of files) hashPath(hash, file);
  const currentHash = hash.digest('hex');
  const hashFile = join(LOCAL_HASHES, encodeURIComponent(name));
  const hashes = [existsSync(hashFile) ? readFileSync(hashFile, 'utf8') : '', readCommitted()[name]];
  if (hashes.includes(currentHash) && !process.env[RERUN_ENV]) return false;
  await check();
  mkdirSync(LOCAL_HASHES, { recursive: true });
  writeFileSync(hashFile, currentHash);
  return true;
}

/** Copies the hashes of this machine into the committed file. */
export function savePassedHashes(): void {
  if (!existsSync(LOCAL_HASHES)) return;
  const localHashes = readdirSync(LOCAL_HASHES).map((file) => [
    decodeURIComponent(file),
    readFileSync(join(LOCAL_HASHES, file), 'utf8'),
  ]);
  const all = Object.entries({ ...readCommitted(), ...Object.fromEntries(localHashes) }).sort();
  writeFileSync(COMMITTED_HASHES, `${JSON.stringify(Object.fromEntries(all), null, 2)}\n`);
}

function readCommitted(): Record<string, string> {
  return JSON.parse(readFileSync(COMMITTED_HASHES, 'utf8'));
}

/** Returns the code to hash: the modules with all that they import, minified so that comments do not count, and then the lock files. */
async function bundleCode(modules: readonly string[]): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: packageRoot,
    entryPoints: modules.map((module) => fileURLToPath(module)),
    outdir: 'dist',
    bundle: true,
    minify: true,
    write: false,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    // these bundles contain only third-party packages, whose changes already show in the lock files
    external: [packagePath('dist/src/common/bundled/*')],
  });
  const locks = ['package-lock.json'];
  const texts = locks.map((file) => readFileSync(packagePath(file), 'utf8'));
  return [...outputFiles.map(({ text }) => text), ...texts].join('\n');
}

function hashPath(hash: Hash, file: string): void {
  const path = packagePath(file);
  hash.update(`${file}\n`);
  if (statSync(path).isDirectory())
    for (const name of readdirSync(path).sort()) hashPath(hash, join(file, name));
  else hash.update(readFileSync(path));
}
