import { type Html, html } from '../../common/html.js';
import { withNoBreakSpaces } from '../../common/no-break-spaces.js';
import type { Opening, Tile } from '../findings/opening.js';

/** What all pages of a dataset begin with. */
export interface PageTop {
  title: string;
  setup: string;
  opening: Opening;
  /** The main figure is the first of these that can be drawn. */
  mainFigures: readonly string[];
}

interface PageHeader extends Partial<PageTop> {
  title: string;
  contents: readonly { id: string; label: string }[];
}

/** The top of index.html, the report and the explorer. Their main figure follows it. */
export function pageHeader({ contents, title, setup, opening }: PageHeader): Html {
  const links = contents.map(({ id, label }) => html`<a href="#${id}">${label}</a>`);
  return html`<header>
<nav id="contents" aria-label="Contents">${links}</nav>
<h1>${title}</h1>
${setup ? html`<p class="note" id="setup-line">${setup}</p>` : ''}
${opening ? mainResult(opening) : ''}
</header>`;
}

function mainResult({ summary, tiles, remarks }: Opening): Html {
  return html`<div id="main-result">
${summary ? html`<p>${summary}</p>` : ''}
${tiles.length > 0 ? html`<ul class="tiles">${tiles.map(tileHtml)}</ul>` : ''}
${remarks.length > 0 ? html`<p class="note">${remarks.join(' ')}</p>` : ''}
</div>`;
}

function tileHtml({ label, value, detail, role }: Tile): Html {
  return html`<li class="card"><span class="note">${label}</span> <b class="${role ?? ''}">${value}</b> ${withNoBreakSpaces(detail)}</li>\n`;
}
