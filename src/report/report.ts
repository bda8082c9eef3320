import { basename } from 'node:path';
import { capitalize } from '../common/capitalize.js';
import { counted } from '../common/counted.js';
import { Html, html, htmlPage } from '../common/html.js';
import type { Dataset } from '../dataset/open.js';
import type { Row } from '../dataset/schema.js';
import { lostWritesWords } from '../figures/parts/impact-words.js';
import { isDisturbed } from '../findings/setting.js';
import { impactByRun, type RunImpact } from '../results/derived/impacts.js';
import { allRuns } from '../results/runs/run.js';
import { databaseLabels, isStack } from '../vocabulary/databases.js';
import { hasFlag } from '../vocabulary/flags.js';
import { reportSections, type Section } from './content.js';
import { bundleScript } from './script.js';

/** The content security policy of the page. It allows only what the file itself contains, so that the page sends no requests. */
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'; style-src 'unsafe-inline'; img-src data: blob:";

export async function renderReport(data: Dataset, onBroken?: () => void): Promise<string> {
  const runs = await allRuns(data);
  const sections = await reportSections(data, onBroken);
  const title = reportTitle(runs, data.folder);
  // escaped, so that no text in the data can end the script element
  const content = new Html(JSON.stringify(sections).replaceAll('<', '\\u003c'));
  const head = html`<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
  const body = html`<header>
<h1>${title}</h1>
<p>${summaryOfWrites([...(await impactByRun(data)).values()])} ${summaryOfRuns(runs)} ${summaryOfVerdicts(sections, runs)}</p>
<nav aria-label="Contents">${sections.map(({ id, title }) => html`<a href="#${id}">${title}</a> `)}</nav>
</header>
<main>
${sections.map(
  ({ id, title, about = '' }) =>
    html`<section id="${id}"><h2>${title}</h2><p class="note">${withCodeTags(about)}</p></section>\n`,
)}</main>
<footer>Made by dqlite-reliability. This file works offline, and sends no requests.</footer>
<script type="application/json" id="content">${content}</script>
<script type="module">${new Html(await bundleScript('dist/src/report/browser/main.js'))}</script>`;
  return htmlPage(title, head, body);
}

/** Names the databases and the campaigns, or the dataset's folder if all campaigns have a default name. */
export function reportTitle(
  runs: readonly (Pick<Row<'runs'>, 'campaign'> & Partial<Row<'runs'>>)[],
  folder: string,
): string {
  const campaigns = new Set(
    runs.map(({ campaign }) => campaign).filter((name) => name !== 'campaign' && name !== 'imported'),
  );
  return `${databaseLabels(runs)} under faults: ${[...campaigns].sort().join(', ') || basename(folder)}`;
}

function withCodeTags(text: string): Html {
  return html`${text.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`))}`;
}

function summaryOfWrites(impacts: readonly RunImpact[]): string {
  const words = lostWritesWords(impacts);
  return words ? `${capitalize(words)}.` : '';
}

function summaryOfVerdicts(sections: readonly Section[], runs: readonly Row<'runs'>[]): string {
  const table = sections.find(({ id }) => id === 'consistency')?.table;
  if (!table) return '';
  const sum = (column: string) =>
    table.rows.reduce((total, row) => total + Number(row[table.names.indexOf(column)] ?? 0), 0);
  const judgedRuns = sum('valid') + sum('invalid');
  if (judgedRuns === 0) return '';
  const share = `${sum('invalid')} of ${counted(judgedRuns, 'run')}`;
  // a stack may promise so little that a run with stale reads is valid
  return runs.some(isStack)
    ? `What the system promises was broken in ${share}.`
    : `Clients saw inconsistent data in ${share}.`;
}

/** Says how many runs there are, and warns if the machine was busy during most of them, or if the load fell behind in any. */
export function summaryOfRuns(runs: readonly Pick<Row<'runs'>, 'scenario' | 'run_flags'>[]): string {
  const scenarios = new Set(runs.map(({ scenario }) => scenario)).size;
  const busyRuns = runs.filter(isDisturbed).length;
  const warning =
    busyRuns > runs.length / 2
      ? ` The times may be too long, because other programs used the CPU during ${counted(busyRuns, 'run')}.`
      : '';
  const lateRuns = runs.filter((run) => hasFlag(run, 'load_behind')).length;
  const lag =
    lateRuns > 0
      ? ` The load itself fell behind in ${counted(lateRuns, 'run')}, which adds to the latencies.`
      : '';
  return `${counted(runs.length, 'run')} of ${counted(scenarios, 'scenario')}.${warning}${lag}`;
}
