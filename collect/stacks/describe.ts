import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, parse, resolve } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { firstRepeated } from '../../src/common/repeated.js';
import { DATABASES, RELEASE_NAMES } from '../../src/vocabulary/databases.js';
import type { StackDescription, StackFile } from '../model/stack.js';
import { composeFilesIn } from './compose/variables.js';
import { evaluateStack } from './evaluate.js';
import { FIELD_NAMES, readFields, scenarioOfFault } from './fields.js';
import { bundleSources } from './sources.js';

const SOURCE_FILE = /\.[cm]?[jt]s$/;

/**
 * Reads the plain fields of a stack's file. It needs no Docker, and the file's code reaches neither a network nor a file.
 * @param database default: made from the name of the file
 */
export async function describeStack(file: string, database = databaseNameOf(file)): Promise<StackFile> {
  requireSourceFile(file);
  const path = resolve(file);
  const { bundle } = await bundleSources(path);
  const fields = readFields(await evaluateStack(bundle, file, FIELD_NAMES), file);
  const { compose, profiles, proxies, mayLoseWrites, recoversWithinS, readyWithinS, load, cluster } = fields;
  const description: StackDescription = {
    database,
    label: fields.name ?? database,
    compose,
    profiles,
    nodes: fields.nodes ?? [cluster!],
    proxies,
    // a queue may show its messages bit by bit, which would count as stale reads
    promises: fields.survivors ? 'none' : fields.promises,
    mayLoseWrites,
    recoversWithinS,
    readyWithinS,
    data: fields.data ?? null,
    hasLeader: Boolean(fields.leader ?? fields.primary),
    canHandOver: fields.handOver !== undefined,
    ...(fields.isReady && { canTellReady: true }),
    ...(fields.rescue && { canRescue: true }),
    ...(load && {
      load: {
        ...load,
        hasSetUp: fields.setUp !== undefined,
        ...(fields.connectToVerify && { canVerify: true }),
      },
    }),
    ...(fields.survivors && { onlyWrites: true }),
    ...(cluster && {
      cluster: {
        name: cluster,
        hasPrimary: fields.primary !== undefined,
        removesKeys: fields.removeKeys !== undefined,
        faults: Object.entries(fields.faults!).map(([label, { lift, confirm }]) => {
          return {
            scenario: scenarioOfFault(label),
            label,
            hasLift: Boolean(lift),
            hasConfirm: Boolean(confirm),
          };
        }),
      },
    }),
  };
  return { path, description };
}

/**
 * Describes the stacks of one campaign, so that tables and figures can tell them apart. Files of the same name get the name of their folder
 * too, and a label that another system has gets the name of the file.
 * @param otherLabels the labels of the campaign's built-in databases
 */
export async function describeStacks(files: readonly string[], otherLabels: readonly string[] = []) {
  const repeatedPath = firstRepeated(files.map((file) => resolve(file)));
  if (repeatedPath) throw new UserError(`--stack: ${repeatedPath} is given twice: name each stack only once`);
  const shortNames = files.map((file) => databaseNameOf(file));
  const names = files.map((file, i) => databaseNameOf(file, isRepeated(shortNames[i]!, shortNames)));
  const clash = firstRepeated(names);
  if (clash) {
    const clashing = files.filter((_, i) => names[i] === clash).join(' and ');
    throw new UserError(`--stack: ${clashing} would have the same name, ${clash}: rename one of the files`);
  }
  const stacks: StackFile[] = [];
  for (const [i, file] of files.entries()) stacks.push(await describeStack(file, names[i]));
  const labels = [...otherLabels, ...stacks.map(({ description }) => description.label)];
  return stacks.map(({ path, description }): StackFile => {
    const { label, database } = description;
    const uniqueLabel = isRepeated(label, labels) ? `${label} (${database})` : label;
    return { path, description: { ...description, label: uniqueLabel } };
  });
}

const isRepeated = (name: string, names: readonly string[]) =>
  names.indexOf(name) !== names.lastIndexOf(name);

/** Returns a name that fits into the names of runs and folders. etcd.ts becomes `my-etcd`, because `etcd` is the built-in database. */
function databaseNameOf(file: string, withFolder = false): string {
  const { dir, name } = parse(resolve(file));
  const parts = [...dir.split('/'), ...(/^(stack|index|driver)$/i.test(name) ? [] : [name])];
  const text = parts.slice(withFolder ? -2 : -1).join('-');
  const words = text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .slice(-40)
    .match(/[a-z0-9]+/g);
  const slug = words?.join('-') ?? 'stack';
  return RELEASE_NAMES.includes(slug) || slug in DATABASES ? `my-${slug}` : slug;
}

function requireSourceFile(file: string): void {
  const stats = existsSync(file) ? statSync(file) : undefined;
  if (stats?.isFile() && SOURCE_FILE.test(file)) return;
  const folder = stats?.isDirectory() ? file : dirname(file);
  const entries = existsSync(folder) && statSync(folder).isDirectory() ? readdirSync(folder) : [];
  const candidates = entries
    .filter((one) => /(?<!\.d|\.test)\.m?ts$/.test(one))
    .map((one) => join(folder, one));
  const advice =
    candidates.length > 0 && candidates.length <= 5
      ? `Did you mean ${candidates.join(' or ')}?`
      : 'That file lies beside the Compose file, names the nodes, and says how to read and write: see docs/stacks.md';
  const kind = stats?.isDirectory()
    ? 'a folder'
    : /\.ya?ml$/i.test(file)
      ? 'a YAML file'
      : 'another kind of file';
  const problem = stats ? `is ${kind}` : 'does not exist';
  throw new UserError(`${file} ${problem}: expected the TypeScript file of a stack. ${advice}`);
}

/** Returns a digest of a stack's TypeScript files and Compose files. It stays the same if their folder moves. */
export async function fingerprintOf({ path, description: { compose } }: StackFile): Promise<string> {
  const folder = dirname(path);
  const { sources } = await bundleSources(path);
  const hash = createHash('sha256');
  for (const file of [...sources, ...(compose.length > 0 ? compose : composeFilesIn(folder))]) {
    const filePath = resolve(folder, file);
    const content = existsSync(filePath) ? readFileSync(filePath, 'latin1') : null;
    hash.update(JSON.stringify([basename(file), content]));
  }
  return hash.digest('hex').slice(0, 16);
}
