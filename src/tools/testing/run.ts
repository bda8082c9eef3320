import { join } from 'node:path';
import { execa } from 'execa';
import { Exit, print } from '../../cli/terminal.js';
import { interruptible } from '../../common/interrupt.js';
import { packageRoot } from '../../common/paths.js';
import { asDockerUser, type Runner } from './docker-user.js';
import { installFor } from './install.js';
import { chooseKinds, describeKind, type Kind, notRunText, type TestOptions } from './kinds.js';
import { brokenLinksOfRepository } from './links.js';

/** `filters` are substrings of file paths. Without filters or a kind, links, types and lint come first. */
export async function test(options: TestOptions, filters: readonly string[]): Promise<void> {
  const kinds = chooseKinds(options, filters.length > 0);
  // the log of a single kind names each test
  if (options.kind) {
    await installFor(options.kind);
    return requireAll(await runKind(options.kind, ['--reporter=verbose', ...filters]));
  }
  if (filters.length > 0) return requireAll(await vitest(kinds, filters));
  const stages = options.rest ? [] : [await stage('links, types and lint', staticChecks)];
  if (kinds.some((kind) => describeKind(kind).needs))
    stages.push(await stage('installation', () => installAll(kinds)));
  const inBrowser = kinds.filter((kind) => describeKind(kind).needs?.includes('chromium'));
  const untimed = kinds.filter((kind) => !describeKind(kind).alone && !inBrowser.includes(kind));
  const timed = kinds.filter((kind) => describeKind(kind).alone);
  const parallel = [stage(untimed.join(', '), () => vitest(untimed, []))];
  if (timed.length > 0) parallel.push(stage('images and programs (in parallel)', buildForClusters));
  stages.push(...(await Promise.all(parallel)));
  // each step of an image build adds a network interface, and Chromium then aborts its requests, even to the loopback
  if (inBrowser.length > 0) stages.push(await stage(inBrowser.join(', '), () => vitest(inBrowser, [])));
  // busy cores would stall the nodes and their load, so nothing runs beside these
  for (const kind of timed) stages.push(await stage(kind, () => runKind(kind, [])));
  if (timed.length > 0) print(`\nTime by stage:\n${stages.map(({ line }) => `  ${line}`).join('')}`);
  if (!options.rest) print(notRunText(kinds));
  const allPassed = stages.every(({ passed }) => passed);
  if (!allPassed) print('A stage has FAILED: see above.\n');
  requireAll(allPassed);
}

async function stage(name: string, work: () => Promise<boolean>): Promise<{ passed: boolean; line: string }> {
  const start = performance.now();
  const passed = await work();
  const line = `${passed ? 'passed' : 'FAILED'} in ${Math.round((performance.now() - start) / 1000)} s: ${name}\n`;
  print(line);
  return { passed, line };
}

async function installAll(kinds: readonly Kind[]): Promise<true> {
  for (const kind of kinds) await installFor(kind);
  return true;
}

async function buildForClusters(): Promise<boolean> {
  const { buildDatabaseImages, buildImages, buildPrograms } = await import('./first-builds.js');
  try {
    for (const build of [buildImages, buildDatabaseImages, buildPrograms]) await build();
    return true;
  } catch (error) {
    print(`${(error as Error).message}\n`);
    return false;
  }
}

/** The tests of Compose clusters never run as root. */
function runKind(kind: Kind, args: readonly string[]): Promise<boolean> {
  const needsDocker = describeKind(kind).needs?.includes('collect');
  return needsDocker ? asDockerUser((runner) => vitest([kind], args, runner)) : vitest([kind], args);
}

function requireAll(...passed: readonly boolean[]): void {
  if (!passed.every(Boolean)) throw new Exit(1);
}

/** Finds tests that depend on timing. Runs the tests with clusters several times while a core is busy. */
export async function stress(rounds: number, filters: readonly string[]): Promise<void> {
  const cpuHog = execa('sh', ['-c', 'while :; do :; done'], { reject: false, stdio: 'ignore' });
  let failedRounds = 0;
  try {
    for (let round = 1; round <= rounds; round++) {
      print(`round ${round} of ${rounds}\n`);
      if (!(await vitest(['process', 'cluster'], ['--reporter=dot', ...filters]))) failedRounds += 1;
    }
  } finally {
    cpuHog.kill('SIGKILL');
    await cpuHog;
  }
  print(`\n${rounds} rounds with one core kept busy, ${failedRounds} with failures\n`);
  requireAll(failedRounds === 0);
}

export async function lint(): Promise<void> {
  requireAll(await staticChecks());
}

async function staticChecks(): Promise<boolean> {
  const links = await brokenLinksOfRepository();
  for (const link of links) print(`broken link in ${link}\n`);
  const passed = await Promise.all([
    passes('tsc', ['--noEmit', '--incremental', '--tsBuildInfoFile', 'dist/.lint.tsbuildinfo']),
    passes('biome', ['check', '--error-on-warnings', '.']),
  ]);
  return links.length === 0 && passed.every(Boolean);
}

function vitest(kinds: readonly Kind[], args: readonly string[], runner?: Runner): Promise<boolean> {
  return passes('vitest', ['run', ...kinds.map((kind) => `--project=${kind}`), ...args], runner);
}

function passes(
  program: string,
  args: readonly string[],
  runner: Runner = { cwd: packageRoot },
): Promise<boolean> {
  return interruptible(async (cancelSignal) => {
    const options = { ...runner, stdio: 'inherit', cancelSignal, reject: false } as const;
    return !(await execa(join(runner.cwd, 'node_modules/.bin', program), args, options)).failed;
  });
}
