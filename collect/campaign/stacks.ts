import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { RELEASE_NAMES } from '../../src/vocabulary/databases.js';
import { DEFAULT_RUNTIME } from '../../src/vocabulary/runtimes.js';
import { hasCompose } from '../docker/compose-command.js';
import type { StackFile } from '../model/stack.js';
import { systemOf } from '../model/system.js';
import { readCompose } from '../stacks/compose/read.js';
import { describeStack, describeStacks, fingerprintOf } from '../stacks/describe.js';
import { type Campaign, systemsOf } from './campaign.js';
import type { CollectOptions } from './options.js';

/** The stacks of a campaign, by release. */
export type Stacks = Readonly<Record<string, StackFile>>;

/** Reads the stacks that the option --stack names. */
export async function readStacks(
  options: Pick<CollectOptions, 'stack' | 'runtime' | 'releases' | 'builds'>,
): Promise<Stacks> {
  const { stack: files = [], runtime = DEFAULT_RUNTIME, releases = [], builds = {} } = options;
  if (files.length > 0 && runtime !== 'compose' && runtime !== 'attached')
    throw new UserError(
      `--stack needs the runtime compose, because a stack runs in containers on this machine: leave out ${runtime === 'hosts' ? '--hosts and ' : ''}--runtime ${runtime}`,
    );
  const builtIns = [...releases.filter((one) => RELEASE_NAMES.includes(one)), ...Object.keys(builds)];
  const stacks = await describeStacks(
    files,
    builtIns.map((release) => systemOf({ release }).label),
  );
  const clash = stacks.find(({ description }) => description.database in builds);
  if (clash)
    throw new UserError(
      `--build ${clash.description.database}=… has the name of the stack ${clash.path}: give the build another name`,
    );
  return Object.fromEntries(stacks.map((stack) => [stack.description.database, stack]));
}

/** Refuses a Compose file that lacks a node, or cannot be isolated. Returns false if that cannot be checked yet, because Compose is missing. */
export async function checkComposeFiles(stacks: Stacks): Promise<boolean> {
  const files = Object.values(stacks).filter(({ description }) => !description.cluster);
  if (files.length > 0 && !(await hasCompose())) return false;
  await Promise.all(files.map((stack) => readCompose(stack)));
  return true;
}

/** Returns the field `stacks` of campaign.json. */
export async function recordStacks(stacks: Stacks): Promise<NonNullable<Campaign['stacks']>> {
  const entries = Object.entries(stacks).map(async ([release, stack]) => {
    return [release, { path: stack.path, fingerprint: await fingerprintOf(stack) }] as const;
  });
  return Object.fromEntries(await Promise.all(entries));
}

/**
 * Finds the stacks of a campaign that is resumed.
 * @param files the option --stack. It need not be repeated, but tells where a stack is if its folder has moved
 * @throws UserError if a stack is not what it was when the campaign was planned
 */
export async function findPlannedStacks(campaign: Campaign, folder: string, files: readonly string[] = []) {
  const planned = Object.entries(campaign.stacks ?? {});
  const newPaths = new Map<string, string>();
  for (const file of files.filter((one) => !planned.some(([, { path }]) => path === resolve(one)))) {
    const stack = await describeStack(file);
    const fingerprint = await fingerprintOf(stack);
    const [release] =
      planned.find(([name, one]) => one.fingerprint === fingerprint && !newPaths.has(name)) ?? [];
    if (release === undefined)
      throw new UserError(
        `the campaign in ${folder} was planned without the stack ${file}: start a new campaign with another --out`,
      );
    newPaths.set(release, stack.path);
  }
  const stacks: Record<string, StackFile> = {};
  for (const [release, { path: plannedPath, fingerprint }] of planned) {
    const path = newPaths.get(release) ?? plannedPath;
    if (!existsSync(path))
      throw new UserError(
        `the campaign in ${folder} needs the stack ${path}, which is gone: if it has moved, give its new path with --stack`,
      );
    stacks[release] = {
      path,
      description: systemsOf(campaign).find((run) => run.release === release)!.stack!,
    };
    if ((await fingerprintOf(stacks[release])) !== fingerprint)
      throw new UserError(
        `${path}, a file that it imports, or its Compose file has changed since the campaign in ${folder} was planned: restore the files, or start a new campaign with another --out`,
      );
  }
  return stacks;
}
