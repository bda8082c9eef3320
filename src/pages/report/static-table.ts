import { type Html, html } from '../../common/html.js';
import { cellText } from '../../format/tables/table.js';
import type { Section } from './content.js';

/** A section's table as plain HTML. The page's script replaces it by one that can be sorted. */
export function staticTable({ id, title, about = '', footnotes = [], table }: Section): Html {
  if (!table?.rows.length) return html``;
  const { names, rows, texts } = table;
  const body = rows.map((cells, row) => {
    const cellsHtml = names.map((name, column) => cellHtml(texts?.[name]?.[row] ?? cells[column]));
    return html`<tr>${cellsHtml}</tr>\n`;
  });
  const explanation = about.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
  return html`<section id="${id}"><h2>${title}</h2>
<div class="scroll" tabindex="0"><table>
<thead><tr>${names.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
<tbody>${body}</tbody></table></div>
<p class="note">${explanation}</p>
${footnotes.map((line) => html`<p class="note footnote">${line}</p>`)}</section>\n`;
}

function cellHtml(value: unknown): Html {
  if (typeof value === 'number') return html`<td class="n">${cellText(value)}</td>`;
  return html`<td>${String(value ?? '')}</td>`;
}
