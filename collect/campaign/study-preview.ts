// What can be said of a study before anything is installed or started.

import { counted } from '../../src/common/counted.js';
import { UserError } from '../../src/common/errors.js';
import { bytes } from '../../src/common/quantities.js';
import { textTable } from '../../src/common/table.js';
import { FAULTS } from '../../src/vocabulary/faults.js';
import { voterCountOf } from '../model/node-roles.js';
import { type System, systemOf } from '../model/system.js';
import { describePlan } from '../planning/plan.js';
import { configurationsOf, countClusters, type StudyConfiguration } from '../study/configurations.js';
import { type FaultLevel, formatFaultLevel } from '../study/fault-table.js';
import { describeStudyDisks } from '../study/study-disks.js';
import { interleavedConfigurations } from '../study/trial.js';
import { type Campaign, systemsOf } from './campaign.js';
import { mustChooseCpuBudget } from './cpu-budget.js';
import { expectedDurationS, formatDuration } from './progress.js';
import { clustersThatFit, estimateClusterMB, NEW_TRIAL, storingSeconds, TimeLeft } from './study-size.js';
import { pinnedRolesOf, type Subject, subjectsOf } from './subjects.js';

const MIB = 2 ** 20;

/** @throws UserError if not even one cluster fits */
export function requireMemory(campaign: Campaign, freeBytes: number): void {
  for (const subject of subjectsOf(campaign)) {
    const neededBytes = MIB * estimateClusterMB(subject);
    if (neededBytes > freeBytes)
      throw new UserError(
        `a cluster of ${systemOf(subject).label} needs about ${bytes(neededBytes)} of memory, but ${bytes(freeBytes)} are free: lower client.keys, client.value_bytes or nodes`,
      );
  }
}

/** The text of --dry-run: the resolved study, each system's configurations and memory, and the time. */
export function describeCampaign(campaign: Campaign, freeBytes: number, isOnHosts = false): string {
  const { study, runs } = campaign;
  const wholeRunsS = expectedDurationS(runs);
  if (!study) {
    const names = systemsOf(campaign).map((system) => nameOf(systemOf(system)));
    return `Runs of ${names.join(', ')}:\n${describePlan(runs)}\nTime: about ${formatDuration(wholeRunsS)}.\n`;
  }
  const subjects = subjectsOf(campaign);
  let totalS = wholeRunsS;
  let storingS = 0;
  for (const subject of subjects) {
    const { seconds, clusters } = new TimeLeft(subject, Array(study.trials).fill(NEW_TRIAL));
    totalS += seconds;
    storingS += clusters * storingSeconds(subject);
  }
  const storingNote =
    `About ${formatDuration(storingS)} of it is a guess for storing the keys in each new cluster. ` +
    'To save time, lower client.keys, or with kind: write set preload: false.\n';
  return [
    study.file?.replace(/^#.*\n/, ''),
    ...subjects.map((subject) => describeSubject(subject, freeBytes)),
    `Disks: ${describeStudyDisks(study, isOnHosts)}.`,
    ...(mustChooseCpuBudget(campaign) ? ['CPUs: if writes fill them, each node gets an equal budget.'] : []),
    `Time: about ${formatDuration(totalS)} for ${counted(study.trials, 'trial')}, without building images. It is corrected as runs are timed.\n${storingS > totalS / 4 ? storingNote : ''}`,
  ].join('\n');
}

function describeSubject(subject: Subject, freeBytes: number): string {
  const { study } = subject;
  const system = systemOf(subject);
  const { client, crash } = study.design;
  const configurations = configurationsOf(system, study);
  const loadOf = ({ turns }: StudyConfiguration) =>
    [turns.read > 0 && 'reads', turns.write > 0 && 'writes'].filter(Boolean).join(', ');
  const rows = configurations.map((configuration) => ({
    fault: configuration.fault ? describeLevel(configuration.fault) : configuration.name,
    role: configuration.fault?.role,
    workers: configuration.workers,
    load: client.mix ? 'mixed' : loadOf(configuration),
  }));
  if (crash)
    rows.push({
      fault: 'crash',
      role: system.can('leader') ? 'leader' : 'node',
      workers: crash.workers,
      load: `${study.hasDefaultCrashRate ? 'up to ' : ''}${crash.client.rate} requests/s, ${counted(crash.trials, 'run')}`,
    });
  const clusterMB = estimateClusterMB(subject);
  const wanted = Math.max(1, countClusters(interleavedConfigurations(configurations, study)));
  const clusters = Math.min(wanted, clustersThatFit(clusterMB, freeBytes));
  return [
    `${[nameOf(system), ...describeNodes(subject)].join(', ')}:\n`,
    textTable(['fault', 'role', 'workers', 'load'], rows),
    `Memory: about ${bytes(clusters * clusterMB * MIB)}, for ${counted(clusters, 'cluster')} at a time; ${bytes(freeBytes)} are free.\n`,
  ].join('');
}

const nameOf = ({ label, debian }: System): string => (debian ? `${label} (${debian})` : label);

function describeLevel(level: FaultLevel): string {
  const isZero = level.amount !== undefined && level.amount === FAULTS[level.kind].zeroLevelSeverity;
  return `${formatFaultLevel(level)}${isZero ? ' (overhead of the injector)' : ''}`;
}

/** Such as `5 nodes, 3 voters`. Who votes in PostgreSQL or a user's system is up to that system. */
function describeNodes(subject: Subject): string[] {
  const system = systemOf(subject);
  const { nodes, can } = system;
  const parts = [counted(nodes.length, 'node')];
  if (can('more-voters')) parts.push(counted(voterCountOf(subject.nodeSettings), 'voter'));
  const { pinned } = subject.study.design;
  for (const role of pinnedRolesOf(subject))
    parts.push(`${role} on CPU ${pinned?.[role]} (also in the baseline)`);
  if (pinned)
    parts.push(pinned.others ? `the rest on CPUs ${pinned.others}` : 'the rest on the hogs’ CPUs too');
  const named = subject.combination?.label.split(', ') ?? [];
  return parts.filter((part) => !named.includes(part));
}
