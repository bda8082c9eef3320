import { type Licensing, licenceWords } from '../../dataset/licence.js';
import { escapeMarkdown } from '../../format/tables/markdown.js';
import { LICENCE_LINE, LICENCE_LINE_START } from '../../open/licence-in-readme.js';

/** Adds a line with the licence of a dataset to its page, or updates that line. */
export function withLicence(page: string, licensing: Licensing): string {
  const line = `${LICENCE_LINE_START}${escapeMarkdown(licenceWords(licensing))}`;
  return LICENCE_LINE.test(page) ? page.replace(LICENCE_LINE, () => line) : `${page.trimEnd()}\n\n${line}\n`;
}
