// If writes fill the CPUs, a follower that crashes or slows down leaves its CPU time to the other nodes, and writes get
// faster. The nodes then get equal budgets.

import { parseDocument } from 'yaml';
import { maxCpuUse } from '../../src/vocabulary/cpu-use.js';
import type { System } from '../model/system.js';
import { type CpuUse, configurationsOf, type Study, slicesPerRound } from './configurations.js';

export interface MeasuredSystem {
  readonly system: System;
  readonly study: Study;
  readonly use: CpuUse;
}

/** The rest is for the load generator and the disks. A fixed fraction gives repeated studies the same budget. */
const FRACTION_FOR_NODES = 0.75;
const STEPS_PER_CPU = 20;

/** Only a fault that leaves the leader alone can speed up the writes. */
export function canInheritCpuTime(system: System, study: Study): boolean {
  const hitsPeers = configurationsOf(system, study).some(
    (configuration) =>
      configuration.fault &&
      configuration.fault.role !== 'leader' &&
      slicesPerRound(configuration, 'write') > 0,
  );
  return hitsPeers && system.can('peers');
}

/**
 * Returns the cores that each node gets, or undefined if no system fills the CPUs. All systems and settings get the same,
 * so that their rates can be compared.
 */
export function chooseCpuBudget(all: readonly MeasuredSystem[], cpuCount: number): number | undefined {
  const fillsCpus = ({ system, study, use }: MeasuredSystem) => {
    const limit = maxCpuUse(study.design.nodes?.flush_ms !== undefined);
    return canInheritCpuTime(system, study) && use.nodes + use.others > limit * cpuCount;
  };
  if (!all.some(fillsCpus)) return undefined;
  const shares = all.map(({ system, use }) => {
    const available = Math.min(FRACTION_FOR_NODES * cpuCount, cpuCount - use.others);
    return available / system.nodes.length;
  });
  return Math.max(1, Math.floor(STEPS_PER_CPU * Math.min(...shares))) / STEPS_PER_CPU;
}

/** A CPU limit replaces the budget, so it only slows a node if it is lower. */
export function whyBudgetConflicts(all: readonly MeasuredSystem[], budget: number): string | undefined {
  const faults = all.flatMap(({ system, study }) =>
    configurationsOf(system, study).flatMap(({ fault }) => fault ?? []),
  );
  const limit = faults.find(({ kind, amount = 0 }) => kind === 'cpu-limit' && amount >= budget)?.amount;
  if (limit === undefined) return undefined;
  return `cpu-limit:${limit} is not below the ${budget} that each could get. Choose lower limits, or raise cpus`;
}

/** The text of a study's stored file, which states the budget that it chose. */
export function storedFileOf({ file, cpuBudget }: Study): string | undefined {
  if (file === undefined || cpuBudget === undefined) return file;
  const document = parseDocument(file);
  document.setIn(['nodes', 'cpus'], cpuBudget);
  return document.toString({ lineWidth: 0 });
}
