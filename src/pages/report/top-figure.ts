import { type Html, html } from '../../common/html.js';
import { figuresOf } from '../../figures/index.js';
import { mainFigureNames } from '../../figures/output/main-figure.js';
import { captionsOf, type Figure, type Queryable } from '../../figures/parts/figure.js';
import { withTextOptions } from '../../figures/parts/text/text-options.js';
import { renderAtWidth, TooNarrow } from '../../figures/render/render.js';
import type { Width } from '../../figures/render/width.js';
import { foldedCaption } from '../../format/page/caption.js';
import { cached } from '../../results/core/query.js';
import { captionWithMarks, footnotesOf } from './footnotes.js';

const DOTS_PER_PX = 3;
const OPTIONS = { withoutNotes: true };

/** The main figure of a dataset, as a picture that needs no script. If a figure is broken, `reportSections` tells why. */
export const topFigure = cached(async (data): Promise<{ name: string; picture: Html } | undefined> => {
  const figures = await figuresOf(data);
  for (const name of await mainFigureNames(data)) {
    const figure = figures.find((candidate) => candidate.name === name);
    const picture =
      figure && (await figureHtml(data, withTextOptions(figure, OPTIONS)).catch(() => undefined));
    if (picture) return { name, picture };
  }
  return undefined;
});

/** A phone gets the layout for a column. If there is none, the wide one scrolls, because it would shrink its letters to 5 px. */
async function figureHtml(data: Queryable, figure: Figure): Promise<Html> {
  const answer = await figure.query(data, OPTIONS);
  const wide = await pictureUrl(figure, answer, 'full');
  const narrow = await pictureUrl(figure, answer, 'column').catch((error: unknown) => {
    if (!(error instanceof TooNarrow)) throw error;
  });
  const source = narrow ? html`<source media="screen and (max-width: 36rem)" srcset="${narrow}">` : '';
  const { short, long } = captionsOf(figure, answer);
  const footnotes = await footnotesOf(data);
  const captions = { short: captionWithMarks(short, footnotes), long: captionWithMarks(long, footnotes) };
  return html`<figure class="static"><div class="picture" tabindex="0"><picture>${source}<img src="${wide}" alt="${figure.title}"></picture></div>
<figcaption>${foldedCaption(captions)}</figcaption></figure>`;
}

/** A PNG, because the layout depends on a font that the reader may lack. */
async function pictureUrl(figure: Figure, answer: unknown, width: Width): Promise<string> {
  const picture = await renderAtWidth((px) => figure.spec(answer, px), { width });
  return `data:image/png;base64,${Buffer.from(await picture.png(DOTS_PER_PX)).toString('base64')}`;
}
