import type { DataPackage } from '../../dataset/datapackage.js';
import { dayOf } from '../../dataset/date.js';
import { escapeMarkdown } from '../../format/tables/markdown.js';

const START = 'To cite this dataset: ';

/** Adds a line that tells how to cite a dataset to its page, or updates that line. A page by hand may have another heading than the title. */
export function withCitation(
  page: string,
  { contributors, title, version, created, id }: DataPackage,
): string {
  const authors = contributors.map((one) => one.title).join(', ');
  const year = dayOf(created)?.slice(0, 4);
  const parts = [authors, `“${title}”`, `version ${version}`, year].filter(Boolean);
  const line = `${START}${escapeMarkdown(parts.join(', '))}${id ? `, <${id}>` : ''}.`;
  const earlier = new RegExp(`^${START}.*$`, 'm');
  return earlier.test(page) ? page.replace(earlier, () => line) : `${page.trimEnd()}\n\n${line}\n`;
}
