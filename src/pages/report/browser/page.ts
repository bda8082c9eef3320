/** The script of the page. Text from the data becomes text nodes and attributes, or is escaped by `html`. */
import { addressOf, sectionAt, withSection } from '../address.js';
import type { Section } from '../content.js';
import { contentsOf } from '../contents.js';
import { byId, element } from './dom.js';
import { figureArticle, figureData } from './figure.js';
import type { Source } from './source.js';
import { dataTable } from './table.js';
import { startViewer } from './viewer.js';

/** Shows the runs that the address names, and then the figures and tables below them. */
export async function showPage(source: Source): Promise<void> {
  const showError = (error: Error) => {
    if (error?.name === 'AbortError') return; // the user has stopped a download
    byId('page-error').textContent = error?.message ?? '';
  };
  addEventListener('error', ({ error }) => showError(error));
  addEventListener('unhandledrejection', ({ reason }) => showError(reason));
  let hasReaderMoved = false;
  for (const type of ['wheel', 'touchmove', 'keydown', 'pointerdown'])
    addEventListener(
      type,
      () => {
        hasReaderMoved = true;
      },
      { once: true },
    );
  addEventListener('click', followSectionLink);
  await startViewer(JSON.parse(byId('index').textContent!), source);
  placeSections(await source.sections());
  listContents();
  // the browser looked for the section of the address before it was there
  if (!hasReaderMoved) document.getElementById(sectionAt(location.hash))?.scrollIntoView();
  document.documentElement.dataset['drawn'] = 'yes';
}

/** Keeps the runs in the address. */
function followSectionLink(event: MouseEvent): void {
  const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#"]');
  const section = link && document.getElementById(link.hash.slice(1));
  if (!section || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const address = withSection(location.hash, section.id);
  if (address === link.hash) return;
  event.preventDefault();
  location.assign(address);
  section.scrollIntoView();
}

function listContents(): void {
  const sections = document.querySelectorAll('main section:not([hidden], :empty)');
  const contents = contentsOf([...sections].map(({ id }) => id));
  byId('contents').replaceChildren(
    ...contents.map(({ id, label }) => element('a', { href: `#${id}` }, label)),
  );
}

/** Replaces the tables that the page has for readers without JavaScript. */
function placeSections(sections: readonly Section[]): void {
  byId('sections').replaceChildren();
  for (const section of sections) {
    const onTop = section.figures?.find(({ isOnTop }) => isOnTop);
    if (onTop) byId('main-figure').append(figureData(onTop));
    const figures = section.figures?.filter(({ isOnTop }) => !isOnTop);
    if (figures?.length === 0) continue;
    const content = sectionElement({ ...section, figures });
    const inOpening = document.querySelector(`#opening > #${section.id}`);
    if (inOpening) inOpening.replaceWith(content);
    else byId('sections').append(content);
  }
}

function sectionElement({
  id,
  title,
  about = '',
  footnotes = [],
  figures = [],
  table,
}: Section): HTMLElement {
  const note = about.split('`').map((part, i) => (i % 2 === 0 ? part : element('code', {}, part)));
  const content = table
    ? dataTable(id, table, id === 'runs' && !byId('viewer').hidden ? { linkOf: runLink } : {})
    : element('div', { className: 'figures' }, ...figures.map(figureArticle));
  return element(
    'section',
    { id },
    element('h2', {}, title),
    content,
    element('p', { className: 'note' }, ...note),
    ...footnotes.map((line) => element('p', { className: 'note footnote' }, line)),
  );
}

function runLink(run: string): HTMLElement {
  const link = element('a', { href: addressOf({ runs: [run] }) }, run);
  link.dataset['run'] = run;
  return link;
}
