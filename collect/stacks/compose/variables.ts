import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { passwordsIn, secretValues } from '../parts/redact.js';
import { type Config, parseConfig } from './config.js';
import { runCompose } from './run-compose.js';

type Setting = readonly [key: string, value: string];

const DEFAULT_FILES = ['compose', 'docker-compose'].flatMap((name) =>
  ['.yaml', '.yml', '.override.yaml', '.override.yml'].map((ending) => name + ending),
);

/** Returns the files that Compose looks for in a folder. */
export function composeFilesIn(folder: string): string[] {
  return DEFAULT_FILES.map((name) => join(folder, name)).filter((path) => existsSync(path));
}

/** Reads the variables of `.env` and those that the files use, the defaults that the files give them, and the images that need none. */
export async function readVariables(folder: string, files: readonly string[]) {
  const dotEnv = join(folder, '.env');
  const defined = [...(readIfThere(dotEnv) ?? '').matchAll(/^\s*(?:export\s+)?([A-Za-z_]\w*)\s*[=:]/gm)];
  const text = textWithIncludes([...files, dotEnv]).replaceAll('$$', '');
  const used = [...text.matchAll(/\$\{?([A-Za-z_]\w*)/g)];
  const defaults = [...text.matchAll(/\$\{(\w+):?-([^${}]+)\}/g)].map(
    ([, key, value]): Setting => [key!, value!],
  );
  const names = [...new Set([...defined, ...used].map(([, name]) => name!))];
  const values = defined.length > 0 ? await askCompose(folder, names) : process.env;
  const literalImages = [...text.matchAll(/\bimage["']?: +["']?([^\s"',}]+)/g)].map(([, image]) => image!);
  return {
    values: Object.fromEntries(settingsOf(values).filter(([key]) => names.includes(key))),
    defaults,
    literalImages,
  };
}

/** Returns the variables of the shell that reach a service without a `$`, as with `environment: [PASSWORD]`. */
export function passedVariables({ services, secrets, configs }: Config): Record<string, string> {
  const passed = Object.values(services).flatMap(({ environment }) => settingsOf(environment));
  const sources = [...Object.values(secrets), ...Object.values(configs)].map((one) => one.environment);
  const isPassed = ([key, value]: Setting) =>
    sources.includes(key) || passed.some((one) => one[0] === key && one[1] === value);
  return Object.fromEntries(settingsOf(process.env).filter(isPassed));
}

/** Lists the texts that must not get into a capture. */
export function secretsOf(config: Config, variables: Record<string, string>, defaults: readonly Setting[]) {
  const services = Object.values(config.services);
  const settings = services.flatMap(({ environment, build, post_start = [], pre_stop = [] }) =>
    [environment, build?.args, ...[...post_start, ...pre_stop].map((hook) => hook.environment)].flatMap(
      settingsOf,
    ),
  );
  const secrets = Object.values(config.secrets).map(({ file, environment = '', content }): Setting => {
    const text = (file ? readIfThere(file) : (variables[environment] ?? content)) ?? '';
    // a binary file, such as a key store, cannot stand in a log as it is
    return ['secret', text.includes('\0') ? '' : text];
  });
  const commands = services.map(({ entrypoint, command }) =>
    [entrypoint ?? [], command ?? []].flat().join(' '),
  );
  const names = [...Object.keys(config.services), ...services.flatMap((one) => one.container_name ?? [])];
  const values = secretValues([...Object.entries(variables), ...defaults, ...settings, ...secrets], names);
  return [...new Set([...values, ...commands.flatMap(passwordsIn)])];
}

/** Compose itself reads `.env`, because its versions differ in quotes, comments and variables within values. */
async function askCompose(folder: string, names: readonly string[]) {
  const file = { services: { probe: { image: 'probe', environment: names } } };
  const args = ['--project-directory', folder, '-p', 'probe', 'config'];
  const { failed, stdout } = await runCompose(args, { cwd: folder, file });
  // if `.env` is broken, the reading of the user's own file reports it
  return failed ? {} : parseConfig(stdout).services['probe']?.environment;
}

/** Joins the texts of files, and of the files that they name, as in `extends`, `include` and `env_file`. */
function textWithIncludes(files: readonly string[]): string {
  const paths = new Set(files);
  const texts: string[] = [];
  for (const path of paths) {
    const text = (readIfThere(path) ?? '').replace(/^\s*#.*/gm, '');
    texts.push(text);
    // a name that a colon follows is the source of a mount
    for (const [name] of text.matchAll(/(?<![\w./-])[\w./-]*\.(ya?ml|env)(?![\w.]|:\/)/g))
      paths.add(resolve(dirname(path), name));
  }
  return texts.join('\n');
}

function settingsOf(values: Record<string, string | null | undefined> | undefined): Setting[] {
  return Object.entries(values ?? {}).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
}
