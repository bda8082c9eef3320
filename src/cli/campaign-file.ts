import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { Command } from 'commander';
import { UserError, unknownName } from '../common/errors.js';
import { parseYaml } from '../common/parse-yaml.js';
import { findName } from '../common/read-table.js';
import { readText } from '../common/read-text.js';
import { collect } from './commands/collect.js';

/** A YAML value in which every scalar stays a string, so that 2024.10 does not become 2024.1. */
type YamlValue = string | YamlValue[] | YamlMapping;
type YamlMapping = { [name: string]: YamlValue };

/** Options that would not override those of the file: --stack adds to an earlier --stack, and --databases excludes --releases. */
const REPLACED_OPTIONS = [/^--stack(=|$)/, /^--(databases|releases)(=|$)/];

/**
 * Replaces the path of a campaign file in `args` with the arguments that the file stands for. A campaign file is YAML with the key
 * `scenarios` or `stack`; every other key names an option of `collect`. Options on the command line override options in the file.
 */
export function expandCampaignFile(args: readonly string[]): readonly string[] {
  for (const file of args.filter((arg) => /\.ya?ml$/i.test(arg) && existsSync(arg))) {
    const campaign = readCampaign(file);
    if (!campaign) continue;
    const overridden = REPLACED_OPTIONS.filter((pattern) => args.some((arg) => pattern.test(arg)));
    const fromFile = toArguments(campaign, file).filter((arg) => !overridden.some((one) => one.test(arg)));
    return [...fromFile, ...args.filter((arg) => arg !== file)];
  }
  return args;
}

/** Returns undefined for any other YAML file, such as a scenario. */
function readCampaign(file: string): YamlMapping | undefined {
  const text = readText(file).replaceAll('\u00a0', ' ');
  try {
    const content = parseYaml(text, { schema: 'failsafe' });
    const isCampaign = Object.keys(Object(content)).some((name) => findName(['scenarios', 'stack'], name));
    return isCampaign ? (content as YamlMapping) : undefined;
  } catch (error) {
    if (!/\bscenarios\b["']?\s*:/i.test(text)) return undefined;
    throw new UserError(`${file}: ${(error as Error).message}`, { cause: error });
  }
}

function toArguments(campaign: YamlMapping, file: string): string[] {
  const program = new Command();
  collect(program);
  const options = new Map(program.commands[0]!.options.map((option) => [option.name(), option]));
  const validKeys = ['scenarios', ...options.keys()];
  return Object.entries(campaign).flatMap(([key, value]) => {
    const name = findName(validKeys, key);
    if (!name) throw unknownName(`option in ${file}`, key, validKeys);
    // expand the ~ in paths such as ~/data, because no shell has done so
    const text = toArgumentText(value).replace(/(^|[,=] *)~(?=\/)/g, (_, before) => before + homedir());
    if (name === 'scenarios') {
      const names = text.split(',').map((one) => one.trim());
      return names.filter(Boolean).map((one) => (/\.ya?ml$/i.test(one) ? findFile(one, file) : one));
    }
    if (/^(~|null)?$/i.test(text)) return [];
    // --build takes only one build, so repeat the option
    if (name === 'build') return text.split(/,(?=[^,=]+=)/).map((one) => `--build=${one.trim()}`);
    if (name === 'stack') return text.split(',').map((one) => `--stack=${findFile(one.trim(), file)}`);
    const option = options.get(name)!;
    if (option.isBoolean()) return parseBoolean(text, `${file}: ${name}`) ? [`--${name}`] : [];
    return `--${name}=${option.flags.endsWith('<file>') ? findFile(text, file) : text}`;
  });
}

/** Formats a value as on the command line: `a,b` for a list, and `name=value` for a mapping. */
function toArgumentText(value: YamlValue): string {
  if (typeof value === 'string') return value.trim();
  if (Array.isArray(value)) return value.map(toArgumentText).join(',');
  return toArgumentText(Object.entries(value).map(([name, one]) => `${name}=${toArgumentText(one)}`));
}

/** Finds a file that is listed in a campaign file: in the current folder, or beside the campaign file. */
function findFile(path: string, campaignFile: string): string {
  const sibling = resolve(dirname(campaignFile), path);
  const existingPath = [path, sibling].find((one) => existsSync(one));
  if (existingPath) return existingPath;
  throw new UserError(
    `${campaignFile} names ${path}, which is neither in the current folder nor at ${sibling}`,
  );
}

function parseBoolean(text: string, location: string): boolean {
  if (/^(true|yes|on)$/i.test(text)) return true;
  if (/^(false|no|off)$/i.test(text)) return false;
  throw new UserError(`${location}: expected true or false, received ${text}`);
}
