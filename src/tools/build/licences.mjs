import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './checkout.mjs';

/** Matches the folder of the npm package that a file belongs to. */
const PACKAGE_FOLDER = /^.*node_modules\/(@[^/]+\/)?[^/]+/;

/**
 * Writes the licences of all bundled packages, because every copy of a package must include its licence.
 * @param {string[]} bundledFiles
 */
export function writeLicences(bundledFiles) {
  const folders = new Set(bundledFiles.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []));
  const notices = [...folders].sort().map((folder) => licenceNotice(join(root, folder)));
  const separator = `\n${'-'.repeat(80)}\n\n`;
  writeFileSync(join(root, 'dist/LICENSES.txt'), notices.join(separator));
}

/** @param {string} folder the folder of an npm package */
function licenceNotice(folder) {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const licenceFile = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
  const text = licenceFile
    ? readFileSync(join(folder, licenceFile), 'utf8')
    : `${license}, by ${author?.name ?? author}`;
  return `${name} ${version}\n\n${text.trim()}\n`;
}
