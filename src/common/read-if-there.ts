import { readFileSync } from 'node:fs';

/** Reads a text file that may disappear at any time, such as one in /proc. Returns undefined if it cannot be read. */
export function readIfThere(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
