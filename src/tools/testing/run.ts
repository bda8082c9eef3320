import { execa } from 'execa';
import { interruptible } from '../../common/interrupt.js';
import { packagePath, packageRoot } from '../../common/paths.js';
import { describeKind, KINDS, type Kind } from './kinds.js';

export interface TestOptions {
  readonly unit?: boolean;
  readonly long?: boolean;
  readonly kind?: Kind;
}

/** How long `npm test` takes on two cores. */
export const MINUTES = 30;

/** Runs vitest, and sets the exit code. `filters` are substrings of file paths. Without filters or a kind, types and lint come first. */
export async function test(options: TestOptions, filters: readonly string[]): Promise<void> {
  const isSelection = filters.length > 0 || options.kind !== undefined;
  if (!isSelection && !options.unit) {
    const suffix = options.long ? ', and the long tests take much longer' : '';
    console.log(`This takes about ${MINUTES} minutes on two cores${suffix}. Quick tests: npm run test:unit`);
  }
  if (!isSelection) await lint();
  // the log of a single kind names each test
  if (!(await vitest(kindsOf(options), [...(options.kind ? ['--reporter=verbose'] : []), ...filters])))
    process.exitCode = 1;
}

function kindsOf({ kind, unit, long }: TestOptions): Kind[] {
  if (kind) return [kind];
  return unit ? ['unit', 'frames'] : KINDS.filter((one) => long || !describeKind(one).extra);
}

/** Finds tests that depend on timing. Runs the tests with clusters several times while a core is busy. */
export async function stress(rounds: number, filters: readonly string[]): Promise<void> {
  const cpuHog = execa('sh', ['-c', 'while :; do :; done'], { reject: false, stdio: 'ignore' });
  let failedRounds = 0;
  try {
    for (let round = 1; round <= rounds; round++) {
      console.log(`round ${round} of ${rounds}`);
      if (!(await vitest(['process', 'cluster'], ['--reporter=dot', ...filters]))) failedRounds += 1;
    }
  } finally {
    cpuHog.kill('SIGKILL');
    await cpuHog;
  }
  console.log(`\n${rounds} rounds with one core kept busy, ${failedRounds} with failures`);
  if (failedRounds > 0) process.exitCode = 1;
}

export async function lint(): Promise<void> {
  if (!(await passes('tsc', ['--noEmit']))) process.exitCode = 1;
  if (!(await passes('biome', ['check', '--error-on-warnings', '.']))) process.exitCode = 1;
}

function vitest(kinds: readonly Kind[], args: readonly string[]): Promise<boolean> {
  return passes('vitest', ['run', ...kinds.map((kind) => `--project=${kind}`), ...args]);
}

function passes(program: string, args: readonly string[]): Promise<boolean> {
  return interruptible(async (cancelSignal) => {
    const options = { cwd: packageRoot, stdio: 'inherit', cancelSignal, reject: false } as const;
    return !(await execa(packagePath('node_modules/.bin', program), args, options)).failed;
  });
}
