// Finds what a study file asks that its schema cannot refuse, or could not explain.

import { UserError } from '../../src/common/errors.js';
import { parseFaultLevel, STUDY_FAULTS } from './fault-table.js';
import { levelsOf } from './stated-faults.js';
import type { StudyFile } from './study-schema.js';

const USE_SCENARIO = 'To make the file a scenario, give it a workload, as in collect/scenarios';
const OPEN_LOOP_FIELDS = ['arrivals', 'rate', 'spacing'];
const TIMING_FIELDS = ['inject_at', 'lift_at', 'for', 'flaps'];

/** Finds the questions that only a scenario can ask. @param fields not yet checked by the schema */
export function findScenarioQuestions(fields: { client?: unknown; faults?: unknown }): string[] {
  const problems: string[] = [];
  const openLoopField = OPEN_LOOP_FIELDS.find((name) => name in Object(fields.client));
  if (openLoopField)
    problems.push(`client.${openLoopField}: a study runs only closed loops. ${USE_SCENARIO}/capacity.yml`);

  const faults: unknown[] = [fields.faults].flat();
  const isSeveral = (fault: unknown) => Array.isArray(fault) || /\+ *[a-z]/.test(String(fault));
  if (faults.some((fault) => isSeveral(fault) || isSeveral(Object(fault).kind)))
    problems.push(
      `faults: a study injects one fault at a time. ${USE_SCENARIO}/busy-leader-slow-follower.yml`,
    );
  const timingField = TIMING_FIELDS.find((name) => faults.some((fault) => name in Object(fault)));
  if (timingField)
    problems.push(
      `faults: a study holds each fault for a whole run, so it has no ${timingField}. ${USE_SCENARIO}/network-delay.yml`,
    );
  return problems;
}

export function findConflicts({ kind, client = {}, crash, faults = [], dqlite }: StudyFile): string[] {
  const problems: string[] = [];
  if (kind && client.mix) problems.push('expected kind or client.mix, received both');
  for (const name of ['mix', 'value_bytes'] as const) {
    if (Array.isArray(client[name]) && crash && crash.client?.[name] !== undefined)
      problems.push(`crash.client.${name}: leave it out, because client.${name} is a list`);
  }
  for (const fault of faults) problems.push(...problemsOf('faults', () => levelsOf(fault)));
  for (const text of dqlite?.read_faults ?? [])
    problems.push(...problemsOf('dqlite.read_faults', () => requireLeaderFault(text)));
  return problems;
}

function requireLeaderFault(text: string): void {
  if (STUDY_FAULTS[parseFaultLevel(text).kind].onlyOn === 'follower')
    throw new UserError(`expected a fault that leaves the leader running, received ${text}`);
}

function problemsOf(field: string, check: () => unknown): string[] {
  try {
    check();
    return [];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return [`${field}: ${error.message}`];
  }
}
