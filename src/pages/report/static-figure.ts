import { type Html, html } from '../../common/html.js';
import { say } from '../../common/say.js';
import { figuresOf } from '../../figures/index.js';
import { captionsOf, type Figure, MissingData, type Queryable } from '../../figures/parts/figure.js';
import { withTextOptions } from '../../figures/parts/text/text-options.js';
import { renderAtWidth, TooNarrow } from '../../figures/render/render.js';
import type { Width } from '../../figures/render/width.js';
import { captionWithMarks, footnotesOf } from './footnotes.js';

const DOTS_PER_PX = 3;
const OPTIONS = { withoutNotes: true };

/** Returns the first of these figures that the dataset has runs for, as a picture that needs no script. */
export async function staticFigure(
  data: Queryable,
  names: readonly string[],
  onBroken?: () => void,
): Promise<Html | undefined> {
  const figures = await figuresOf(data);
  for (const figure of names.flatMap((name) => figures.filter((candidate) => candidate.name === name))) {
    try {
      return await figureHtml(data, withTextOptions(figure, OPTIONS));
    } catch (error) {
      if (error instanceof MissingData) continue;
      say(`error: ${figure.name} could not be drawn for the top of the page: ${(error as Error).message}`);
      onBroken?.();
    }
  }
  return undefined;
}

/** A phone gets the layout for a column, because the wide one would shrink its letters to 5 px. */
async function figureHtml(data: Queryable, figure: Figure): Promise<Html> {
  const answer = await figure.query(data, OPTIONS);
  const wide = await pictureUrl(figure, answer, 'full');
  const narrow = await pictureUrl(figure, answer, 'column').catch((error: unknown) => {
    if (!(error instanceof TooNarrow)) throw error;
  });
  const source = narrow ? html`<source media="screen and (max-width: 36rem)" srcset="${narrow}">` : '';
  const caption = captionWithMarks(captionsOf(figure, answer).long, await footnotesOf(data));
  return html`<figure class="static"><picture>${source}<img src="${wide}" alt="${figure.title}"></picture>
<figcaption>${caption}</figcaption></figure>`;
}

/** A PNG, because the layout depends on a font that the reader may lack. */
async function pictureUrl(figure: Figure, answer: unknown, width: Width): Promise<string> {
  const picture = await renderAtWidth((px) => figure.spec(answer, px), { width });
  return `data:image/png;base64,${Buffer.from(await picture.png(DOTS_PER_PX)).toString('base64')}`;
}
