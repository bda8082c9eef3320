import { mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readIfThere } from '../../src/common/read-if-there.js';
import type { StackFile } from '../model/stack.js';
import type { LoadConfig } from './agent/config.js';
import { AGENT_FILES, AGENT_FOLDER, type LocalTask, type Role, type Task } from './agent/protocol.js';
import { ancestorsOf, bundleAgent, bundleStack, statOf } from './bundle.js';

/** A stack's file, ready to run. */
export interface Driver {
  readonly stack: StackFile;
  /** The packages that the file imports, such as `ioredis 6.2.0`; null if it imports none. */
  readonly clientVersion: string | null;
  /** The bundles of the user's files, and of the agent that calls them. */
  readonly code: { readonly stack: string; readonly agent: string };
  /** The folders with packages, and the files that the code names. The container has them at the same paths, read-only. */
  readonly paths: readonly string[];
}

/** Where a driver runs. */
export interface DriverPlace {
  readonly image: string;
  /** The container whose network the driver joins. */
  readonly holderId: string;
  /** A private folder, which the caller removes after the containers. */
  readonly folder: string;
  /** The environment of the user's code. */
  readonly variables: Readonly<Record<string, string>>;
  /** Texts that must not appear in logs, files or errors. */
  readonly secrets: readonly string[];
}

/** Runs none of the user's code. @throws UserError if the file has a syntax error, or imports something that is missing */
export async function bundleDriver(stack: StackFile): Promise<Driver> {
  const path = realpathSync(stack.path);
  const program = stack.description.cluster ? 'on-this-machine' : 'in-container';
  const [{ code, sources, imports }, agent] = await Promise.all([bundleStack(path), bundleAgent(program)]);
  const packageFolders = [path, ...imports]
    .flatMap(ancestorsOf)
    .map((folder) => join(folder, 'node_modules'))
    .filter((folder) => statOf(folder)?.isDirectory());
  // a relative path may begin at the file that has it, or at the working folder
  const files = [...sources].flatMap(([source, text]) =>
    [...new Set([dirname(source), dirname(path)])].flatMap((folder) => filesNamedIn(text, folder)),
  );
  const versions = [...new Set([...imports].map(packageVersionOf))].sort();
  return {
    stack,
    clientVersion: versions.join(', ') || null,
    code: { stack: code, agent },
    paths: outermost([...packageFolders, ...files]),
  };
}

/** Returns the settings of the container that makes the load, and writes it to /results. @param config what `clientConfig` returns */
export function loadContainer(driver: Driver, place: DriverPlace, config: object) {
  return prepareAgent(driver, place, { role: 'load', config: config as LoadConfig }).settings;
}

/** Writes the files of an agent into a new folder in `parent`, and returns that. */
export function writeAgent({ code }: Driver, parent: string, task: Task | LocalTask): string {
  const folder = mkdtempSync(join(parent, `${task.role}-`));
  writeFileSync(join(folder, AGENT_FILES.task), JSON.stringify(task));
  writeFileSync(join(folder, AGENT_FILES.agent), code.agent);
  writeFileSync(join(folder, AGENT_FILES.stack), code.stack);
  return folder;
}

/** Returns the folder of a new agent, and the settings of a container that runs it. */
export function prepareAgent(driver: Driver, place: DriverPlace, role: Role) {
  const { stack, paths } = driver;
  // variables stand in the file, so that one such as PATH or NODE_OPTIONS cannot keep Node from starting
  const folder = writeAgent(driver, place.folder, {
    ...role,
    variables: place.variables,
    secrets: place.secrets,
  });
  const workingFolder = dirname(realpathSync(stack.path));
  const files = filesNamedIn(Object.values(place.variables).join('\n'), workingFolder);
  const mount = (Source: string, Target = Source) => ({ Type: 'bind', Source, Target, ReadOnly: true });
  const settings = {
    Image: place.image,
    Entrypoint: ['node', '--enable-source-maps', join(AGENT_FOLDER, AGENT_FILES.agent)],
    WorkingDir: workingFolder,
    // Node looks names up on the threads that also write files, and by default has only 4. A look-up can hang for seconds
    Env: ['UV_THREADPOOL_SIZE=64'],
    HostConfig: {
      NetworkMode: `container:${place.holderId}`,
      Init: true,
      // SELinux would hide the user's packages, whose labels must not be changed
      SecurityOpt: ['label=disable'],
      Mounts: [mount(folder, AGENT_FOLDER), ...outermost([...paths, ...files]).map((path) => mount(path))],
    },
  };
  return { folder, settings };
}

/**
 * Finds the files that a text names relative to a folder, as in `certs/ca.pem` or `join(here, 'certs', 'ca.pem')`. The folder itself is not
 * mounted, because it may have the socket of a database that is in use.
 */
function filesNamedIn(text: string, folder: string): string[] {
  const quoted = [...text.matchAll(/(['"`])(.{1,200}?)\1/g)].map(([, , content]) => content!);
  const names = [...new Set([...quoted, ...(text.match(/[\p{L}\d_.@+/-]+/gu) ?? [])])];
  const pathsIn = (parent: string) => [...new Set(names.map((name) => join(parent, name)))];
  const subfolders = pathsIn(folder).filter((path) => statOf(path)?.isDirectory());
  return [folder, ...subfolders].flatMap(pathsIn).filter((path) => statOf(path)?.isFile());
}

/** Leaves out repeated paths, and those inside another. */
function outermost(paths: readonly string[]): string[] {
  const all = new Set(paths);
  return [...all].filter((path) => !ancestorsOf(path).some((folder) => all.has(folder)));
}

function packageVersionOf(file: string): string {
  const [folder, folderName] = /^.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)!;
  const manifest = statOf(folder)?.isDirectory() ? readIfThere(join(folder, 'package.json')) : undefined;
  const { name = folderName, version = '' } = JSON.parse(manifest ?? '{}');
  return `${name} ${version}`.trim();
}
