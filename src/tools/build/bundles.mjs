// Bundles the packages that consist of hundreds of files, because a bundle loads several times as fast.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DANFO_BUNDLE } from '../../frames/danfojs/build.mjs';
import { root } from './checkout.mjs';
import { typescriptFiles } from './sources.mjs';

/** The oldest supported version of Node. */
export const NODE_TARGET = 'node20.19';

/** Matches the folder of the npm package that a file belongs to. */
const PACKAGE_FOLDER = /^.*node_modules\/(@[^/]+\/)?[^/]+/;

/**
 * Makes a bundle of each file in src/common/bundled/, and of each further entry point.
 * @param {string[]} moreEntryPoints
 */
export async function bundlePackages(moreEntryPoints) {
  const esbuild = await import('esbuild');
  const { metafile } = await esbuild.build({
    absWorkingDir: root,
    bundle: true,
    minify: true,
    format: 'esm',
    logLevel: 'warning',
    metafile: true,
    ...DANFO_BUNDLE,
    entryPoints: [...typescriptFiles('src/common/bundled'), ...moreEntryPoints],
    external: ['canvas', '@duckdb/node-bindings', ...DANFO_BUNDLE.external],
    outbase: '.',
    outdir: 'dist',
    platform: 'node',
    target: NODE_TARGET,
    // Bundled CommonJS modules need `require` for packages outside of the bundle.
    banner: {
      js: "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);",
    },
  });
  writeLicences(Object.keys(metafile.inputs));
}

/**
 * Writes the licences of all bundled packages, because every copy of a package must include its licence.
 * @param {string[]} bundledFiles
 */
function writeLicences(bundledFiles) {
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
