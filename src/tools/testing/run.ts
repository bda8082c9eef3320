import { join } from 'node:path';
import { execa } from 'execa';
import { Exit, print } from '../../cli/terminal.js';
import { Interrupted, interruptible } from '../../common/interrupt.js';
import { packagePath, packageRoot } from '../../common/paths.js';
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
  const needNoSetUp = kinds.filter((kind) => !describeKind(kind).needs && !describeKind(kind).alone);
  const others = kinds.filter((kind) => !needNoSetUp.includes(kind));
  const isSlowLater = kinds.includes('database');
  const firstKinds = needNoSetUp.filter((kind) => kind !== 'slow' || !isSlowLater);
  // dry runs of commands read Compose files with Docker's Compose
  if (others.length > 0) await installFor('cluster');
  // installing and building often wait for the network or the disk, so tests use the cores meanwhile
  const [firstTests, preparations] = await Promise.all([
    stage(firstKinds.join(', '), () => vitest(firstKinds, [])),
    others.length > 0 ? prepare(others) : [],
  ]);
  stages.push(firstTests, ...preparations);
  const [installation] = preparations;
  if (installation?.passed) stages.push(...(await runPrepared(others)));
  if (others.length > 0) print(`\nTime by stage:\n${stages.map(({ line }) => `  ${line}`).join('')}`);
  if (!options.rest) print(notRunText(kinds));
  if (installation?.passed === false)
    print(`Not run, for lack of programs: ${[...others, 'slow'].join(', ')}\n`);
  const allPassed = stages.every(({ passed }) => passed);
  if (!allPassed) print('A stage has FAILED: see above.\n');
  requireAll(allPassed);
}

interface Stage {
  readonly passed: boolean;
  readonly line: string;
}

async function stage(name: string, work: () => Promise<boolean>): Promise<Stage> {
  const start = performance.now();
  const passed = await work();
  const line = `${passed ? 'passed' : 'FAILED'} in ${Math.round((performance.now() - start) / 1000)} s: ${name}\n`;
  print(line);
  return { passed, line };
}

/** Returns the stage of the installation and, if that has passed, the stage of the builds. */
async function prepare(kinds: readonly Kind[]): Promise<Stage[]> {
  const installs = kinds.map((kind) => () => installFor(kind));
  const installation = await stage('installation (in parallel)', () => allSucceed(installs));
  if (!installation.passed) return [installation];
  const { buildDatabaseImages, buildImages, buildPrograms } = await import('./first-builds.js');
  const builds = [buildImages, buildDatabaseImages, buildPrograms];
  return [installation, await stage('images and programs (in parallel)', () => allSucceed(builds))];
}

/** Runs steps one after another, and prints the error of the first that fails. */
async function allSucceed(steps: readonly (() => Promise<void>)[]): Promise<boolean> {
  try {
    for (const step of steps) await step();
    return true;
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    print(`${(error as Error).message}\n`);
    return false;
  }
}

/** No image may be built meanwhile: each step adds a network interface, and Chromium then aborts its requests, even to the loopback. */
async function runPrepared(kinds: readonly Kind[]): Promise<Stage[]> {
  const untimed = kinds.filter((kind) => !describeKind(kind).alone);
  const stages = [await stage(untimed.join(', '), () => vitest(untimed, []))];
  // unlike those in src, these use real timers
  stages.push(await stage('slow, in collect', () => vitest(['slow'], [packagePath('collect')])));
  // busy cores would stall the nodes and their load, so nothing of normal priority runs beside these
  const timed = kinds.filter((kind) => describeKind(kind).alone);
  // they share one copy of the checkout
  await asDockerUser(async (runner) => {
    for (const kind of timed.filter(runsAsDockerUser)) {
      // the tests of databases mostly wait for elections
      const beside = kind === 'database' ? [stage('slow, in src (in parallel)', slowTestsWhenIdle)] : [];
      stages.push(...(await Promise.all([stage(kind, () => vitest([kind], [], runner)), ...beside])));
    }
  });
  for (const kind of timed)
    if (!runsAsDockerUser(kind)) stages.push(await stage(kind, () => vitest([kind], [])));
  return stages;
}

/** The tests of Compose clusters never run as root. */
function runsAsDockerUser(kind: Kind): boolean {
  return describeKind(kind).needs?.includes('collect') ?? false;
}

function runKind(kind: Kind, args: readonly string[]): Promise<boolean> {
  return runsAsDockerUser(kind)
    ? asDockerUser((runner) => vitest([kind], args, runner))
    : vitest([kind], args);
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

/** Linux shares the CPU among sessions first, so the tests get a session of their own, with the lowest priority too. */
const WHEN_IDLE = 'echo 19 2>/dev/null >/proc/self/autogroup; exec chrt --idle 0 "$@"';

/** Runs the slow tests in src, in the CPU time that nothing else wants. Prints their output at the end. */
export function slowTestsWhenIdle(): Promise<boolean> {
  const command = [packagePath('node_modules/.bin/vitest'), 'run', '--project=slow', packagePath('src')];
  return interruptible(async (cancelSignal) => {
    const options = { cwd: packageRoot, detached: true, all: true, cancelSignal, reject: false } as const;
    const { failed, all } = await execa('sh', ['-c', WHEN_IDLE, 'sh', ...command], options);
    print(`${all}\n`);
    return !failed;
  });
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
