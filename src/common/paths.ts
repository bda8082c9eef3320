import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The folder with this package's package.json. It is searched for, because this file runs from either src/ or dist/src/. */
export const packageRoot = findRoot(import.meta.dirname);

export const isCheckout = existsSync(join(packageRoot, 'src/bootstrap.mjs'));

export function packagePath(...parts: string[]): string {
  return join(packageRoot, ...parts);
}

function findRoot(folder: string): string {
  return existsSync(join(folder, 'package.json')) ? folder : findRoot(dirname(folder));
}
