import { homedir } from 'node:os';
import { join } from 'node:path';

/** Returns a path in the user's cache folder, whose files only save time. */
export function cachePath(...parts: string[]): string {
  const caches = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return join(caches, 'dqlite-reliability', ...parts);
}
