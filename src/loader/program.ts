// The command, the library, the kernel and users' figures all get their modules here, from one bundle. So a process has one copy of each.
// This module stays outside the bundle, which reaches it through the variable `loader`.

import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { packagePath } from '../common/paths.js';
import { type LoadedFile, loadWithCache } from './code-cache.js';

export const BUNDLE = packagePath('dist/program.cjs');

type Modules = Readonly<Record<string, () => unknown>>;

let program: LoadedFile | undefined;

/** Loads the bundle, unless it is loaded. Its modules only run when they are asked for. @param use names the code cache */
export function loadProgram(use: string): LoadedFile {
  if (!program) {
    program = loadWithCache(BUNDLE, use, {
      loader: { BUNDLE, hasModule, loadModule, importModule, importMetaOf },
    });
    process.once('exit', program.storeCache);
  }
  return program;
}

export function hasModule(path: string): boolean {
  return path in (loadProgram('library').exports as Modules);
}

/** @param path within src/, as an import names it: `cli/program.js` */
export function loadModule<Module = Record<string, unknown>>(path: string): Module {
  const load = (loadProgram('library').exports as Modules)[path];
  if (!load) throw new Error(`dqlite-reliability has no module src/${path}`);
  return load() as Module;
}

/** `import()` for the bundle, whose own cannot be restored from a code cache. */
export function importModule(url: string): Promise<Record<string, unknown>> {
  return import(url);
}

/** A bundled module keeps the `import.meta` of its compiled file. */
function importMetaOf(path: string): Pick<ImportMeta, 'filename' | 'dirname' | 'url'> {
  const filename = packagePath('dist', path);
  return { filename, dirname: dirname(filename), url: pathToFileURL(filename).href };
}
