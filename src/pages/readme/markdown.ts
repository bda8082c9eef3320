import { posix } from 'node:path';

/** Matches code, a link or picture of Markdown, or a picture of HTML. */
const CODE_OR_LINK =
  /(`+)[\s\S]*?\1|(?<!\\)!?\[([^[\]]*)\]\(([^)]*)\)|(?<!\\)<img\s[^>]*?\bsrc=["']([^"']*)["'][^>]*>/g;

/** Returns the file that a link leads to. Undefined for a web address, and for a place in the page itself. */
function pathOf(target = ''): string | undefined {
  const path = target.replace(/\s+["'].*/, '').replace(/^<|>$|#.*/g, '');
  return path === '' || /^(\w+:|\/\/)/.test(path) ? undefined : posix.normalize(path);
}

/** Encodes a path for a Markdown link, which a space or parenthesis would end. */
export function linkTarget(path: string): string {
  return path.split('/').map(encodeURIComponent).join('/').replaceAll('(', '%28').replaceAll(')', '%29');
}

export function linkedPaths(page: string): string[] {
  return [...page.matchAll(CODE_OR_LINK)].flatMap(([, , , link, picture]) => pathOf(link ?? picture) ?? []);
}

/** Replaces each link to a file that is not there by its text. */
export function withoutDeadLinks(page: string, isThere: (path: string) => boolean): string {
  return page.replace(CODE_OR_LINK, (match, _code, text?: string, link?: string, picture?: string) => {
    const path = pathOf(link ?? picture);
    return path === undefined || isThere(path) ? match : (text ?? '');
  });
}

/** Generated text in a page stands between two markers: `<!-- name -->` and `<!-- /name -->`. */
const MARKED_SECTION = /<!-- ([\w-]+) -->\n[\s\S]*?<!-- \/\1 -->/g;

/** A generated number in a sentence of the project's own pages: `<!--=name-->26 ms<!--/-->`. */
export const MARKED_NUMBER = /<!--=([\w-]+)-->([^<]*)<!--\/-->/g;

export function emptyMarkers(name: string): string {
  return `<!-- ${name} -->\n<!-- /${name} -->`;
}

export function hasMarkers(page: string): boolean {
  return page.search(MARKED_SECTION) >= 0;
}

/** Replaces the text between markers. If `textFor` returns undefined for a name, that section is left unchanged. */
export async function fillMarkers(
  page: string,
  textFor: (name: string) => Promise<string | undefined>,
): Promise<string> {
  const names = new Set([...page.matchAll(MARKED_SECTION)].map(([, name]) => name!));
  const texts = new Map<string, string | undefined>();
  for (const name of names) texts.set(name, await textFor(name));
  return page.replace(MARKED_SECTION, (section, name: string) => {
    const text = texts.get(name);
    return text === undefined ? section : `<!-- ${name} -->\n${text && `${text}\n`}<!-- /${name} -->`;
  });
}
