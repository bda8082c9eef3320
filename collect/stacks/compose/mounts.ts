import { closeSync, existsSync, lstatSync, openSync, readdirSync, readSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import type { StackDescription } from '../../model/stack.js';
import { type Config, withoutLastSlash } from './config.js';

/** Mounts are copied for each run. More than this is hardly configuration. */
const MAX_MB = 50;
const MAX_FILES = 10_000;
/** Binary files that services only read: key stores, packed dumps, plug-ins and pictures. */
const KNOWN_BINARY =
  /\.(jks|p12|pfx|der|keystore|truststore|keytab|gz|xz|zst|zip|jar|so|png|jpg|ico|swp|DS_Store)$/i;
const DATA_TARGET = /data|^\/var\/lib\/|^\/bitnami\//i;

/** What is to be copied of this machine's files. The paths have no symbolic links, so no mount of the copy leads back to an original. */
export interface MountPlan {
  /** The real path of each source that the Compose file names. */
  readonly realPaths: ReadonlyMap<string, string>;
  /** The sources that exist, and are not inside another one. */
  readonly roots: readonly string[];
  /** All files and folders to copy, each folder before its content. */
  readonly entries: readonly string[];
  /** The sources that do not exist. Docker makes an empty folder for such a mount. */
  readonly missing: readonly string[];
  readonly refusals: readonly string[];
}

interface Source {
  readonly setting: string;
  readonly path: string;
  /** Where a service mounts it; undefined for a secret or config. */
  readonly target?: string;
  readonly isWritable?: boolean;
  readonly isOfNode?: boolean;
}

class Refusal extends Error {}

const isWithin = (path: string, folder: string) => path === folder || path.startsWith(join(folder, '/'));

/** Examines the mounts, secrets and configs of a stack. It reads, and changes nothing. */
export function planMounts(
  config: Config,
  { nodes, data }: Pick<StackDescription, 'nodes' | 'data'>,
): MountPlan {
  const sources = sourcesOf(config, nodes);
  const dataFolder = data === null ? null : withoutLastSlash(data);
  const emptied = new Set(
    sources.flatMap(({ path, target, isOfNode }) =>
      isOfNode && target && dataFolder && isWithin(dataFolder, target)
        ? [realPathOf(join(path, relative(target, dataFolder)))]
        : [],
    ),
  );
  const sizes = new Map<string, number>();
  const realPaths = new Map<string, string>();
  const refusals = new Set<string>();
  for (const source of sources) {
    const path = realPathOf(source.path);
    realPaths.set(source.path, path);
    try {
      for (const [entry, bytes] of examine(source, path, emptied, sizes)) sizes.set(entry, bytes);
    } catch (error) {
      const { code, path: unreadable } = error as NodeJS.ErrnoException;
      if (!(error instanceof Refusal) && !code) throw error;
      const reason = code
        ? `cannot be copied, because ${unreadable} cannot be read (${code}). ${adviceOn(source)}`
        : '';
      refusals.add(`${source.setting}: ${source.path} ${reason || (error as Refusal).message}`);
    }
  }
  const paths = [...new Set(realPaths.values())];
  const existing = paths.filter((path) => sizes.has(path));
  return {
    realPaths,
    roots: existing.filter((path) => !existing.some((other) => other !== path && isWithin(path, other))),
    entries: [...sizes.keys()].sort(),
    missing: paths.filter((path) => !sizes.has(path)),
    refusals: [...refusals],
  };
}

function sourcesOf({ services, secrets, configs }: Config, nodes: readonly string[]): Source[] {
  const mounts = Object.entries(services).flatMap(([name, { volumes = [] }]) =>
    volumes.flatMap(({ type, source: path, target, read_only }) => {
      const use = { target, isWritable: !read_only, isOfNode: nodes.includes(name) };
      return type === 'bind' && path ? [{ setting: `services.${name}.volumes`, path, ...use }] : [];
    }),
  );
  const files = Object.entries({ secrets, configs }).flatMap(([kind, all]) =>
    Object.entries(all).flatMap(([name, { file }]) =>
      file ? [{ setting: `${kind}.${name}.file`, path: file }] : [],
    ),
  );
  return [...mounts, ...files];
}

/** Returns the sizes of a source's files and folders. `known` has those of earlier sources, which count towards the limits. */
function examine(
  source: Source,
  root: string,
  emptied: ReadonlySet<string>,
  known: ReadonlyMap<string, number>,
) {
  if (/(docker|podman|containerd)\.sock$/.test(root))
    throw new Refusal('is the socket of Docker, which gives access to all containers');
  if (/^\/(proc|sys|dev)(\/|$)|^\/(run)?$/.test(root))
    throw new Refusal('is a part of this machine’s system');
  const sizes = new Map<string, number>();
  if (!lstatSync(root, { throwIfNoEntry: false })) {
    if (source.target === undefined) throw new Refusal('does not exist');
    if (hasDeadLink(root)) throw new Refusal('leads through a symbolic link whose target does not exist');
    return sizes;
  }
  if (hasDeadLink(root)) throw new Refusal('is a symbolic link whose target does not exist');
  let [bytes, count] = [[...known.values()].reduce((sum, size) => sum + size, 0), known.size];
  const isFolder = lstatSync(root).isDirectory();
  // a folder inside a data folder has data too, such as a write-ahead log
  const isEmptied = (path: string) =>
    [...emptied].some((folder) => folder === path || (source.isWritable && isWithin(path, folder)));
  const pending = [root];
  for (const path of pending) {
    const stats = lstatSync(path);
    const subject = path === root ? 'is' : `has ${relative(root, path)}, which is`;
    if (stats.isSocket()) throw new Refusal(`${subject} a socket of a program outside of the copy`);
    if (!stats.isFile() && !stats.isDirectory() && !stats.isSymbolicLink())
      throw new Refusal(`${subject} a device or a pipe`);
    if (stats.isFile() && source.isWritable) {
      const isInDataFolder = isFolder && source.isOfNode && DATA_TARGET.test(source.target ?? '');
      if ((isInDataFolder && !basename(path).startsWith('.git')) || isUnknownBinary(path))
        throw new Refusal(`${subject} probably real data. ${adviceOn(source)}`);
    }
    sizes.set(path, stats.isFile() ? stats.size : 0);
    if (!known.has(path)) [bytes, count] = [bytes + sizes.get(path)!, count + 1];
    if (bytes > MAX_MB * 1e6 || count > MAX_FILES)
      throw new Refusal(
        `is too large: all mounts together may have ${MAX_MB} MB in ${MAX_FILES} files, because each run copies them. ${adviceOn(source)}`,
      );
    if (stats.isDirectory() && !isEmptied(path))
      for (const name of readdirSync(path)) pending.push(join(path, name));
  }
  return sizes;
}

function adviceOn({ target, isOfNode, isWritable }: Source): string {
  if (target === undefined) return 'Name a small file that you can read';
  const forData = isOfNode ? `add \`data: '${target}'\` to the stack, or mount a volume` : 'mount a volume';
  return `If it has data, ${forData}: the copy then starts empty. Otherwise mount ${isWritable ? 'it with :ro, or ' : ''}only the files that are needed`;
}

/** Resolves symbolic links, also in a path whose end does not exist. */
function realPathOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(realPathOf(dirname(path)), basename(path));
}

function hasDeadLink(path: string): boolean {
  if (existsSync(path)) return false;
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined || hasDeadLink(dirname(path));
}

function isUnknownBinary(path: string): boolean {
  if (KNOWN_BINARY.test(path) || path.includes('/.git/')) return false;
  let file: number;
  try {
    file = openSync(path, 'r');
  } catch {
    return false; // a key file often belongs to the service's user
  }
  const start = Buffer.alloc(4096);
  const length = readSync(file, start);
  closeSync(file);
  return start.subarray(0, length).includes(0);
}
