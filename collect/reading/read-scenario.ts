import { existsSync, readdirSync } from 'node:fs';
import { basename, extname, relative, resolve, sep } from 'node:path';
import { UserError, unknownName } from '../../src/common/errors.js';
import { parseYaml } from '../../src/common/parse-yaml.js';
import { packagePath } from '../../src/common/paths.js';
import { readText } from '../../src/common/read-text.js';
import { scenarioClientSchema } from '../model/client-settings.js';
import { refuseComposeFile } from './compose-file.js';
import { experimentTypeOf } from './file-type.js';
import { normalizeInput } from './normalize-input.js';
import { KNOWN_NAMES, SCENARIO_NAME, type Scenario, scenarioSchema } from './scenario.js';
import { describeIssue } from './scenario-issue.js';
import { scenarioProblems } from './scenario-problems.js';
import { sharedDefaults } from './shared-fields.js';

const SCENARIO_FOLDER = packagePath('collect', 'scenarios');

let cachedFileNames: readonly string[] | undefined;

/** Lists the files of the built-in scenarios, without .yml. The list is cached, because reading the folders is slow. */
export function builtInFileNames(): readonly string[] {
  cachedFileNames ??= readdirSync(SCENARIO_FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yml') && !basename(file).startsWith('.'))
    .map((file) => file.replaceAll(sep, '/').slice(0, -'.yml'.length));
  return cachedFileNames;
}

/**
 * Lists the built-in scenarios. If a scenario tries its fault on several targets in separate runs, the list also has one name per role.
 * For example, `pause-leader` is the scenario `pause` with the leader as its only target.
 */
export function scenarioNames(): string[] {
  return builtInFileNames()
    .flatMap((file) => {
      const scenario = loadScenario(file);
      return [file, ...ROLES.filter((role) => withTarget(scenario, role)).map((role) => `${file}-${role}`)];
    })
    .sort();
}

export const ROLES = ['leader', 'follower'] as const;
type Role = (typeof ROLES)[number];
const ROLE_SUFFIX = new RegExp(`^(.+)-(${ROLES.join('|')})$`);

function withTarget(scenario: Scenario, target: Role): Scenario | undefined {
  const [fault, ...others] = scenario.faults;
  if (others.length > 0 || !fault || fault.target.length === 1 || !fault.target.includes(target))
    return undefined;
  const name = `${scenario.name}-${target}`;
  const question = `${scenario.name}, with the ${target} as its only target`;
  return { ...scenario, name, question, faults: [{ ...fault, target: [target] }] };
}

const onEachRole = (...names: string[]) => names.flatMap((name) => ROLES.map((role) => `${name}-${role}`));

/** The scenarios of the 2022 evaluation, in which the 2022 benchmark makes the load. */
export const SCENARIOS_2022 = ['2022/baseline', ...onEachRole('2022/slow-cpu', '2022/crash', '2022/memory')];

/** Scenarios that repeat the 2022 evaluation with the client in an open loop. */
export const SCENARIOS_OPEN_LOOP = [
  'baseline',
  'cpu-contention',
  'cpu-limit-follower',
  ...onEachRole('crash', 'memory'),
];

/** Five ways to lose the leader, which work on every stack. */
export const SCENARIOS_LOST_LEADER = ['killed', 'host-gone', 'cut-off', 'frozen', 'cut-off-from-peers'].map(
  (name) => `lost-leader/${name}`,
);

/** Client settings as the user typed them on the command line, not yet validated. */
export type RawClientSettings = Readonly<Record<string, string>>;

/**
 * Loads a built-in scenario by its name, or any scenario file by its path.
 * @param client overrides the client's settings in the scenario
 * @param stackNodes the nodes of the campaign's stacks, which a fault may name as its target
 */
export function loadScenario(
  nameOrPath: string,
  client?: RawClientSettings,
  stackNodes: readonly string[] = [],
): Scenario {
  if (/\.ya?ml$/i.test(nameOrPath)) {
    refusePathOfDerivedScenario(nameOrPath);
    return parseScenario(readText(nameOrPath), nameOrPath, client, stackNodes);
  }
  if (/\.[cm]?[jt]s$/.test(nameOrPath))
    throw new UserError(
      `${nameOrPath} is not a scenario. If it is the file of a stack, type: --stack ${nameOrPath}`,
    );
  if (extname(nameOrPath))
    throw new UserError(
      `${nameOrPath}: expected a .yml file, or the name of a scenario that --list --all shows`,
    );
  const files = builtInFileNames();
  if (files.includes(nameOrPath)) return loadScenario(`${SCENARIO_FOLDER}/${nameOrPath}.yml`, client);
  const [, file = '', role] = ROLE_SUFFIX.exec(nameOrPath) ?? [];
  const scenario = files.includes(file) ? withTarget(loadScenario(file, client), role as Role) : undefined;
  if (scenario) return scenario;
  throw unknownName('scenario', nameOrPath, scenarioNames());
}

/** `pause-leader` is derived from `pause`, and has no file. If the user gives the path of such a file, the error says which name to use. */
function refusePathOfDerivedScenario(path: string): void {
  const name = relative(SCENARIO_FOLDER, resolve(path))
    .replace(/\.ya?ml$/i, '')
    .replaceAll(sep, '/');
  if (existsSync(path) || !scenarioNames().includes(name)) return;
  throw new UserError(`${path} does not exist: instead of a path, type the name of the scenario: ${name}`);
}

/** @throws UserError with the field, the expected and the received value */
export function parseScenario(
  text: string,
  path: string,
  client?: RawClientSettings,
  stackNodes: readonly string[] = [],
): Scenario {
  refuseComposeFile(text, path);
  if (experimentTypeOf(text) === 'study')
    throw new UserError(`${path} is a study, not a scenario. To run it, type: npm run reproduce -- ${path}`);
  const fileName = basename(path, extname(path));
  if (!SCENARIO_NAME.test(fileName)) {
    throw new UserError(
      `${path}: expected a file name of lower-case letters, digits and hyphens, such as slow-disk.yml`,
    );
  }
  const toError = (problems: readonly string[]) =>
    new UserError(`${path} is not a scenario:\n${problems.map((one) => `  ${one}`).join('\n')}`);
  let data = parseStatedFields(text, path, client);
  const { nodes } = Object(data);
  const doAllVote = typeof nodes === 'number' || Array.isArray(nodes);
  if (doAllVote) data = { ...Object(data), nodes: { count: nodes } };
  const result = scenarioSchema.safeParse(data, { reportInput: true });
  if (!result.success) throw toError(result.error.issues.flatMap((issue) => describeIssue(issue, data)));
  const {
    fault,
    faults: faultList,
    name = fileName,
    title = name,
    question = title,
    ...fields
  } = result.data;
  const workers = fields.workers ?? sharedDefaults().workers;
  const rest = { ...fields, title, question, workers, ...(doAllVote && { doAllVote }) };
  const faults = faultList ?? (fault ? [fault] : []);
  const faultPaths = faultList?.map((_, i) => `faults[${i}]`) ?? ['fault'];
  const problems = scenarioProblems(rest, faults, faultPaths, stackNodes);
  if (fault && faultList) problems.unshift('expected fault or faults, received both');
  if (problems.length > 0) throw toError(problems);
  if (rest.driver) return { name, ...rest, driver: rest.driver, faults };
  return { name, ...rest, driver: 'client', client: rest.client ?? scenarioClientSchema.parse({}), faults };
}

/** Returns what a scenario file states, in standard spelling, but not yet checked by the schema. */
export function parseStatedFields(text: string, path: string, client?: RawClientSettings): unknown {
  try {
    const parsed = parseYaml(text.replaceAll('\u00a0', ' ')) as { client?: object } | null;
    const overridden = client && parsed ? { ...parsed, client: { ...parsed.client, ...client } } : parsed;
    return normalizeInput(overridden, Object.values(KNOWN_NAMES).flat());
  } catch (error) {
    throw new UserError(`${path}: ${describeYamlError(error as Error, text)}`, { cause: error });
  }
}

export function describeYamlError(
  error: Error & { code?: string },
  text: string,
  subject = 'scenario',
): string {
  if (error instanceof UserError) return error.message;
  if (error.code === 'MULTIPLE_DOCS')
    return `expected one ${subject} in the file, received several, separated by ---`;
  if (error.code === 'BLOCK_AS_IMPLICIT_KEY')
    return `expected quotes around a text that has a colon, such as "a: b"\n${error.message}`;
  const line = text.split('\n').findIndex((one) => /^\s*\w+:[^\s/]/.test(one));
  const hint = line < 0 ? '' : `line ${line + 1}: expected a space after the colon\n`;
  return `${hint}${error.message}`;
}

/** Points out values that are valid but may be a mistake, such as 0.25 for 25%. */
export function scenarioWarnings({ name, faults }: Scenario): string[] {
  return faults.flatMap((fault) =>
    (['inject_at', 'lift_at'] as const).flatMap((field) => {
      const at = fault[field];
      if (typeof at !== 'number' || at <= 0 || at >= 1) return [];
      return `${name}: ${field}: ${at} means ${at} s after the start; for a share of the workload write ${Number((100 * at).toFixed(6))}%`;
    }),
  );
}
