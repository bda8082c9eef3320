import { basename, resolve } from 'node:path';
import { type Html, html, htmlPage } from '../../common/html.js';
import { foldedCaption } from '../../format/page/caption.js';
import { pageHeader } from '../../format/page/header.js';
import { type Captions, groupByReason } from '../parts/figure.js';
import { type Entry, hasCaptions, isOutdated, type PagesJob } from './pages.js';

type DrawnEntry = Entry & Captions;

/** A card is as wide as its picture, which keeps its size on a phone. */
const STYLE = `.cards { display: flex; flex-wrap: wrap; gap: .75rem; margin: .75rem 0; }
.cards > .card { flex: 1 1 max-content; break-inside: avoid; }
.card > :not(figure), figcaption { contain: inline-size; }
.card figure { margin-bottom: 0; }
.picture img + img { margin-top: 1rem; }
.files { display: flex; flex-wrap: wrap; gap: 0 .75rem; margin: .25rem 0; }
@media screen and (min-width: 60rem) { .picture img { zoom: 1.12; } #main-figure img { zoom: 1.33; } }
#diagnostics { scroll-margin-top: 3rem; }
.snippet { font-size: .8rem; user-select: all; white-space: pre-wrap; }
.folded > summary { margin: 2.5rem 0 .5rem; font-size: 1.3rem; font-weight: 600; }
@media print { .files { display: none; } }`;

const DARK_SCREEN_STYLE = `
@media screen and (prefers-color-scheme: dark) { .picture img { filter: invert(.92) hue-rotate(180deg); } }`;

/** Returns index.html: the findings, the main figure, the other figures, and the diagnostics, which are folded. */
export function indexPage(entries: readonly Entry[], job: PagesJob): string {
  const drawn = entries.filter(hasCaptions);
  const main = mainEntry(drawn, job);
  const others = drawn.filter((entry) => entry !== main && !entry.isDiagnostic);
  const diagnostics = drawn.filter((entry) => entry !== main && entry.isDiagnostic);
  const leftOut = groupByReason(entries).map(
    ([reason, group]) => html`<li>${reason}: ${group.map((entry) => entry.title).join('; ')}</li>\n`,
  );
  const contents = [main ?? [], others].flat().map(({ name }) => ({ id: name, label: name }));
  if (diagnostics.length > 0) contents.push({ id: 'diagnostics', label: 'Diagnostics' });
  if (leftOut.length > 0) contents.push({ id: 'left-out', label: 'Left out' });

  const answer = main && isOfAnswer(main, job) ? job.answer : undefined;
  const title = answer?.title ?? `Figures of ${basename(main?.source?.name ?? job.dataset)}`;
  const cards = (group: readonly DrawnEntry[]) =>
    html`<div class="cards">${group.map((entry) => card(entry, job))}</div>`;
  const body = html`${pageHeader({ ...answer, title, contents })}
<main>
${main ? html`<div id="main-figure">${card(main, job)}</div>` : ''}${cards(others)}${ownTextList(job)}
${diagnostics.length > 0 ? html`<details class="folded"><summary>Diagnostics</summary>\n<div id="diagnostics">${cards(diagnostics)}</div></details>` : ''}
${leftOut.length > 0 ? html`<h2 id="left-out">Left out</h2>\n<ul class="note">\n${leftOut}</ul>` : ''}
</main>`;
  return htmlPage(title, html``, body, job.theme === 'dark' ? STYLE : STYLE + DARK_SCREEN_STYLE);
}

/** The figure of the first finding, if it was drawn from the same data. Otherwise the first figure, and preferably no diagnostic. */
function mainEntry(drawn: readonly DrawnEntry[], job: PagesJob): DrawnEntry | undefined {
  const current = drawn.filter((entry) => isOfAnswer(entry, job));
  const names = job.answer?.mainFigures ?? [];
  const [ofFinding] = names.flatMap((name) => current.filter((entry) => entry.name === name));
  return ofFinding ?? drawn.find(({ isDiagnostic }) => !isDiagnostic) ?? drawn[0];
}

function isOfAnswer({ source }: Entry, { answer }: PagesJob): boolean {
  return source?.checksum === answer?.source?.checksum;
}

function card(entry: DrawnEntry, job: PagesJob): Html {
  const { name, title, question, short, long, files, source } = entry;
  const origin = source ? ` Data: ${source.name}.` : '';
  const pages = files.filter((file) => file.endsWith('.svg'));
  const images = pages.map((file) => html`<img src="${encodeURI(file)}" alt="${title}">`);
  const links = files.map((file) => html`<a href="${encodeURI(file)}">${file.slice(name.length + 1)}</a> `);
  return html`<section id="${name}" class="card">
<h2>${title}</h2>
${isOutdated(entry, job) ? html`<p role="alert">Drawn from earlier data.</p>` : ''}
<figure>
<div class="picture" tabindex="0">${images}</div>
<figcaption>${foldedCaption({ short, long: `${question} ${long}${origin}` })}</figcaption>
</figure>
${macroList(entry, job)}
<p class="note files">${links}</p>
</section>
`;
}

function ownTextList({ ownTexts }: PagesJob): Html {
  const { tables = [], numbers = [] } = ownTexts ?? {};
  const row = (macro: string, text: Html | string) =>
    html`<tr><td><code>${macro}</code></td><td>${text}</td></tr>\n`;
  const rows = [
    ...numbers.map(({ name, text }) => row(`\\fignumber{${name}}`, text)),
    ...tables.map(({ name, text }) => row(`\\figtable{${name}}`, html`<pre>${text}</pre>`)),
  ];
  if (rows.length === 0) return html``;
  return html`<h2>Numbers and tables</h2>
<p class="note"><a href="captions.tex">captions.tex</a> defines these macros.</p>
<div class="scroll" tabindex="0"><table>\n${rows}</table></div>`;
}

/** For a document beside the folder of the figures. */
function latexSnippet({ name, files, isWide }: Entry, { out }: PagesJob): string {
  const folder = basename(resolve(out));
  const environment = isWide ? 'figure*' : 'figure';
  const floats = files
    .filter((file) => file.endsWith('.pdf'))
    .map((file) => [
      `\\begin{${environment}}`,
      `  \\includegraphics{${folder}/${file}}`,
      `  \\caption{\\figcaption{${name}}}`,
      `\\end{${environment}}`,
    ]);
  return [`\\input{${folder}/captions} % once, best in the preamble`, ...floats.flat()].join('\n');
}

function macroList(entry: Entry, job: PagesJob): Html {
  const { name, tabular, values = {}, setup } = entry;
  const macros: [macro: string, text: string | undefined][] = [
    [`\\figcaption{${name}}`, 'The short caption'],
    [`\\figtable{${name}}`, tabular && 'The rows of the figure, as a table'],
    [`\\figsetup{${name}}`, setup],
  ];
  for (const [key, text] of Object.entries(values)) macros.push([`\\figvalue{${name}}{${key}}`, text]);
  const rows = macros.flatMap(([macro, text]) =>
    text ? html`<tr><td><code>${macro}</code></td><td>${text}</td></tr>\n` : [],
  );
  const units =
    'Throughput is per second, latency in ms, and outages in s. What was not measured has no key, such as the interval of a single trial.';
  return html`<details><summary>LaTeX</summary>
<p class="note">For a document beside this folder, with the package <code>graphicx</code>. <a href="captions.tex">captions.tex</a> defines the macros.</p>
<pre class="scroll snippet" tabindex="0">${latexSnippet(entry, job)}</pre>
<p class="note">${tabular ? units : 'This figure has no table and no values.'}</p>
<div class="scroll" tabindex="0"><table>
${rows}</table></div>
</details>`;
}
