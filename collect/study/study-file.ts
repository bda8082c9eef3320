// Reads and checks a study file. study-schema.ts lists its fields.

import type { z } from '../../src/common/bundled/zod.js';
import { UserError } from '../../src/common/errors.js';
import { parseYaml } from '../../src/common/parse-yaml.js';
import { readText } from '../../src/common/read-text.js';
import { indent } from '../../src/common/say.js';
import type { ClientSettings } from '../model/client-settings.js';
import { normalizeInput } from '../reading/normalize-input.js';
import { describeYamlError } from '../reading/read-scenario.js';
import { describeIssue } from '../reading/scenario-issue.js';
import { parseFaultLevel, STUDY_FAULTS } from './fault-table.js';
import { FIELD_NAMES, studySchema } from './study-schema.js';

/** Only the fields that the file states. */
export interface StudyFile extends Omit<z.infer<typeof studySchema>, 'client' | 'crash'> {
  client?: Partial<ClientSettings>;
  crash?: { trials?: number; workers?: number; client?: Partial<ClientSettings> };
}

export function readStudyFile(path: string): StudyFile {
  return parseStudyFile(readText(path), path);
}

/** @throws UserError with the field, the expected and the received value */
export function parseStudyFile(text: string, path: string): StudyFile {
  const fields = parseFields(text, path);
  const wrongFileReason = whyOtherTypeOfFile(Object(fields), path);
  if (wrongFileReason) throw invalidStudyError(path, [wrongFileReason]);

  const file = applySchema(fields, path);
  const problems = [...findConflicts(file), ...findFaultProblems(file)];
  if (problems.length > 0) throw invalidStudyError(path, problems);
  return file;
}

function parseFields(text: string, path: string): unknown {
  try {
    // a YAML document may also be a scalar or empty. Object() wraps such a value, and valueOf() unwraps it
    const fields = Object(parseYaml(text.replaceAll('\u00a0', ' ')));
    if (Array.isArray(fields.faults)) fields.faults = fields.faults.flatMap(toFaultTexts);
    return normalizeInput(fields.valueOf(), Object.values(FIELD_NAMES).flat());
  } catch (error) {
    throw new UserError(`${path}: ${describeYamlError(error as Error, text, 'study')}`, { cause: error });
  }
}

/** YAML reads `cpu-limit: 0.5`, with a space, as an object. This turns it back into `cpu-limit:0.5`. */
function toFaultTexts(entry: unknown): unknown[] {
  if (typeof entry !== 'object' || entry === null) return [entry];
  return Object.entries(entry).flatMap(([faultType, value]) => {
    const levels: unknown[] = Array.isArray(value) ? value : [value];
    return levels.map((level) => `${faultType}:${level}`);
  });
}

function whyOtherTypeOfFile(
  fields: { question?: unknown; services?: unknown },
  path: string,
): string | undefined {
  if (Object.keys(fields).length === 0) return 'it has no fields. collect/study.yml is an example';
  if (fields.question) return `it is a scenario. To run it, type: npm run collect -- ${path}`;
  if (fields.services)
    return 'it is a Compose file. Give the TypeScript driver that names it: see docs/stacks.md';
  return undefined;
}

function applySchema(fields: unknown, path: string): StudyFile {
  const result = studySchema.safeParse(fields, { reportInput: true });
  if (!result.success) {
    const problems = result.error.issues.flatMap((issue) => describeIssue(issue, fields, FIELD_NAMES));
    throw invalidStudyError(path, problems);
  }
  const file: StudyFile = result.data;
  const stated = fields as StudyFile;
  // without brackets, `systems: dqlite, etcd` is a single string
  if (file.systems) file.systems = file.systems.flatMap((names) => names.trim().split(/,\s+/));
  if (file.client) file.client = withoutDefaults(file.client, stated.client);
  if (file.crash?.client) file.crash.client = withoutDefaults(file.crash.client, stated.crash?.client);
  return file;
}

/** The client's schema fills in the defaults of a scenario, which differ from those of a study. */
function withoutDefaults(client: Partial<ClientSettings>, stated: object = {}): Partial<ClientSettings> {
  return Object.fromEntries(Object.entries(client).filter(([name]) => name in stated));
}

function findConflicts({ kind, client, nodes }: StudyFile): string[] {
  const problems: string[] = [];
  if (kind && client?.mix) problems.push('expected kind or client.mix, received both');
  if (typeof nodes === 'object') {
    const { count = 3, voters = 3 } = nodes;
    if (voters > count)
      problems.push(`nodes.voters: expected at most nodes.count (${count}), received ${voters}`);
  }
  return problems;
}

function findFaultProblems({ faults = [], dqlite }: StudyFile): string[] {
  const problems: string[] = [];
  for (const text of faults) {
    const reason = whyInvalidFault(text);
    if (reason) problems.push(`faults: ${reason}`);
  }
  for (const text of dqlite?.read_faults ?? []) {
    const reason = whyInvalidFault(text) ?? whyNotOnLeader(text);
    if (reason) problems.push(`dqlite.read_faults: ${reason}`);
  }
  return problems;
}

function whyInvalidFault(text: string): string | undefined {
  try {
    parseFaultLevel(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return error.message;
  }
}

function whyNotOnLeader(text: string): string | undefined {
  const { kind } = parseFaultLevel(text);
  if (STUDY_FAULTS[kind].onlyOn !== 'follower') return undefined;
  return `expected a fault that leaves the leader running, received ${text}`;
}

function invalidStudyError(path: string, problems: readonly string[]): UserError {
  return new UserError(`${path} is not a study:\n${indent(problems.join('\n'))}`);
}
