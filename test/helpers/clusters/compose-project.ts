import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { StackDescription, StackFile } from '../../../collect/model/stack.js';
import type { Cleanup } from '../data/made-up-runs.js';
import { STORE } from '../fakes/memory-stack.js';

/** Writes the files of a user's project into a new folder, and returns its stack. The only node is `db`, unless `fields` say otherwise. */
export function composeProject(
  t: Cleanup,
  files: Record<string, string | Buffer>,
  fields: Partial<StackDescription> = {},
): StackFile & { readonly folder: string } {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'project-'));
  t.onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const plain = { database: 'mine', label: 'mine', nodes: ['db'], hasLeader: false, canHandOver: false };
  const description: StackDescription = { ...STORE, ...plain, ...fields };
  return { path: join(folder, 'mine.ts'), folder, description };
}
