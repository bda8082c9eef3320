import { lstatSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from '../../../src/common/bundled/zod.js';
import { UserError } from '../../../src/common/errors.js';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { DISK_FOLDER } from '../../disks/host-disks.js';
import type { Engine } from '../../docker/api.js';
import { type Place, runAsRoot } from './as-root.js';
import { labelsOf, thisOwner } from './labels.js';
import type { MountPlan } from './mounts.js';

const PREFIX = 'dqlite-reliability-copy-';
const NOTE_FILE = 'copy.json';

/** What a later process needs to know to remove a scratch folder. */
const Note = z.object({ campaign: z.string(), owner: z.string(), image: z.string() });
export type Scratch = z.output<typeof Note> & { readonly folder: string };

/** Makes a folder that only this user can enter, because it gets copies of secrets. */
export function makeScratch(campaign: string, image: string): string {
  const folder = mkdtempSync(join(realpathSync(DISK_FOLDER), PREFIX));
  writeFileSync(join(folder, NOTE_FILE), JSON.stringify({ campaign, owner: thisOwner(), image }));
  return folder;
}

/** Lists this user's scratch folders. */
export function listScratches(): Scratch[] {
  if (!lstatSync(DISK_FOLDER, { throwIfNoEntry: false })) return [];
  const names = readdirSync(DISK_FOLDER).filter((name) => name.startsWith(PREFIX));
  return names.flatMap((name) => {
    const folder = join(realpathSync(DISK_FOLDER), name);
    const stats = lstatSync(folder, { throwIfNoEntry: false });
    if (!stats?.isDirectory() || stats.uid !== process.getuid?.()) return [];
    const { data } = Note.safeParse(JSON.parse(readIfThere(join(folder, NOTE_FILE)) || 'null'));
    return data ? [{ ...data, folder }] : [];
  });
}

/** Removes the note last, so that the next command still knows a folder whose removal was interrupted. */
export async function removeScratch(
  engine: Engine,
  label: string,
  { folder, image }: Scratch,
): Promise<void> {
  const names = readdirSync(folder).filter((name) => name !== NOTE_FILE);
  try {
    for (const name of names) rmSync(join(folder, name), { recursive: true, force: true });
  } catch {
    // containers have left files of other users
    await runAsRoot(
      { engine, image, label, labels: labelsOf(label) },
      {
        purpose: `remove ${folder}`,
        script: 'cd /copy; rm -rf --one-file-system -- "$@"',
        args: names,
        mounts: [{ Source: folder, Target: '/copy' }],
      },
    ).catch((cause: Error) => {
      throw new UserError(
        `${folder} has files of root, which could not be removed (${cause.message}): remove the folder with sudo`,
        { cause },
      );
    });
  }
  rmSync(folder, { recursive: true, force: true });
}

/** Copies mounts with their owners and modes, and returns a function that finds the copy of a source. Nested mounts stay nested. */
export async function copyMounts(
  place: Place,
  plan: MountPlan,
  folder: string,
): Promise<(source: string) => string> {
  const copies = join(folder, 'mounts');
  if (plan.realPaths.size > 0) {
    mkdirSync(copies);
    writeFileSync(join(folder, 'mounts.list'), plan.entries.map((path) => `.${path}\0`).join(''));
    await runAsRoot(place, {
      purpose: 'copy the mounts of the stack',
      script: `mkdir -p /from; cd /copy/mounts
        tar -c -C /from --null --no-recursion -T /copy/mounts.list | tar -x --numeric-owner
        for missing; do mkdir -p ".$missing"; done`,
      args: plan.missing,
      mounts: [
        ...plan.roots.map((root) => ({ Source: root, Target: `/from${root}`, ReadOnly: true })),
        { Source: folder, Target: '/copy' },
      ],
    });
  }
  return (source) => join(copies, plan.realPaths.get(source)!);
}

/** Gives a Docker volume the owner, mode and content of the copy of a mounted folder. */
export function fillVolume(place: Place, volume: string, copy: string): Promise<void> {
  return runAsRoot(place, {
    purpose: 'copy a mounted folder to its disk',
    script: 'cp -a /from/. /disk-to-fill',
    mounts: [
      { Type: 'volume', Source: volume, Target: '/disk-to-fill' },
      { Source: copy, Target: '/from', ReadOnly: true },
    ],
  });
}
