import { Html, html, htmlPage } from '../../common/html.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { licenceWords } from '../../dataset/licence.js';
import type { Dataset } from '../../dataset/open.js';
import { exampleFindings } from '../../figures/diagnostics/every-request.js';
import { cellsOf, downtimeMatrix } from '../../format/matrix/matrix.js';
import { pageHeader } from '../../format/page/header.js';
import { orEmpty } from '../../results/core/query.js';
import { hasOnlyTotals } from '../../results/performance/only-totals.js';
import { exampleRuns } from '../../results/runs/examples.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { isAboutSpeed } from '../about-speed.js';
import { pageTopOf } from '../page-top.js';
import { mainTableId, type Section, tableSection } from './content.js';
import { contentsOf } from './contents.js';
import { matrixTable } from './matrix.js';
import { type RunGroup, runGroups } from './run-groups.js';
import { staticTable } from './static-table.js';
import { PAGE_STYLE } from './style.js';
import { summaryOfDataset } from './summary.js';
import { topFigure } from './top-figure.js';

/** Readers without JavaScript get these tables too. */
const STATIC_TABLES = ['recovery', 'series', 'stated-outages', 'setting'] as const;

/** What the page's script needs at once. It loads the runs and the sections later. */
export interface PageIndex {
  groups: RunGroup[];
  /** The runs that are shown if the address names none. */
  opening: string[];
}

/** How the file and the server's page differ. */
export interface PageParts {
  head?: Html;
  warning?: string;
  /** Stands beside the main figure, or above it if there is no room. */
  beside?: Html;
  /** Stands between the results and the other sections. */
  more?: Html;
  footer: string;
  scripts: Html;
}

/** Returns the page of a dataset. Below its main figure, a study of speed has its table and plots. Another has its matrix and single runs. */
export async function renderPage(data: Dataset, parts: PageParts): Promise<string> {
  const runs = await allRuns(data);
  const [comparison] = await orEmpty(Promise.all([downtimeMatrix(data)]));
  const cells = comparison ? cellsOf(comparison) : [];
  const isStudy = await isAboutSpeed(data);
  const comparesOutages = !isStudy && new Set(cells.map(databaseKey)).size > 1;
  const examples = await orEmpty(
    exampleRuns(data).then((all) => (comparesOutages ? [all.main] : all.runs.toReversed())),
  );
  const opening = (examples.length > 0 ? examples : runs.slice(0, 1)).map(({ run_id }) => run_id);
  const index: PageIndex = { groups: await runGroups(data, cells), opening };

  const { main, results } = await resultsHtml(data, comparison && matrixTable(comparison), comparesOutages);
  const studyTables = isStudy ? [await tableSection(data, await mainTableId(data))] : [];
  const study = html`<div id="opening">${studyTables.map(staticTable)}<section id="figures"></section></div>`;
  const tables: Section[] = [];
  for (const id of STATIC_TABLES) tables.push(await tableSection(data, id));
  // the script lists all sections, once it has added them
  const staticIds = [...studyTables, ...tables].flatMap(({ id, table }) => (table?.rows.length ? id : []));
  const top = await pageTopOf(data);
  const dataPackage = await readDataPackage(data.folder);
  // escaped, so that no text in the data can end the script element
  const json = new Html(JSON.stringify(index).replaceAll('<', '\\u003c'));
  const body = html`${pageHeader({ ...top, contents: contentsOf(staticIds) })}
<main>
${parts.warning ? html`<p role="alert">${parts.warning.trim()}</p>\n` : ''}<p id="page-error" role="alert"></p>
<div id="top">${parts.beside ?? ''}${main ? html`<div id="main-figure" class="card">${main}</div>` : ''}</div>
<p class="note" id="summary">${await summaryOfDataset(data)}</p>
${isStudy ? study : ''}
${results}
${parts.more ?? ''}
<div id="sections">${tables.map(staticTable)}</div>
<noscript><p>To see single runs and the other figures and tables, open this page in a browser with JavaScript.</p></noscript>
</main>
<footer>Dataset: ${dataPackage.title}. Licence: ${licenceWords(dataPackage)}. Made by dqlite-reliability. ${parts.footer}</footer>
<script type="application/json" id="index">${json}</script>
${parts.scripts}`;
  return htmlPage(top.title, parts.head ?? html``, body, PAGE_STYLE);
}

/** Returns the main figure, and the single runs and the matrix that follow it. */
async function resultsHtml(
  data: Dataset,
  matrix: Html | undefined,
  comparesOutages: boolean,
): Promise<{ main: Html | undefined; results: Html }> {
  const figure = await topFigure(data);
  const hasHeadline = !comparesOutages && figure?.name !== 'every-request' && !(await isAboutSpeed(data));
  const hidden = (await hasOnlyTotals(data)) ? html` hidden` : '';
  const viewer = html`<section id="viewer" tabindex="-1" aria-label="Single runs"${hidden}><h2>Single runs</h2>
<p id="found">${hasHeadline ? await headline(data) : ''}</p><div id="view"></div></section>`;
  if (!matrix) return { main: figure?.picture, results: viewer };
  // the matrix has the cells of that figure, with links to their runs
  if (figure?.name === 'databases')
    return { main: html`<section id="systems">${matrix}</section>`, results: viewer };
  const costs = html`<section id="systems"><h2>The cost of each fault</h2>${matrix}</section>`;
  return { main: figure?.picture, results: html`${comparesOutages ? [costs, viewer] : [viewer, costs]}` };
}

/** The findings of `every-request`. If that figure is broken, `reportSections` tells why. */
function headline(data: Dataset): Promise<string> {
  return exampleFindings(data).catch(() => '');
}
