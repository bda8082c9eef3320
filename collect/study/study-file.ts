// Reads a study file. docs/reference/study.md describes its fields.

import { z } from '../../src/common/bundled/zod.js';
import { UserError } from '../../src/common/errors.js';
import { parseYaml } from '../../src/common/parse-yaml.js';
import { readText } from '../../src/common/read-text.js';
import { indent } from '../../src/common/say.js';
import { MIXES } from '../../src/vocabulary/workloads.js';
import { type ClientSettings, clientSchema } from '../model/client-settings.js';
import { nodeSettingsSchema } from '../model/node-settings.js';
import { normalizeInput } from '../reading/normalize-input.js';
import { describeYamlError } from '../reading/read-scenario.js';
import { oneOrMore } from '../reading/scenario.js';
import { describeIssue } from '../reading/scenario-issue.js';
import { parseFaultLevel, STUDY_FAULTS } from './fault-table.js';
import { MIN_RUN_S } from './unbroken-run.js';

const workers = z.int().min(1).max(256);
const listOf = <T extends z.ZodType>(value: T) => z.preprocess((input) => [input].flat(), z.array(value));
const mix = z.union([
  z.enum(Object.keys(MIXES) as (keyof typeof MIXES)[]),
  z
    .strictObject({ read: z.number().min(0).default(0), write: z.number().min(0).default(0) })
    .refine(({ read, write }) => read + write > 0, 'expected more than 0 for read or write'),
]);

/** A study is a closed loop over stored keys, whose slices end when the last request has. */
const studyClient = clientSchema
  .omit({ arrivals: true, rate: true, spacing: true, fresh_keys: true, final_reads: true })
  .extend({ mix: mix.optional(), operation_timeout_s: z.number().positive().optional() });
const crashClient = clientSchema.extend({ mix: mix.optional(), rate: z.number().min(1).optional() });
const nodeSettings = nodeSettingsSchema.omit({ newcomers: true });
const dqlite = z.strictObject({ write_curve: listOf(workers), read_faults: listOf(z.string()) }).partial();
const crash = z.strictObject({ trials: z.int().min(1).max(100), workers, client: crashClient }).partial();

const studySchema = z
  .strictObject({
    title: z.string().min(1),
    systems: oneOrMore(z.string().min(1)),
    nodes: z.union([z.int().min(1), nodeSettings]),
    trials: z.int().min(1).max(10_000),
    cpus: z.union([z.int().min(1), z.literal('all')]),
    workers,
    client: studyClient,
    kind: z.enum(['read', 'write']),
    curve: listOf(workers),
    write_curve: listOf(workers),
    faults: listOf(z.string()),
    read_seconds: z.number().positive().max(3600),
    write_seconds: z.number().min(MIN_RUN_S).max(3600),
    dqlite,
    crash,
  })
  .partial();

const KNOWN_NAMES = {
  '': Object.keys(studySchema.shape),
  nodes: Object.keys(nodeSettings.shape),
  client: Object.keys(studyClient.shape),
  'client.mix': ['read', 'write'],
  dqlite: Object.keys(dqlite.shape),
  crash: Object.keys(crash.shape),
  'crash.client': Object.keys(crashClient.shape),
  'crash.client.mix': ['read', 'write'],
};

/** Only the fields that the file states. */
export interface StudyFile extends Omit<z.infer<typeof studySchema>, 'client' | 'crash'> {
  client?: Partial<ClientSettings>;
  crash?: { trials?: number; workers?: number; client?: Partial<ClientSettings> };
}

export const readStudyFile = (path: string): StudyFile => parseStudyFile(readText(path), path);

/** @throws UserError with the field, the expected and the received value */
export function parseStudyFile(text: string, path: string): StudyFile {
  const data = parseFields(text, path);
  const refusal = (problems: readonly string[]) =>
    new UserError(`${path} is not a study:\n${indent(problems.join('\n'))}`);
  if (Object.keys(Object(data)).length === 0)
    throw refusal(['it has no fields. collect/study.yml is an example']);
  if (Object(data).question) throw refusal([`it is a scenario. To run it, type: npm run collect -- ${path}`]);
  if (Object(data).services)
    throw refusal(['it is a Compose file. Give the TypeScript driver that names it: see docs/stacks.md']);
  const result = studySchema.safeParse(data, { reportInput: true });
  if (!result.success)
    throw refusal(result.error.issues.flatMap((issue) => describeIssue(issue, data, KNOWN_NAMES)));
  const file: StudyFile = result.data;
  const stated = data as StudyFile;
  file.systems &&= file.systems.flatMap((names) => names.trim().split(/,\s+/));
  file.client &&= withoutDefaults(file.client, stated.client);
  if (file.crash?.client) file.crash.client = withoutDefaults(file.crash.client, stated.crash?.client);
  const problems = [...problemsOf(file)];
  if (problems.length > 0) throw refusal(problems);
  return file;
}

function parseFields(text: string, path: string): unknown {
  try {
    const fields = Object(parseYaml(text.replaceAll('\u00a0', ' ')));
    if (Array.isArray(fields.faults)) fields.faults = fields.faults.flatMap(faultTexts);
    return normalizeInput(fields.valueOf(), Object.values(KNOWN_NAMES).flat());
  } catch (error) {
    throw new UserError(`${path}: ${describeYamlError(error as Error, text, 'study')}`, { cause: error });
  }
}

/** With a space after its colon, YAML reads `cpu-limit: 0.5` as a field. */
function faultTexts(entry: unknown): unknown[] {
  if (typeof entry !== 'object' || entry === null) return [entry];
  return Object.entries(entry).flatMap(([kind, levels]) =>
    [levels].flat().map((level) => `${kind}:${level}`),
  );
}

/** The schema fills in the defaults of a scenario, which are not those of a study. */
function withoutDefaults(client: Partial<ClientSettings>, stated: object = {}): Partial<ClientSettings> {
  return Object.fromEntries(Object.entries(client).filter(([name]) => name in stated));
}

function* problemsOf(file: StudyFile): Generator<string> {
  if (file.kind && file.client?.mix) yield 'expected kind or client.mix, received both';
  const { count = 3, voters = 3 } = typeof file.nodes === 'object' ? file.nodes : {};
  if (voters > count) yield `nodes.voters: expected at most nodes.count (${count}), received ${voters}`;
  const lists = { faults: file.faults, 'dqlite.read_faults': file.dqlite?.read_faults };
  for (const [field, texts = []] of Object.entries(lists))
    for (const text of texts) yield* faultProblems(field, text);
}

function faultProblems(field: string, text: string): string[] {
  try {
    const { onlyOn } = STUDY_FAULTS[parseFaultLevel(text).kind];
    return field !== 'faults' && onlyOn === 'follower'
      ? [`${field}: expected a fault that leaves the leader running, received ${text}`]
      : [];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return [`${field}: ${error.message}`];
  }
}
