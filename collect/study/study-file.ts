// Reads and checks a study file. study-schema.ts lists its fields.

import { UserError } from '../../src/common/errors.js';
import { parseYaml } from '../../src/common/parse-yaml.js';
import { readText } from '../../src/common/read-text.js';
import { indent } from '../../src/common/say.js';
import { normalizeInput } from '../reading/normalize-input.js';
import { describeYamlError } from '../reading/read-scenario.js';
import { describeIssue } from '../reading/scenario-issue.js';
import { findConflicts, findScenarioQuestions } from './study-conflicts.js';
import { FIELD_NAMES, type StudyFile, studySchema } from './study-schema.js';

export function readStudyFile(path: string): StudyFile {
  return parseStudyFile(readText(path), path);
}

/** @throws UserError with the field, the expected and the received value */
export function parseStudyFile(text: string, path: string): StudyFile {
  const fields = parseFields(text, path);
  const wrongFileReason = whyOtherTypeOfFile(Object(fields));
  if (wrongFileReason) throw invalidStudyError(path, [wrongFileReason]);
  const questions = findScenarioQuestions(Object(fields));
  if (questions.length > 0) throw invalidStudyError(path, questions);

  const file = applySchema(withShortFormsExpanded(Object(fields)), path);
  const problems = findConflicts(file);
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
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry)) return [entry];
  if (Object.keys(entry).some((name) => FIELD_NAMES.faults.includes(name.toLowerCase()))) return [entry];
  return Object.entries(entry).flatMap(([faultType, value]) => {
    const levels: unknown[] = Array.isArray(value) ? value : [value];
    return levels.map((level) => `${faultType}:${level}`);
  });
}

/** `nodes: [3, 5]` lists counts, `crash: true` is the default, and a list of one value is that value. */
function withShortFormsExpanded(stated: Record<string, unknown>): unknown {
  const fields = { ...stated };
  if (fields['crash'] === true) delete fields['crash'];
  const unwrap = (value: unknown) => (Array.isArray(value) && value.length === 1 ? value[0] : value);
  const { nodes, client } = fields;
  if (Array.isArray(nodes)) fields['nodes'] = nodes.length === 1 ? nodes[0] : { count: nodes };
  if (client?.constructor === Object)
    fields['client'] = Object.fromEntries(Object.entries(client).map(([name, list]) => [name, unwrap(list)]));
  return fields;
}

function whyOtherTypeOfFile(fields: { services?: unknown }): string | undefined {
  if (Object.keys(fields).length === 0) return 'it has no fields. collect/study.yml is an example';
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
  const file = result.data as StudyFile;
  const stated = fields as StudyFile;
  if (file.client) file.client = withoutDefaults(file.client, stated.client);
  const crash = file.crash || {};
  if (crash.client && stated.crash) crash.client = withoutDefaults(crash.client, stated.crash.client);
  return file;
}

/** The client's schema fills in the defaults of a scenario, which differ from those of a study. */
function withoutDefaults<T extends object>(client: T, stated: object = {}): Partial<T> {
  return Object.fromEntries(Object.entries(client).filter(([name]) => name in stated)) as Partial<T>;
}

function invalidStudyError(path: string, problems: readonly string[]): UserError {
  return new UserError(`${path} is not a study:\n${indent(problems.join('\n'))}`);
}
