// The build runs this file uncompiled, so it imports nothing of the project.

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Matches the folder of the npm package that a file belongs to. */
const PACKAGE_FOLDER = /^.*node_modules\/(@[^/]+\/)?[^/]+/;

const SEPARATOR = `\n${'-'.repeat(80)}\n\n`;

/** Returns the licences that every copy of a bundle must include. `bundledFiles` are relative to `root`, as esbuild lists them. */
export function licenceNotices(root: string, bundledFiles: readonly string[]): string {
  const folders = new Set(bundledFiles.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []));
  const packages = [...folders].map((folder) => readPackage(resolve(root, folder)));
  packages.sort((a, b) => a.title.localeCompare(b.title, 'en'));
  const notices = [...Map.groupBy(packages, ({ licence }) => licence)].map(
    ([licence, same]) => `${same.map(({ title }) => title).join('\n')}\n\n${licence}\n`,
  );
  return notices.join(SEPARATOR);
}

function readPackage(folder: string): { title: string; licence: string } {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const licenceFile = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
  const text = licenceFile
    ? readFileSync(join(folder, licenceFile), 'utf8')
    : `${license}, by ${author?.name ?? author}`;
  return { title: `${name} ${version}`, licence: text.trim() };
}
