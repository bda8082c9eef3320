import { UserError } from '../common/errors.js';
import { Interrupted } from '../common/interrupt.js';
import { indent } from '../common/say.js';
import { aptInstall, aptUpdate } from './command.js';
import { canInstall, type Host } from './host.js';

export type Say = (message: string) => void;

export interface Requirement {
  readonly name: string;
  readonly needs?: Requirement;
  /** Returns what is installed, such as a version or a path; null if the requirement is not met. */
  check(host: Host): Promise<string | null>;
  /** Returns the missing Debian packages. Called after `apt-get update`, and only if apt can install packages. */
  packages(host: Host): Promise<string[]>;
  /** Does what apt cannot do, such as starting Docker. Returns undefined on success, or else what is wrong and what the user can do. */
  fixOrExplain(host: Host, say: Say): Promise<string | undefined>;
}

/** Installs all missing packages at once if apt can be used, and then meets the other requirements one by one. */
export async function satisfy(requirements: readonly Requirement[], host: Host, say: Say) {
  const initialChecks = await Promise.all(requirements.map((requirement) => requirement.check(host)));
  const missing = requirements.filter((_, i) => initialChecks[i] === null);
  const problems = new Map<Requirement, string>();

  const canUseApt = missing.length > 0 && canInstall(host);
  const aptProblem = canUseApt ? await problemOf(installPackages(missing, host, say)) : undefined;
  for (const requirement of missing) {
    if (requirement.needs && problems.has(requirement.needs)) {
      problems.set(requirement, `needs the ${requirement.needs.name} first`);
      continue;
    }
    // an installed package or an earlier requirement may already have met this one
    if ((await requirement.check(host)) !== null) continue;
    const problem = await problemOf(requirement.fixOrExplain(host, say));
    if (problem) problems.set(requirement, problem);
  }
  if (problems.size > 0) {
    const list = [...problems].map(([{ name }, problem]) => `${name}\n${indent(problem)}`);
    const paragraphs = ['some requirements are still missing:', aptProblem, ...list];
    throw new UserError(paragraphs.filter(Boolean).join('\n\n'));
  }
  return Promise.all(
    requirements.map(async (requirement, i) => ({
      name: requirement.name,
      description: initialChecks[i] ?? (await requirement.check(host)) ?? '',
    })),
  );
}

async function installPackages(missing: readonly Requirement[], host: Host, say: Say): Promise<undefined> {
  await aptUpdate(host);
  const lists = await Promise.all(missing.map((requirement) => requirement.packages(host)));
  const packages = new Set(lists.flat());
  if (packages.size === 0) return;
  say(`installing ${[...packages].join(', ')} with apt …`);
  await aptInstall(host, [...packages]);
}

async function problemOf(work: Promise<string | undefined>): Promise<string | undefined> {
  return work.catch((error) => {
    if (error instanceof UserError && !(error instanceof Interrupted)) return error.message;
    throw error;
  });
}
