import { existsSync, statSync } from 'node:fs';

/** A file that does not exist counts as empty. */
export function totalBytes(paths: readonly string[]): number {
  return paths.reduce((sum, path) => sum + (existsSync(path) ? statSync(path).size : 0), 0);
}
