// The order of the tests that `npm test` leaves out. Tests that compute use the CPU time that tests with clusters leave.

import { print } from '../../src/cli/terminal.js';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { packageRoot } from '../../src/common/paths.js';
import { useFastAllocator } from './allocator.js';
import { asDockerUser, type Runner } from './docker-user.js';
import { withFastCompose } from './fast-compose.js';
import { installFor } from './install.js';
import { describeKind, type Kind, runsAsDockerUser } from './kinds.js';
import { vitest, vitestWhenIdle } from './programs.js';
import { allSucceed, type Stage, stage } from './stages.js';

export interface Schedule {
  /** These start at once, at idle priority. */
  readonly computing: readonly Kind[];
  /** These follow them, once their programs are installed. */
  readonly computingWithPrograms: readonly Kind[];
  /** These run beside them, at normal priority. */
  readonly withTimers: readonly Kind[];
  /** These follow those with timers, one file at a time. */
  readonly withClusters: readonly Kind[];
  /** These run when all others have ended. */
  readonly quiet: readonly Kind[];
}

export function scheduleOf(kinds: readonly Kind[]): Schedule {
  const running = (how: string | undefined) => kinds.filter((kind) => describeKind(kind).runs === how);
  const needsPrograms = (kind: Kind) => describeKind(kind).needs !== undefined;
  return {
    computing: running('when idle').filter((kind) => !needsPrograms(kind)),
    computingWithPrograms: running('when idle').filter(needsPrograms),
    withTimers: running(undefined),
    withClusters: running('one at a time'),
    quiet: running('alone'),
  };
}

export async function runScheduled(kinds: readonly Kind[]): Promise<Stage[]> {
  // dry runs of commands read Compose files with Docker's Compose
  await installFor('cluster');
  // the checkout is copied for that user before any test writes to it
  return asDockerUser((dockerUser) =>
    withFastCompose((PATH) => {
      const runnerOf = (kind?: Kind): Runner => {
        const runner = kind && runsAsDockerUser(kind) ? dockerUser : { cwd: packageRoot };
        return kind === 'compose' ? runner : { ...runner, env: { ...runner.env, PATH } };
      };
      return runStages(kinds, runnerOf);
    }),
  );
}

/** Says who runs a kind of tests, and where. Without a kind, it is about those that run in parallel. */
type RunnerOf = (kind?: Kind) => Runner;

async function runStages(kinds: readonly Kind[], runnerOf: RunnerOf): Promise<Stage[]> {
  const schedule = scheduleOf(kinds);
  const allocatorEnv = await useFastAllocator();
  const installing = stage('installation', () => allSucceed(kinds.map((kind) => () => installFor(kind))));
  const inParallel = await allOrFirstError([
    runAtNormalPriority(schedule, installing, runnerOf),
    runWhenIdle(schedule, installing, { ...runnerOf().env, ...allocatorEnv }),
  ]);
  const installation = await installing;
  const stages = [installation, ...inParallel.flat()];
  if (installation.passed) return [...stages, ...(await runEach(schedule.quiet, runnerOf))];
  const notRun = kinds.filter((kind) => !schedule.computing.includes(kind));
  print(`Not run, for lack of programs: ${notRun.join(', ')}\n`);
  return stages;
}

async function runAtNormalPriority(
  { withTimers, withClusters }: Schedule,
  installing: Promise<Stage>,
  runnerOf: RunnerOf,
): Promise<Stage[]> {
  if (!(await installing).passed) return [];
  const { buildDatabaseImages, buildImages, buildPrograms } = await import(
    '../helpers/clusters/first-builds.js'
  );
  return [
    await stage('images and programs', () => allSucceed([buildImages, buildDatabaseImages, buildPrograms])),
    // no container may start meanwhile: each adds a network interface, and Chromium then aborts its requests, even to the loopback
    await stage(withTimers.join(', '), () => vitest(withTimers, [], runnerOf())),
    ...(await runEach(withClusters, runnerOf)),
  ];
}

async function runWhenIdle(
  { computing, computingWithPrograms }: Schedule,
  installing: Promise<Stage>,
  env: Runner['env'],
): Promise<Stage[]> {
  const run = (kinds: readonly Kind[]) =>
    stage(`${kinds.join(', ')} (in parallel, when idle)`, () => vitestWhenIdle(kinds, env));
  const stages = [await run(computing)];
  if ((await installing).passed) stages.push(await run(computingWithPrograms));
  return stages;
}

async function runEach(kinds: readonly Kind[], runnerOf: RunnerOf): Promise<Stage[]> {
  const stages: Stage[] = [];
  for (const kind of kinds) stages.push(await stage(kind, () => vitest([kind], [], runnerOf(kind))));
  return stages;
}
