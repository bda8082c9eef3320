import { basename } from 'node:path';
import { Html, html, htmlPage } from '../../common/html.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { licenceWords } from '../../dataset/licence.js';
import type { Dataset } from '../../dataset/open.js';
import { defaultTitle, isDefaultTitle, titleInFolder } from '../../dataset/title.js';
import { exampleFindings } from '../../figures/every-request.js';
import { openingOf } from '../../format/findings/opening.js';
import type { Cell } from '../../format/matrix/columns.js';
import { cellsOf, downtimeMatrix } from '../../format/matrix/matrix.js';
import { orEmpty } from '../../results/core/query.js';
import { losesLeaderOrPeer } from '../../results/derived/leader-losses.js';
import { isAboutSpeed } from '../../results/findings/about-speed.js';
import { hasOnlyTotals } from '../../results/performance/only-totals.js';
import { exampleRuns } from '../../results/runs/examples.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { faultDescription } from '../../vocabulary/faults.js';
import { tableSection } from './content.js';
import { matrixTable } from './matrix.js';
import { type OpeningOptions, previewWithoutScript, studyOpening } from './opening.js';
import { type RunGroup, runGroups } from './run-groups.js';
import { staticTable } from './static-table.js';
import { PAGE_STYLE } from './style.js';
import { summaryOfDataset } from './summary.js';

/** What the page's script needs at once. It loads the runs and the sections later. */
export interface PageIndex {
  groups: RunGroup[];
  /** The runs that are shown if the address names none. */
  opening: string[];
}

/** How the file and the server's page differ. */
export interface PageParts extends OpeningOptions {
  head?: Html;
  warning?: string;
  /** Stands between the answer and the other sections. */
  more?: Html;
  footer: string;
  scripts: Html;
}

/** Returns what a comparison of these cells answers. */
function questionOf(cells: readonly Cell[]): string | undefined {
  if (cells.some(({ fault }) => faultDescription(fault)?.hitsAll))
    return 'How long is your database down after a fault, and does it lose writes?';
  return cells.some(losesLeaderOrPeer) ? 'How long is your database down when its leader dies?' : undefined;
}

/** Returns the page of a dataset. A study of speed opens with its overview. Another opens with the matrix of its databases, or with every request. */
export async function renderPage(data: Dataset, parts: PageParts): Promise<string> {
  const runs = await allRuns(data);
  const [comparison] = await orEmpty(Promise.all([downtimeMatrix(data)]));
  const cells = comparison ? cellsOf(comparison) : [];
  const opensWithMatrix = !(await isAboutSpeed(data)) && new Set(cells.map(databaseKey)).size > 1;
  const examples = await orEmpty(
    exampleRuns(data).then((all) => (opensWithMatrix ? [all.main] : all.runs.toReversed())),
  );
  const opening = (examples.length > 0 ? examples : runs.slice(0, 1)).map(({ run_id }) => run_id);
  const index: PageIndex = { groups: await runGroups(data, cells), opening };
  const dataPackage = await readDataPackage(data.folder);
  const usualTitle =
    (opensWithMatrix && questionOf(cells)) || titleInFolder(defaultTitle(runs), basename(data.folder));
  const title = isDefaultTitle(dataPackage.title, runs, basename(data.folder))
    ? usualTitle
    : dataPackage.title;
  const results = await resultsHtml(data, comparison && matrixTable(comparison), opensWithMatrix, parts);
  const tables = [
    await tableSection(data, 'recovery'),
    await tableSection(data, 'series'),
    await tableSection(data, 'stated-outages'),
    await tableSection(data, 'setting'),
  ];
  // escaped, so that no text in the data can end the script element
  const json = new Html(JSON.stringify(index).replaceAll('<', '\\u003c'));
  const body = html`<header>
<h1>${title}</h1>
${parts.warning ? html`<p role="alert">${parts.warning.trim()}</p>\n` : ''}<p id="page-error" role="alert"></p>
</header>
<main>
<p id="main-result">${(await openingOf(data)).text}</p>
${results}
${parts.more ?? ''}
<nav id="contents" aria-label="Contents"></nav>
<div id="sections">${tables.map(staticTable)}</div>
<noscript><p>To see single runs and the other figures and tables, open this page in a browser with JavaScript.</p></noscript>
</main>
<footer>Dataset: ${dataPackage.title}. Licence: ${licenceWords(dataPackage)}. Made by dqlite-reliability. ${parts.footer}</footer>
<script type="application/json" id="index">${json}</script>
${parts.scripts}`;
  return htmlPage(title, parts.head ?? html``, body, PAGE_STYLE);
}

async function resultsHtml(
  data: Dataset,
  matrix: Html | undefined,
  opensWithMatrix: boolean,
  parts: PageParts,
): Promise<Html> {
  const summary = html`<p class="note" id="summary">${await summaryOfDataset(data)}</p>`;
  const hidden = (await hasOnlyTotals(data)) ? html` hidden` : '';
  const viewer = (heading: Html) =>
    html`<section id="viewer" tabindex="-1" aria-label="Single runs"${hidden}>${heading}<div id="view"></div></section>`;
  if (matrix && opensWithMatrix)
    return html`<section id="systems">${matrix}${summary}</section>\n${viewer(html`<h2>Every request</h2>`)}`;
  const costs = matrix ? html`<section id="systems"><h2>The cost of each fault</h2>${matrix}</section>` : '';
  if (await isAboutSpeed(data))
    return html`${await studyOpening(data, summary, parts)}${viewer(html`<h2>Single runs</h2>`)}\n${costs}`;
  const preview = await previewWithoutScript(data, ['every-request'], parts);
  return html`${viewer(html`<p id="found">${await headline(data)}</p>${preview}${summary}`)}\n${costs}`;
}

/** The findings of `every-request`. If that figure is broken, `reportSections` tells why. */
function headline(data: Dataset): Promise<string> {
  return exampleFindings(data).catch(() => '');
}
