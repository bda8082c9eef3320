import { createHash } from 'node:crypto';
import { systemOf } from '../../../collect/model/system.js';
import type { Study } from '../../../collect/study/settings.js';
import { UserError } from '../../common/errors.js';
import type { FaultKind } from '../../vocabulary/faults.js';
import type { readSystems } from '../systems.js';

export type Systems = Awaited<ReturnType<typeof readSystems>>;

export const STUDY = { trials: 5, seconds: { read: 34, write: 11 } };

/** A machine that can run one of these scenarios can inject its fault in a study. */
export const PROBES: Readonly<Record<string, FaultKind>> = {
  'reproduce/slow-cpu-follower': 'cpu-limit',
  'reproduce/memory-leader': 'memory-limit',
};
const LEADER_CRASH = 'reproduce/leader-killed';
/** For the figures of single requests. */
const OF_REQUESTS = ['reproduce/requests-delay', 'reproduce/requests-baseline'];
/** dqlite's whole runs have so light a load that all of them fit side by side. */
const DQLITE_JOBS = 6;

export const isOnlyDqlite = ({ names }: Systems): boolean => names.every((name) => name === 'dqlite');

/** The scenarios to try on the machine: the whole runs, and `PROBES`. */
export function studyScenarios(systems: Systems): string[] {
  return [LEADER_CRASH, ...(isOnlyDqlite(systems) ? OF_REQUESTS : []), ...Object.keys(PROBES)];
}

/** @param runnable those of `studyScenarios` that this machine can run */
export function studyPlan(systems: Systems, runnable: readonly string[], trials = STUDY.trials) {
  const { releases, files } = systems;
  const isDqlite = isOnlyDqlite(systems);
  const without = Object.entries(PROBES).flatMap(([name, kind]) => (runnable.includes(name) ? [] : kind));
  const study: Study = { ...STUDY, trials, without };
  return {
    study,
    scenarios: runnable.filter((name) => !(name in PROBES)),
    // the runtime chooses dqlite's release
    ...(!isDqlite && releases.length > 0 && { releases }),
    stack: files,
    hitFirstNode: true,
    jobs: isDqlite ? DQLITE_JOBS : ('auto' as const),
    trials: 1,
    durationS: 1, // the scenarios and the systems say how long a whole run must be
  };
}

/** Returns what the stacks cannot do, a line for each. @throws UserError for a stack that cannot be measured so */
export function limitsOfStacks({ stacks }: Systems): string[] {
  return Object.entries(stacks).flatMap(([release, { path, description: stack }]) => {
    if (stack.cluster)
      throw new UserError(
        `${path} is a cluster that you run, and its CPU time and memory cannot be limited from here: give the stack of a Compose file, or use the command failover`,
      );
    if (stack.load)
      throw new UserError(
        `${path} brings its own load, which cannot take turns with other settings: give the stack connect() with read and write, or use the command failover`,
      );
    const { label, nodes, can } = systemOf({ release, stack });
    return [
      !can('leader') && `${label} has no leader, so the plots show faults on one node, ${nodes[0]}`,
      !can('peers') && `${label} has only one node, so there are no plots of a follower`,
      !can('reads') && `${label} has no reads, so the plots show only writes`,
    ].filter((line) => line !== false);
  });
}

/** The name of a campaign, with `quick-` and `-process`, may have 41 characters. */
const MAX_NAME_LENGTH = 27;

/** The part of the campaign's name that tells its systems. Empty for dqlite alone. */
export function systemsName(systems: Systems): string {
  if (isOnlyDqlite(systems)) return '';
  const whole = systems.names.join('-');
  const plain = whole.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  if (plain === whole && plain.length <= MAX_NAME_LENGTH) return plain;
  return `${plain.slice(0, MAX_NAME_LENGTH - 7)}-${createHash('sha256').update(whole).digest('hex').slice(0, 6)}`;
}
