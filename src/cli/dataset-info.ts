import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { adaptCommands } from '../common/adapt-commands.js';
import { TERMINAL_COLUMNS, textTable } from '../common/table.js';
import { readDataPackage, type StudyEntry } from '../dataset/datapackage.js';
import { licenceWords } from '../dataset/licence.js';
import { fitRows, TABLE_FORMATS, wrapColumns } from '../format/tables/formats.js';
import { setupTable } from '../format/tables/setup.js';
import { cellText, type FindingsRow, filledColumns } from '../format/tables/table.js';
import { withDataset } from '../open/dataset.js';
import { STUDY_CAUTION } from '../pages/readme/study-section.js';
import { datasetContents } from '../sharing/contents.js';

const paragraph = TABLE_FORMATS.table.remark;

/** Returns an overview of a dataset for the terminal. */
export async function datasetInfo(folder: string): Promise<string> {
  const description = await readDataPackage(folder);
  const authors =
    description.contributors.map(({ title }) => title).join(', ') || 'authors who are not named';
  const byline = `by ${authors}, ${description.licenses.length > 0 ? '' : 'licence: '}${licenceWords(description)}`;
  return withDataset(folder, async (dataset) => {
    const { lines, tables } = await datasetContents(dataset, description);
    const sections = [
      [description.title, byline, description.summary || [], lines].flat().map(paragraph).join(''),
      (await setupTable.rows(dataset)).map(setupLines).join(''),
      ...tables.map((rows) =>
        textTable(filledColumns(rows), fitRows(rows, TERMINAL_COLUMNS, ['scenario']).flat()),
      ),
      studyCommands(folder, description.studies),
      ...(description.queries ?? []).map(
        (query) => `Imported with this query:\n${stripVTControlCharacters(query).trim()}\n`,
      ),
    ];
    return sections.filter(Boolean).join('\n');
  });
}

function setupLines({ item, value = null }: FindingsRow): string {
  return `${wrapColumns(`${item}: ${cellText(value)}`, TERMINAL_COLUMNS - 2).join('\n  ')}\n`;
}

/** The commands are not wrapped, so that they can be pasted. */
function studyCommands(folder: string, studies: readonly StudyEntry[] = []): string {
  if (studies.length === 0) return '';
  const commands = studies.map(({ path, campaigns }) => {
    const file = join(folder, path);
    const argument = /^[\w./\\:-]+$/.test(file) ? file : `"${file}"`;
    return `${paragraph(`To measure campaign ${campaigns.join(', ')} again:`)}  ${adaptCommands(`npm run reproduce -- ${argument}`)}\n`;
  });
  return commands.join('') + paragraph(STUDY_CAUTION);
}
