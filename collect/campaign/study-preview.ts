// What can be said of a study before anything is installed or started.

import { counted } from '../../src/common/counted.js';
import { UserError } from '../../src/common/errors.js';
import { bytes } from '../../src/common/quantities.js';
import { textTable } from '../../src/common/table.js';
import type { PlannedRun } from '../model/planned-run.js';
import { systemOf } from '../model/system.js';
import { describePlan } from '../planning/plan.js';
import {
  configurationsOf,
  countClusters,
  designOf,
  type Study,
  type StudyConfiguration,
} from '../study/configurations.js';
import { formatFaultLevel } from '../study/fault-table.js';
import { interleavedConfigurations } from '../study/trial.js';
import { type Campaign, systemsOf } from './campaign.js';
import { expectedDurationS, formatDuration } from './progress.js';
import { clustersThatFit, estimateClusterMB, TimeLeft } from './study-size.js';

const MIB = 2 ** 20;

/** @throws UserError if not even one cluster fits */
export function requireMemory(campaign: Campaign, freeBytes: number): void {
  const { study } = campaign;
  if (!study) return;
  for (const run of systemsOf(campaign)) {
    const neededBytes = MIB * estimateClusterMB(run, study);
    if (neededBytes > freeBytes)
      throw new UserError(
        `a cluster of ${systemOf(run).label} needs about ${bytes(neededBytes)} of memory, but ${bytes(freeBytes)} are free: lower client.keys, client.value_bytes or nodes`,
      );
  }
}

/** The text of --dry-run: the resolved study, each system's configurations and memory, and the time. */
export function describeCampaign(campaign: Campaign, freeBytes: number): string {
  const { study, runs } = campaign;
  const wholeRunsS = expectedDurationS(runs);
  if (!study) return `${describePlan(runs)}\nTime: about ${formatDuration(wholeRunsS)}.\n`;
  const systems = systemsOf(campaign);
  const trialsS = systems.reduce((sum, run) => sum + new TimeLeft(run, study, study.trials).seconds, 0);
  return [
    study.file?.replace(/^#.*\n/, ''),
    ...systems.map((run) => describeSystem(run, study, freeBytes)),
    `Time: about ${formatDuration(trialsS + wholeRunsS)} for ${counted(study.trials, 'trial')}, without building images. It is corrected as runs are timed.\n`,
  ].join('\n');
}

function describeSystem(run: PlannedRun, study: Study, freeBytes: number): string {
  const system = systemOf(run);
  const { client, crash } = designOf(study);
  const configurations = configurationsOf(system, study);
  const loadOf = ({ turns }: StudyConfiguration) =>
    [turns.read > 0 && 'reads', turns.write > 0 && 'writes'].filter(Boolean).join(', ');
  const rows = configurations.map((configuration) => ({
    fault: configuration.fault ? formatFaultLevel(configuration.fault) : configuration.name,
    role: configuration.fault?.role,
    workers: configuration.workers,
    load: client.mix ? 'mixed' : loadOf(configuration),
  }));
  const crashLoad = `${crash.client.rate} requests/s, ${counted(crash.trials, 'run')}`;
  rows.push({
    fault: 'crash',
    role: system.can('leader') ? 'leader' : 'node',
    workers: crash.workers,
    load: crashLoad,
  });
  const clusterMB = estimateClusterMB(run, study);
  const wanted = Math.max(1, countClusters(interleavedConfigurations(configurations, study)));
  const clusters = Math.min(wanted, clustersThatFit(clusterMB, freeBytes));
  return [
    `${system.label}${system.debian ? ` (${system.debian})` : ''}, ${counted(system.nodes.length, 'node')}:\n`,
    textTable(['fault', 'role', 'workers', 'load'], rows),
    `Memory: about ${bytes(clusters * clusterMB * MIB)}, for ${counted(clusters, 'cluster')} at a time; ${bytes(freeBytes)} are free.\n`,
  ].join('');
}
