import { constants, setPriority } from 'node:os';
import { execa } from 'execa';
import { Exit, print } from '../../cli/terminal.js';
import { interruptible } from '../../common/interrupt.js';
import { packagePath, packageRoot } from '../../common/paths.js';
import { installFor } from './install.js';
import { chooseKinds, describeKind, type Kind, notRunText, type TestOptions } from './kinds.js';

/** `filters` are substrings of file paths. Without filters or a kind, types and lint come first. */
export async function test(options: TestOptions, filters: readonly string[]): Promise<void> {
  const kinds = chooseKinds(options, filters.length > 0);
  // the log of a single kind names each test
  if (options.kind) return requireAll(await vitest(kinds, ['--reporter=verbose', ...filters]));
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
    run('vitest', vitestArgs(waiting), { isQuiet: true }),
    run('vitest', vitestArgs(computing), { priority: constants.priority.PRIORITY_LOW }).finally(() =>
      print('The tests with clusters report when they have all ended.\n'),
    ),
  ]);
  print(`${clusters.all}\n`);
  return !clusters.failed && !others.failed;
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

/** A quiet program's output is returned as `all`. */
function run(program: string, args: readonly string[], how: { isQuiet?: true; priority?: number } = {}) {
  return interruptible(async (cancelSignal) => {
    const stdio = how.isQuiet ? 'pipe' : 'inherit';
    const options = { cwd: packageRoot, stdio, all: true, cancelSignal, reject: false } as const;
    const child = execa(packagePath('node_modules/.bin', program), args, options);
    if (how.priority !== undefined && child.pid) setPriority(child.pid, how.priority);
    return await child;
  });
}
