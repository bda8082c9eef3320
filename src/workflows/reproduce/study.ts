import { createHash } from 'node:crypto';
import { systemOf } from '../../../collect/model/system.js';
import type { Study } from '../../../collect/study/settings.js';
import { MIN_RUN_S } from '../../../collect/study/unbroken-run.js';
import { UserError } from '../../common/errors.js';
import type { FaultKind } from '../../vocabulary/faults.js';
import type { readSystems } from '../systems.js';

export type Systems = Awaited<ReturnType<typeof readSystems>>;

export const STUDY = { trials: 3, seconds: { read: 48, write: MIN_RUN_S }, unbroken: ['write'] } as const;

/** What the user can choose of a study. */
export interface StudyChoices extends Pick<Study, 'faults' | 'kind'> {
  trials?: number;
  writeSeconds?: number;
}

/** A machine that can run one of these scenarios can inject its fault in a study. */
export const PROBES: Readonly<Record<string, FaultKind>> = {
  'reproduce/slow-cpu-follower': 'cpu-limit',
  'reproduce/memory-leader': 'memory-limit',
  'reproduce/requests-delay': 'network-delay',
};
const LEADER_CRASH = 'reproduce/leader-killed';

export const isOnlyDqlite = ({ names }: Systems): boolean => names.every((name) => name === 'dqlite');

/** The scenarios to try on the machine: the whole runs, and `PROBES`. */
export function studyScenarios({ faults }: StudyChoices = {}): string[] {
  const isWanted = (name: string) => faults?.some(({ kind }) => kind === PROBES[name]) ?? true;
  return [LEADER_CRASH, ...Object.keys(PROBES).filter(isWanted)];
}

/** @throws UserError if the options ask for another study than the one that has begun */
export function requireSameStudy(
  { faults, kind, writeSeconds }: StudyChoices,
  begun: Study | undefined,
  folder: string,
): void {
  const options = {
    '--faults': [faults, begun?.faults],
    '--kind': [kind, begun?.kind],
    '--write-seconds': [writeSeconds, begun?.unbroken && begun.seconds.write],
  };
  for (const [option, [given, earlier]] of Object.entries(options))
    if (
      JSON.stringify(given) !== JSON.stringify(earlier) &&
      (given !== undefined || option !== '--write-seconds')
    )
      throw new UserError(
        `the study in ${folder} was begun with another ${option}. Repeat its options to continue it, choose another --out, or add --fresh`,
      );
}

/** @param runnable those of `studyScenarios` that this machine can run */
export function studyPlan(systems: Systems, runnable: readonly string[], choices: StudyChoices = {}) {
  const { releases, files } = systems;
  const { trials = STUDY.trials, writeSeconds: write = STUDY.seconds.write, faults, kind } = choices;
  const isDqlite = isOnlyDqlite(systems);
  const without = Object.entries(PROBES).flatMap(([name, fault]) => (runnable.includes(name) ? [] : fault));
  const study: Study = { ...STUDY, seconds: { ...STUDY.seconds, write }, trials, faults, kind, without };
  return {
    study,
    scenarios: runnable.filter((name) => !(name in PROBES)),
    // the runtime chooses dqlite's release
    ...(!isDqlite && releases.length > 0 && { releases }),
    stack: files,
    hitFirstNode: true,
    trials: 1,
    durationS: 1, // the scenarios and the systems say how long a whole run must be
  };
}

/** Returns what the stacks cannot do, a line for each. @throws UserError for a stack that cannot be measured so */
export function limitsOfStacks({ stacks }: Systems, { kind }: StudyChoices = {}): string[] {
  return Object.entries(stacks).flatMap(([release, { path, description: stack }]) => {
    if (stack.cluster)
      throw new UserError(
        `${path} is a cluster that you run, and its CPU time and memory cannot be limited from here: give the stack of a Compose file, or use the command failover`,
      );
    if (stack.load)
      throw new UserError(
        `${path} brings its own load, which cannot be interleaved with other configurations: give the stack connect() with read and write, or use the command failover`,
      );
    const { label, nodes, can } = systemOf({ release, stack });
    if (kind === 'read' && !can('reads')) throw new UserError(`${label} has no reads: leave out --kind read`);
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
