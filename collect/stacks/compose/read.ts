import { dirname, resolve } from 'node:path';
import { UserError } from '../../../src/common/errors.js';
import { findCompose } from '../../docker/compose-command.js';
import type { StackFile } from '../../model/stack.js';
import { redactor, secretValues } from '../parts/redact.js';
import { type Config, filterKeys, parseConfig } from './config.js';
import { loadRefusals } from './load-service.js';
import { planMounts } from './mounts.js';
import { subnetRefusals } from './networks.js';
import { adviceOn } from './override.js';
import { refusalsOf } from './refusals.js';
import { lastLines, runCompose } from './run-compose.js';
import { findUnknownName, selectServices } from './select.js';
import { composeFilesIn, passedVariables, readVariables, secretsOf } from './variables.js';

/** The Compose file of a stack, which can be isolated. It has passwords, so none of it may be stored. */
export interface StackCompose {
  readonly stack: StackFile;
  /** The folder of the first Compose file, to which paths are relative. */
  readonly folder: string;
  /** The services that are to run, and what they use. */
  readonly config: Config;
  /** The values of `.env`, and of the shell's variables that the Compose file uses. The driver gets them as its environment. */
  readonly variables: Record<string, string>;
  /** The texts that `redact` removes. */
  readonly secrets: string[];
  /** Removes the values of environments, variables, build arguments and secrets from a log or an error message. */
  redact(text: string): string;
  /** The names of images as the files have them. Any other name was made from a variable. */
  readonly literalImages: readonly string[];
  /** The image of each service, which `prepareImages` enters. */
  readonly imageIds: Map<string, string>;
  /** Also has the services that are not to run, such as one that only builds a base image. */
  wholeConfig(): Promise<Config>;
}

/** These describe this machine, and would mislead the driver in its container. */
const MACHINE_VARIABLE = /^(PATH|HOME|PWD|HOSTNAME|TMPDIR|NODE_OPTIONS|NODE_PATH|LD_\w+)$/;

/** Reads the Compose file of a stack, without Docker's engine. @throws UserError with all settings that cannot be isolated */
export async function readCompose(stack: StackFile): Promise<StackCompose> {
  const { path, description } = stack;
  const named = description.compose.map((file) => resolve(dirname(path), file));
  const folder = dirname(named[0] ?? path);
  const files = named.length > 0 ? named : composeFilesIn(folder);
  const { values, defaults, literalImages } = await readVariables(folder, files);
  // Compose would go on to the folders above, where it may find another stack
  if (files.length === 0 && !values['COMPOSE_FILE'])
    throw new UserError(
      `${path}: expected compose.yaml or docker-compose.yml beside it: put the file there, or name it in \`compose\``,
    );
  const print = (profiles: readonly string[]) => {
    const options = [...named.map((file) => ['-f', file]), ...profiles.map((name) => ['--profile', name])];
    return runCompose([...options.flat(), 'config'], { cwd: folder });
  };
  // Compose 2 leaves out the services of other profiles. They are only read if needed, because their files may be missing
  let printed = await print(description.profiles);
  if (printed.failed || findUnknownName(parseConfig(printed.stdout), description))
    printed = await print(['*']);
  if (printed.failed) {
    const cause = redactor(secretValues(Object.entries(values)))(lastLines(printed.stderr, 10));
    throw new UserError(`Compose cannot read the Compose file of ${path}:\n${cause}`);
  }
  const config = selectServices(parseConfig(printed.stdout), description);
  const refusals = [
    ...refusalsOf(config, description.nodes),
    ...(description.load ? loadRefusals(config, description.load.service) : []),
    ...subnetRefusals(config),
    ...planMounts(config, description).refusals,
  ];
  const variables = { ...passedVariables(config), ...values };
  const secrets = secretsOf(config, variables, defaults);
  const { version: composeVersion } = await findCompose();
  requireIsolation(stack, refusals, adviceOn(refusals, config, { stack, files, composeVersion }));
  return {
    stack,
    folder,
    config,
    variables: filterKeys(variables, (name) => !MACHINE_VARIABLE.test(name)),
    secrets,
    redact: redactor(secrets),
    literalImages,
    imageIds: new Map(),
    async wholeConfig() {
      const whole = await print(['*']);
      return parseConfig((whole.failed ? printed : whole).stdout);
    },
  };
}

export function requireIsolation(
  { path }: StackFile,
  refusals: readonly string[],
  advice: readonly string[] = [],
): void {
  if (refusals.length === 0) return;
  throw new UserError(
    [
      `${path}: faults are injected into an isolated copy of the stack, and these settings of its Compose file cannot be isolated:`,
      ...refusals.map((refusal) => `  ${refusal}`),
      ...advice,
    ]
      .join('\n')
      .trimEnd(),
  );
}
