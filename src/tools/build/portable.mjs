// What the build does differently on Windows.
import { readdirSync } from 'node:fs';
import nodePath from 'node:path';

/**
 * Lists all that is below a folder, with slashes, as TypeScript and esbuild name files on every system.
 * @param {string} folder
 */
export function pathsBelow(folder, { sep } = nodePath) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll(sep, '/'));
}

/**
 * Returns the path by which `file` imports `target`.
 * @param {string} file
 * @param {string} target
 */
export function importPath(file, target, { dirname, relative, sep } = nodePath) {
  return `./${relative(dirname(file), target).replaceAll(sep, '/')}`;
}
