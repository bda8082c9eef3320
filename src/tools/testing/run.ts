import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { Exit, print } from '../../cli/terminal.js';
import { interruptible } from '../../common/interrupt.js';
import { packageRoot } from '../../common/paths.js';
import { asDockerUser, type Runner } from './docker-user.js';
import { installFor } from './install.js';
import { chooseKinds, describeKind, type Kind, notRunText, type TestOptions } from './kinds.js';

/** `filters` are substrings of file paths. Without filters or a kind, types and lint come first. */
export async function test(options: TestOptions, filters: readonly string[]): Promise<void> {
  const kinds = chooseKinds(options, filters.length > 0);
  // the log of a single kind names each test
  if (options.kind) {
    await installFor(options.kind);
    return requireAll(allPassed(await runKinds(kinds, ['--reporter=verbose', ...filters])));
  }
  if (filters.length > 0) return requireAll(await vitest(kinds, filters));
  const isTidy = options.rest || (await typesAndLint());
  const waiting = kinds.filter((kind) => describeKind(kind).alone && kind !== 'long');
  const computing = kinds.filter((kind) => !describeKind(kind).alone);
  const passed = [await sideBySide(waiting, computing)];
  if (kinds.includes('long')) passed.push(await vitest(['long'], []));
  if (!isTidy) print('Types or lint failed: see the first lines, or npm run lint\n');
  if (!options.rest) print(notRunText(kinds));
  requireAll(isTidy, ...passed);
}

/** Tests of clusters mostly wait. The others use the cores meanwhile, with the lowest priority, so that they delay no node. */
async function sideBySide(waiting: readonly Kind[], computing: readonly Kind[]): Promise<boolean> {
  if (waiting.length === 0) return vitest(computing, []);
  for (const kind of [...waiting, ...computing]) await installFor(kind); // apt serves one program at a time
  const [clusters, others] = await Promise.all([
    runKinds(waiting, [], { isQuiet: true }),
    run('vitest', vitestArgs(computing), { priority: constants.priority.PRIORITY_LOW }).finally(() =>
      print('The tests with clusters report when they have all ended.\n'),
    ),
  ]);
  for (const { all } of clusters) print(`${all}\n`);
  return allPassed([...clusters, others]);
}

/** The tests of Compose clusters come last, and never run as root. */
async function runKinds(kinds: readonly Kind[], args: readonly string[], how: How = {}) {
  const withDocker = kinds.filter((kind) => describeKind(kind).needs?.includes('collect'));
  const others = kinds.filter((kind) => !withDocker.includes(kind));
  const results = [];
  if (others.length > 0) results.push(await run('vitest', [...vitestArgs(others), ...args], how));
  if (withDocker.length > 0)
    results.push(
      await asDockerUser((runner) => run('vitest', [...vitestArgs(withDocker), ...args], { ...how, runner })),
    );
  return results;
}

function allPassed(results: readonly { failed: boolean }[]): boolean {
  return results.every(({ failed }) => !failed);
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
  requireAll(await typesAndLint());
}

async function typesAndLint(): Promise<boolean> {
  const hasRightTypes = await passes('tsc', ['--noEmit']);
  return (await passes('biome', ['check', '--error-on-warnings', '.'])) && hasRightTypes;
}

function vitestArgs(kinds: readonly Kind[]): string[] {
  return ['run', ...kinds.map((kind) => `--project=${kind}`)];
}

function vitest(kinds: readonly Kind[], args: readonly string[]): Promise<boolean> {
  return passes('vitest', [...vitestArgs(kinds), ...args]);
}

async function passes(program: string, args: readonly string[]): Promise<boolean> {
  return !(await run(program, args)).failed;
}

interface How {
  /** A quiet program's output is returned as `all`. */
  readonly isQuiet?: true;
  readonly priority?: number;
  /** Default: this user, in this checkout. */
  readonly runner?: Runner;
}

function run(program: string, args: readonly string[], how: How = {}) {
  const { runner = { cwd: packageRoot } } = how;
  return interruptible(async (cancelSignal) => {
    const stdio = how.isQuiet ? 'pipe' : 'inherit';
    const options = { ...runner, stdio, all: true, cancelSignal, reject: false } as const;
    const child = execa(join(runner.cwd, 'node_modules/.bin', program), args, options);
    if (how.priority !== undefined && child.pid) setPriority(child.pid, how.priority);
    return await child;
  });
}
