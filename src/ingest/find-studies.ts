import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { groupBy } from '../common/group.js';
import type { StudyFile } from '../dataset/files.js';
import { STUDY_FILE } from '../dataset/files.js';
import type { RunToIngest } from './run.js';

/** Returns the study files that the collector left beside the captures, by their paths. */
export function findStudies(runs: readonly RunToIngest[]): Map<string, StudyFile> {
  const captures = runs.filter(({ row }) => row.source === 'measured');
  const studies = new Map<string, StudyFile>();
  for (const [source, studyRuns] of groupBy(captures, studyPathOf)) {
    if (!statSync(source, { throwIfNoEntry: false })?.isFile()) continue;
    const campaigns = studyRuns.map(({ row }) => row.campaign);
    studies.set(source, { path: STUDY_FILE, content: readFileSync(source), campaigns });
  }
  return studies;
}

/** The runs of a study's trial have a folder of their own among the captures. */
function studyPathOf({ folder }: RunToIngest): string {
  const parent = dirname(folder);
  return join(basename(parent).startsWith('turns-') ? dirname(parent) : parent, STUDY_FILE);
}
