import { readdirSync } from 'node:fs';

/** Lists all paths below a folder, with slashes also on Windows. */
export function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => file.replaceAll('\\', '/'));
}
