import { adaptCommands } from '../../common/adapt-commands.js';
import type { StudyEntry } from '../../dataset/datapackage.js';
import { escapeMarkdown } from '../../format/tables/markdown.js';
import { emptyMarkers, fillMarkers } from './markdown.js';

export const STUDY_MARKER = 'measure-again';

export const STUDY_CAUTION =
  'Read the study file first: reproduce runs the drivers and builds that it names.';

/** Adds the commands that repeat a dataset's studies to its page, or updates them. */
export function withStudySection(page: string, studies: readonly StudyEntry[] = []): Promise<string> {
  const needsMarkers = studies.length > 0 && !page.includes(`<!-- ${STUDY_MARKER} -->`);
  const marked = needsMarkers ? `${page.trimEnd()}\n\n${emptyMarkers(STUDY_MARKER)}\n` : page;
  return fillMarkers(marked, async (name) => (name === STUDY_MARKER ? studySection(studies) : undefined));
}

function studySection(studies: readonly StudyEntry[]): string {
  if (studies.length === 0) return '';
  const commands = studies.map(({ path, campaigns }) => {
    const command = adaptCommands(`npm run reproduce -- DIR/${path}`);
    return `- Campaign ${escapeMarkdown(campaigns.join(', '))}: \`${command}\``;
  });
  return `## Measure again\n\n${commands.join('\n')}\n\nDIR is the folder of this dataset. ${STUDY_CAUTION}`;
}
