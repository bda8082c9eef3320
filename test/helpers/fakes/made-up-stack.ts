import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TestContext } from 'vitest';
import { temporaryFolder } from '../data/made-up-runs.js';

/** Returns the text of a stack's file with the nodes db1, db2 and db3. `fields` is source code, such as `data: '/data'`. */
export const stackSource = (fields = '') =>
  `export default { nodes: ['db1', 'db2', 'db3'], async connect() {}, ${fields} };\n`;

export const COMPOSE_FILE = `services:\n${[1, 2, 3].map((n) => `  db${n}: { image: 'debian:trixie-slim' }\n`).join('')}`;

/** Writes files into a temporary folder. Returns a function that gives the path of a file in that folder. */
export function writeStackFiles(t: TestContext, files: Record<string, string>): (name: string) => string {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return (name) => join(folder, name);
}
