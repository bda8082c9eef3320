import { type Html, html } from '../../common/html.js';

/** A figure without a short caption has its long one in that place, which may fill a screen. */
const MAX_UNFOLDED_LENGTH = 450;

/** Shows a figure's short caption, and folds the long one. */
export function foldedCaption({ short, long }: { short: string; long: string }): Html {
  const fold = html`<details class="long-caption"><summary>Full caption</summary><p>${long}</p></details>`;
  if (short.length > MAX_UNFOLDED_LENGTH) return fold;
  return short === long ? html`<p>${long}</p>` : html`<p class="short-caption">${short}</p>${fold}`;
}
