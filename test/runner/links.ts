import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../src/common/paths.js';
import { say } from '../../src/common/say.js';

const CODE_BLOCK = /^ *```[\s\S]*?^ *```/gm;
const CODE = /(`+)[\s\S]*?\1/g;
const TARGET = /\]\(([^)\s]+)\)|\b(?:src|srcset|href)="([^"]+)"/g;

/**
 * Returns each relative link of the Markdown pages among `files` whose file, folder or heading is not among them, as `page: link`.
 * @param files paths relative to `root`. A file that is on the disk but not in the list counts as missing
 */
export function brokenLinks(root: string, files: readonly string[]): string[] {
  const read = (page: string) => readFileSync(join(root, page), 'utf8').replace(CODE_BLOCK, '');
  const resolves = (page: string, link: string) => {
    const [path, anchor] = link.split('#').map(decodeURIComponent);
    const target = path ? posix.join(posix.dirname(page), path).replace(/\/$/, '') : page;
    if (!files.includes(target)) return !anchor && files.some((file) => file.startsWith(`${target}/`));
    return !anchor || !target.endsWith('.md') || anchorsOf(read(target)).includes(anchor);
  };
  return files
    .filter((file) => file.endsWith('.md'))
    .flatMap((page) =>
      [...read(page).replace(CODE, '').matchAll(TARGET)]
        .map(([, inMarkdown, inHtml]) => inMarkdown ?? inHtml!)
        .filter((link) => !/^[a-z]+:/.test(link) && !resolves(page, link))
        .map((link) => `${page}: ${link}`),
    );
}

/** Returns the anchors that GitHub gives to the headings of a page. */
function anchorsOf(page: string): string[] {
  return [...page.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

/** Only git knows which pictures a clone has, because `npm run figures` draws many more. So a copy without git is not checked. */
export async function brokenLinksOfRepository(): Promise<string[]> {
  if (!existsSync(packagePath('.git'))) return [];
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { stdout, stderr, failed } = await execa('git', args, { cwd: packagePath(), reject: false });
  if (failed) say(`note: links are not checked, because git cannot list the files. ${stderr ?? ''}`);
  const files = failed ? [] : stdout.split('\0');
  return brokenLinks(
    packagePath(),
    files.filter((file) => existsSync(packagePath(file))),
  );
}
