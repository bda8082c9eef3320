// What the build does differently on Windows.
import { readdirSync } from 'node:fs';
import nodePath from 'node:path';

/**
 * Lists all that is below a folder, with slashes, as TypeScript and esbuild name files on every system.
 * @param {string} folder
 */
export function pathsBelow(folder, { sep } = nodePath) {
  // without the types, Node would look up each entry, which takes five times as long
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const paths = entries.map(({ parentPath, name }) => `${parentPath.slice(folder.length)}/${name}`.slice(1));
  return paths.map((path) => path.replaceAll(sep, '/'));
}

/**
 * Returns the path by which `file` imports `target`.
 * @param {string} file
 * @param {string} target
 */
export function importPath(file, target, { dirname, relative, sep } = nodePath) {
  return `./${relative(dirname(file), target).replaceAll(sep, '/')}`;
}
