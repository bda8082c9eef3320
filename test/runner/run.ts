import { execa } from 'execa';
import { Exit, print } from '../../src/cli/terminal.js';
import { asDockerUser } from './docker-user.js';
import { collectFailures } from './failures.js';
import { installFor } from './install.js';
import {
  chooseKinds,
  DEFAULT_KINDS,
  type Kind,
  notRunText,
  runsAsDockerUser,
  type TestOptions,
} from './kinds.js';
import { brokenLinksOfRepository } from './links.js';
import { passes, vitest } from './programs.js';
import { runScheduled } from './schedule.js';
import { stage } from './stages.js';

const SLOWEST_FILES = '--reporter=./test/runner/slowest-reporter.ts';

/** `filters` are substrings of file paths. Without filters or a kind, links, types and lint come first. */
export async function test(options: TestOptions, filters: readonly string[]): Promise<void> {
  const kinds = chooseKinds(options, filters.length > 0);
  // the log of a single kind names each test
  if (options.kind) {
    await installFor(options.kind);
    return requireAll(await runKind(options.kind, ['--reporter=verbose', SLOWEST_FILES, ...filters]));
  }
  if (filters.length > 0) return requireAll(await vitest(kinds, filters));
  using failures = collectFailures();
  const stages = options.rest ? [] : [await stage('links, types and lint', staticChecks)];
  const quick = kinds.filter((kind) => DEFAULT_KINDS.includes(kind));
  const others = kinds.filter((kind) => !quick.includes(kind));
  if (quick.length > 0) stages.push(await stage(quick.join(', '), () => vitest(quick, [])));
  if (others.length > 0) {
    stages.push(...(await runScheduled(others)));
    print(`\nTime by stage:\n${stages.map(({ line }) => `  ${line}`).join('')}`);
  }
  if (!options.rest) print(notRunText(kinds));
  const allPassed = stages.every(({ passed }) => passed);
  if (!allPassed) print(`A stage has FAILED: see above.\n${failures.read()}`);
  requireAll(allPassed);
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
      if (!(await vitest(['process', 'compose', 'cluster', 'timed'], ['--reporter=dot', ...filters])))
        failedRounds += 1;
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
