import { existsSync } from 'node:fs';
import nodePath, { dirname, join } from 'node:path';

/** The folder with this package's package.json. It is searched for, because this file runs from either src/ or dist/src/. */
export const packageRoot = findRoot(import.meta.dirname);

export const isCheckout = existsSync(join(packageRoot, 'src/bootstrap.mjs'));

export function packagePath(...parts: string[]): string {
  return join(packageRoot, ...parts);
}

/** Returns a relative path as links, packages and pages have it: with slashes, also on Windows. */
export function relativeWithSlashes(from: string, to: string, system = nodePath): string {
  return system.relative(from, to).replaceAll(system.sep, '/');
}

export function isInside(folder: string, path: string, system = nodePath): boolean {
  const way = system.relative(folder, path);
  // on Windows, the way to another drive is absolute
  return way !== '' && way.split(system.sep)[0] !== '..' && !system.isAbsolute(way);
}

function findRoot(folder: string): string {
  return existsSync(join(folder, 'package.json')) ? folder : findRoot(dirname(folder));
}
