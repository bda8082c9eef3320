import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataPackage, StudyEntry } from './datapackage.js';
import { STUDY_FILE, type StudyFile } from './files.js';

const hashOf = (content: Buffer) => `sha256:${hash('sha256', content)}`;

export function readStudyFiles(folder: string, { studies = [] }: DataPackage): StudyFile[] {
  return studies.map(({ path, campaigns }) => ({
    path,
    campaigns,
    content: readFileSync(join(folder, path)),
  }));
}

export function hasStudyFile(folder: string, study: Pick<StudyEntry, 'path' | 'hash'>): boolean {
  const path = join(folder, study.path);
  return (
    statSync(path, { throwIfNoEntry: false })?.isFile() === true && hashOf(readFileSync(path)) === study.hash
  );
}

/** Writes each distinct file once, and returns the entries for datapackage.json. A file whose name is taken gets a number. */
export async function writeStudyFiles(
  folder: string,
  files: readonly StudyFile[],
  isReserved: (study: StudyEntry) => boolean = () => false,
): Promise<StudyEntry[]> {
  const studies: StudyEntry[] = [];
  for (const { path, content } of files) {
    const copies = files.filter((file) => file.content.equals(content));
    const campaigns = [...new Set(copies.flatMap((file) => file.campaigns))].sort();
    const study = { path, bytes: content.length, hash: hashOf(content), campaigns };
    if (studies.some((written) => written.hash === study.hash)) continue;
    const isTaken = () => isReserved(study) || studies.some((written) => written.path === study.path);
    for (let number = 2; isTaken(); number++) study.path = STUDY_FILE.replace('.', `-${number}.`);
    await writeFile(join(folder, study.path), content);
    studies.push(study);
  }
  return studies;
}
