// Lists the files that the build reads. All paths are relative to the root of the checkout.
import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DANFO_BUNDLE } from '../../frames/danfojs/build.mjs';
import { root } from './checkout.mjs';
import { pathsBelow } from './portable.mjs';

/** Returns a text that changes whenever an input of the build is added, edited or removed. */
export function sourcesStamp() {
  const lines = buildInputs().map((file) => `${file} ${statSync(join(root, file)).mtimeMs}`);
  return lines.join('\n');
}

export function buildInputs() {
  return [
    ...filesToCompile(),
    'src/tools/build/build.mjs',
    'src/tools/build/added-figures.mjs',
    'src/tools/build/bundles.mjs',
    'src/tools/build/sources.mjs',
    'src/tools/build/portable.mjs',
    'src/frames/danfojs/build.mjs',
    ...Object.values(DANFO_BUNDLE.alias),
    'tsconfig.json',
    'tsconfig.build.json',
    'package-lock.json',
  ];
}

export function filesToCompile() {
  const files = ['src', 'collect', 'test'].flatMap(typescriptFiles);
  return files.filter((file) => !file.startsWith('collect/examples/'));
}

/** @param {string} folder */
export function typescriptFiles(folder) {
  return pathsBelow(join(root, folder))
    .filter(isSourceFile)
    .map((file) => `${folder}/${file}`)
    .sort();
}

/**
 * Excludes tests, which run from their sources. Excludes hidden files, because Emacs puts a dangling symlink,
 * such as .#mine.ts, beside each file with unsaved changes.
 * @param {string} file
 */
function isSourceFile(file) {
  return file.endsWith('.ts') && !file.endsWith('.test.ts') && !basename(file).startsWith('.');
}
