import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { say } from '../../common/say.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { FAULT_LABELS } from '../../dataset/fault-labels.js';
import { type Attachments, DOCUMENTS, PACKAGE_FILE, PAGE_FILE } from '../../dataset/files.js';
import type { Dataset } from '../../dataset/open.js';
import { sweepFigureName } from '../../figures/faults.js';
import { FIVE_PLOTS } from '../../figures/index.js';
import { mainFigureNames } from '../../figures/output/main-figure.js';
import { FINDINGS_TABLES } from '../../format/tables/index.js';
import { orEmpty } from '../../results/core/query.js';
import { PERFORMANCE_SUMMARY } from '../../results/performance/summary-table.js';
import { PERFORMANCE } from '../../results/performance/table.js';
import { seriesByRun } from '../../results/runs/series-summary.js';
import { isAboutSpeed } from '../about-speed.js';
import { drawForPage } from '../report/page-figure.js';
import { linkedFiles } from './attachments.js';
import { withCitation } from './citation.js';
import {
  datasetPage,
  FIGURE_MARKER_PREFIX,
  findFigure,
  LEGEND_SECTION,
  OPENING,
  pictureWithCaption,
  readPage,
} from './dataset-page.js';
import { withLicence } from './licence-line.js';
import { emptyMarkers, fillMarkers, MARKED_NUMBER, withoutDeadLinks } from './markdown.js';

const DOTS_PER_PX = 2;

/**
 * Returns the README for the package of a dataset, which has no manual beside it. A page with a legend gets the explanations, and the tables
 * that it left to the manual. Every link and picture leads to a file of the package.
 * @param attachments gets the pictures, and the files that the page links to
 * @param filesFolder has those files
 */
export async function packedPage(
  data: Dataset,
  attachments: Attachments,
  filesFolder = data.folder,
): Promise<string> {
  const { folder } = data;
  const own = readPage(folder).replace(MARKED_NUMBER, '$2');
  const missing = Object.keys(FINDINGS_TABLES).filter((name) => !own.includes(`<!-- ${name} -->`));
  const before = own.replace(LEGEND_SECTION, missing.map(emptyMarkers).join('\n\n'));
  const page = await withPictures(await datasetPage(data, before), data, attachments);
  const dataPackage = await readDataPackage(folder);
  const tables = [
    PERFORMANCE.file,
    PERFORMANCE_SUMMARY.file,
    FAULT_LABELS.file,
    ...dataPackage.resources.map(({ path }) => path),
  ];
  const isPacked = (name: string) =>
    [PACKAGE_FILE, PAGE_FILE, ...DOCUMENTS, ...tables, ...attachments.keys()].includes(name);
  for (const name of linkedFiles(filesFolder, page))
    if (!isPacked(name)) attachments.set(name, readFileSync(join(filesFolder, name)));
  return withCitation(withLicence(withoutDeadLinks(page, isPacked), dataPackage), dataPackage);
}

const TITLE = /^# .*\n(<!-- \/title -->\n)?(\n<!-- answer -->\n(.*\n)?<!-- \/answer -->\n)?/m;

/** Draws the figures that a page has markers for. A page without any gets `openingPictures`, below its title and answer. */
async function withPictures(page: string, data: Dataset, attachments: Attachments): Promise<string> {
  const hasPictures = [FIGURE_MARKER_PREFIX, OPENING].some((name) => page.includes(`<!-- ${name}`));
  const marked = hasPictures
    ? page
    : page.replace(TITLE.test(page) ? TITLE : /\n(?=\n)/, `$&\n${emptyMarkers(OPENING)}\n`);
  const draw = (name: string) => pictureSection(name, data, attachments);
  return fillMarkers(marked, async (name) => {
    if (name.startsWith(FIGURE_MARKER_PREFIX)) return draw(name.slice(FIGURE_MARKER_PREFIX.length));
    return name === OPENING ? openingPictures(data, draw) : undefined;
  });
}

/** The main figure, those of a user's outages, and those of the dataset's subject. */
async function openingPictures(data: Dataset, draw: (name: string) => Promise<string>): Promise<string> {
  const sections = new Map<string, string>();
  const drawFirst = async (...names: string[]) => {
    for (const name of names) {
      sections.set(name, sections.get(name) ?? (await draw(name)));
      if (sections.get(name)) return true;
    }
    return false;
  };
  await drawFirst(...(await mainFigureNames(data)));
  await drawFirst('stated-outages');
  if ((await seriesByRun(data)).size > 0) await drawFirst('timeline');
  if (!(await isAboutSpeed(data))) await drawFirst('databases', 'every-request');
  else if (!(await drawFirst((await sweepFigureName(data)) ?? 'overview')))
    for (const name of FIVE_PLOTS) await drawFirst(name);
  return [...sections.values()].filter(Boolean).join('\n\n');
}

/** Empty if the dataset lacks the runs. A figure that is broken does not keep the data from being sent. */
async function pictureSection(name: string, data: Dataset, attachments: Attachments): Promise<string> {
  const figure = await findFigure(name, data);
  if (!figure) return '';
  try {
    const [answer] = await orEmpty(Promise.all([figure.query(data, {})]));
    if (answer === undefined) return '';
    const file = `${FIGURE_MARKER_PREFIX}${name}.png`;
    attachments.set(file, await (await drawForPage(figure, answer)).png(DOTS_PER_PX));
    return pictureWithCaption(figure, answer, file);
  } catch (error) {
    say(`error: ${name} could not be drawn: ${(error as Error).message}`);
    return '';
  }
}
