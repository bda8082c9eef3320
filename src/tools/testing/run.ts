import { execa } from 'execa';
import { UserError } from '../../common/errors.js';
import { interruptible } from '../../common/interrupt.js';
import { packagePath, packageRoot } from '../../common/paths.js';
import { compileErrors } from '../../figures/index.js';
import { setUp } from '../../setup/setup.js';
import { buildImages, buildPrograms } from './first-builds.js';
import { type Batch, findTests, type Kind, TEST_KINDS, WITH_CLUSTERS, WITHOUT_CLUSTERS } from './kinds.js';
import { Counts, prepareEnvironment, runFiles } from './run-files.js';
import { withSharedDatasets } from './shared-folders.js';
import { RERUN_ENV, savePassedHashes } from './test-once.js';

export interface TestOptions {
  readonly unit?: boolean;
  readonly long?: boolean;
}

/** How long all tests except the long ones take on two cores. */
export const MINUTES = 8;

/** Sets up and runs the tests, and sets the exit code. `filters` are substrings of file paths. Without filters, the linter runs first. */
export async function test(options: TestOptions, filters: readonly string[]): Promise<void> {
  const kinds = (Object.keys(TEST_KINDS) as Kind[]).filter((kind) =>
    options.unit ? kind === 'unit' : kind !== 'long' || options.long,
  );
  const batches = findTests(packagePath('dist'), kinds, filters);
  if (batches.length === 0)
    throw new UserError(`no test file matches: ${filters.join(', ')} (parts of paths such as src/ingest)`);
  const isUnfiltered = filters.length === 0;
  const isFullSuite = isUnfiltered && !options.unit;
  const setUpNames = batches.flatMap(({ kind }) => TEST_KINDS[kind]);
  if (isFullSuite) {
    const suffix = options.long ? ', and the long tests take much longer' : '';
    console.log(`This takes about ${MINUTES} minutes on two cores${suffix}. Quick tests: npm run test:unit`);
  }
  await setUpFor(isFullSuite ? [options.long ? 'long' : 'test'] : setUpNames);
  await buildFor(batches);

  const counts = new Counts();
  await interruptible(async (signal) => {
    if (isUnfiltered) {
      console.log(['types: checked by the build', ...compileErrors, 'lint:'].join('\n'));
      counts.failed += compileErrors.length;
      if (!(await lintPasses(signal))) counts.failed += 1;
    }
    prepareEnvironment();
    // files named by the user are tested again, even if they passed before
    if (options.long || !isUnfiltered) process.env[RERUN_ENV] = 'yes';
    const runKinds = async (kinds: readonly Kind[]) => {
      const group = batches.filter(({ kind }) => kinds.includes(kind));
      const files = group.flatMap((batch) => batch.files);
      if (signal.aborted || files.length === 0) return;
      console.log(`\n${group.map(({ kind }) => kind).join(', ')} tests (files: ${files.length})`);
      await runFiles({ kind: group[0]!.kind, files }, counts, signal);
    };
    await withSharedDatasets(async () => {
      // Tests with clusters mostly wait, so other tests run at the same time.
      // Long tests measure times, so they run alone.
      await Promise.all([runKinds(WITH_CLUSTERS), runKinds(WITHOUT_CLUSTERS)]);
      await runKinds(['long']);
    });
    if (options.long) savePassedHashes();
  }).finally(() => console.log(`\n${counts}`));
  if (!counts.ok) process.exitCode = 1;
}

/** Finds tests that depend on timing. Runs the tests with clusters several times while a core is busy, and shows only failures. */
export async function stress(maxRounds: number, filters: readonly string[]): Promise<void> {
  const batches = findTests(packagePath('dist'), WITH_CLUSTERS, filters);
  if (batches.length === 0) throw new UserError(`no test with a cluster matches: ${filters.join(', ')}`);
  await setUpFor(batches.flatMap(({ kind }) => TEST_KINDS[kind]));
  await buildFor(batches);
  prepareEnvironment();
  let failedRounds = 0;
  let rounds = 0;
  await interruptible(async (signal) => {
    const cpuHog = execa('sh', ['-c', 'while :; do :; done'], { reject: false, stdio: 'ignore' });
    try {
      for (; rounds < maxRounds && !signal.aborted; rounds++) {
        const counts = new Counts();
        for (const batch of batches) if (!signal.aborted) await runFiles(batch, counts, signal, 'failures');
        if (!counts.ok) failedRounds += 1;
        console.log(`round ${rounds + 1} of ${maxRounds}: ${counts}`);
      }
    } finally {
      cpuHog.kill('SIGKILL');
      await cpuHog;
    }
  }).finally(() => console.log(`\n${rounds} rounds with one core kept busy, ${failedRounds} with failures`));
  if (failedRounds > 0) process.exitCode = 1;
}

export async function lint(): Promise<void> {
  if (!(await interruptible(lintPasses))) process.exitCode = 1;
}

async function setUpFor(setUpNames: readonly string[]): Promise<void> {
  try {
    for (const name of new Set(setUpNames)) await setUp(name);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`${error.message}\n\nTo run only the tests that need no set-up: npm run test:unit`, {
      cause: error,
    });
  }
}

/** Builds what clusters need beforehand, because each test file has a time limit. That of long tests leaves room for builds. */
async function buildFor(batches: readonly Batch[]): Promise<void> {
  if (batches.some(({ kind }) => kind === 'cluster')) await buildImages();
  if (batches.some(({ kind }) => kind === 'process')) await buildPrograms();
}

async function lintPasses(cancelSignal: AbortSignal): Promise<boolean> {
  const biome = packagePath('node_modules/@biomejs/biome/bin/biome');
  const { failed } = await execa(process.execPath, [biome, 'check', '--error-on-warnings', '.'], {
    cwd: packageRoot,
    stdio: ['ignore', 'inherit', 'inherit'],
    cancelSignal,
    reject: false,
  });
  return !failed;
}
