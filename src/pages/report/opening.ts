import { type Html, html } from '../../common/html.js';
import type { Dataset } from '../../dataset/open.js';
import { openingFigures } from '../../figures/index.js';
import { mainTableId, tableSection } from './content.js';
import { staticFigure } from './static-figure.js';
import { staticTable } from './static-table.js';

export interface OpeningOptions {
  /** A file may be opened without JavaScript, as in the preview of a mail program. */
  isFile?: boolean;
  /** Called if the overview cannot be drawn. */
  onBroken?: (() => void) | undefined;
}

const INSTEAD_OF_OVERVIEW = [
  'stated-outages',
  'leader-throughput',
  'follower-throughput',
  'leader-latency',
  'follower-latency',
  'baseline',
  'timeline',
];

/** The top of a performance study's page, below its answer: the overview, main table and five plots. Without an overview, the plots come first. */
export async function studyOpening(data: Dataset, summary: Html, options: OpeningOptions): Promise<Html> {
  const overview = await staticFigure(data, await openingFigures(data), options.onBroken);
  const table = staticTable(await tableSection(data, await mainTableId(data)));
  const plots = html`<section id="figures"></section>`;
  if (overview) return html`<div id="opening">${overview}${summary}${table}${plots}</div>`;
  const preview = await previewWithoutScript(data, INSTEAD_OF_OVERVIEW, options);
  return html`<div id="opening">${preview}${plots}${summary}${table}</div>`;
}

/** Stands in for what the script draws. */
export async function previewWithoutScript(
  data: Dataset,
  names: readonly string[],
  { isFile }: OpeningOptions,
): Promise<Html> {
  const figure = isFile && (await staticFigure(data, names));
  return figure ? html`<noscript>${figure}</noscript>` : html``;
}
