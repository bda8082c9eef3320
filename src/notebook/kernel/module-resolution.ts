import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import nodePath, { delimiter, resolve } from 'node:path';
import { isInside, packagePath, relativeWithSlashes } from '../../common/paths.js';
import { danfojs } from '../../frames/danfo.js';
import { loadModule } from '../../loader/program.js';

const require = createRequire(import.meta.url);

const moduleFolders = (require.resolve.paths('tslab') ?? []).filter(existsSync);

/** These environment variables let a notebook in any folder import the dependencies of this package. */
export const MODULE_PATHS = { NODE_PATH: moduleFolders.join(delimiter) };

/** The modules that cells always import from this package. A second copy of a module would not recognise the objects of the first. */
const OWN_MODULES = new Map<string, { types: string; load(): unknown }>([
  ['danfojs-node', { types: packagePath('dist/src/frames/danfojs/types'), load: danfojs }],
  ['dqlite-reliability', { types: packagePath(), load: () => loadModule('index.js') }],
]);

/** Returns a `require` for cells. It loads our own modules from this package, and all others from the folder of the notebook. */
export function requireFromPackage(original: NodeJS.Require): NodeJS.Require {
  return new Proxy(original, {
    apply: (_, __, [name]) => OWN_MODULES.get(name)?.load() ?? original(name),
  });
}

const PATH_FUNCTIONS = ['fileExists', 'readFile', 'directoryExists', 'realpath'] as const;
type PathFunctions = Record<(typeof PATH_FUNCTIONS)[number], (path: string, ...rest: unknown[]) => unknown>;

/** Makes the compiler look for types in `node_modules` beside the notebook first, and then in the folders of this package. */
export function patchTypeResolution(): void {
  const { sys } = createRequire(require.resolve('tslab/dist/converter'))('@tslab/typescript-for-tslab') as {
    sys: PathFunctions & { getDirectories(path: string): string[] };
  };
  const notebookModules = resolve('node_modules');
  const { fileExists, directoryExists, getDirectories } = sys;
  const exists = (path: string) => fileExists(path) === true || directoryExists(path) === true;
  const redirect = (path: string) => typesPath(path, notebookModules, exists);
  for (const name of PATH_FUNCTIONS) {
    const original = sys[name];
    sys[name] = (path, ...rest) => original(redirect(path), ...rest);
  }
  // at its start, the compiler lists node_modules/@types and loads all that it finds. An empty list for our module folders prevents this
  sys.getDirectories = (path) => (moduleFolders.includes(resolve(path, '..')) ? [] : getDirectories(path));
}

/** Returns where a file that the compiler asks for really is. The compiler's paths have slashes, also on Windows. */
export function typesPath(
  requested: string,
  notebookModules: string,
  exists: (path: string) => boolean,
  system = nodePath,
): string {
  // tslab puts its own folder before any path on another drive than the notebook's
  const path = requested.replace(/^.*\/tslab\/(?=[a-z]:(\/|$))/i, '');
  if (!isInside(notebookModules, path, system)) return path;
  const subpath = relativeWithSlashes(notebookModules, path, system);
  const [name = '', ...rest] = subpath.split('/');
  const own = OWN_MODULES.get(name);
  const found = own
    ? system.join(own.types, ...rest)
    : [notebookModules, ...moduleFolders].map((one) => system.join(one, subpath)).find(exists);
  return found?.replaceAll(system.sep, '/') ?? path;
}

/** Imports the types of Node. Loading these 2 MB takes about a second, so this line is added only when a cell needs them. */
export const NODE_TYPES = "import 'node';\n";
