// Builds dist/ from the sources. It is plain JavaScript, because it runs before the TypeScript is compiled.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fail, hasStamp, root, say } from './checkout.mjs';
import { copyDanfoTypes, DANFO_BUNDLE } from './frames/danfojs/build.mjs';
import { pathsBelow } from './portable.mjs';

const DRAWING_STAMP = 'dist/.built-for-drawing';
const BUNDLED = 'src/common/bundled';

export function isBuilt() {
  return hasStamp('dist/.built', sourcesStamp());
}

/** Compiles and bundles the sources if one of them has changed. */
export async function build() {
  if (isBuilt()) return;
  const stamp = sourcesStamp();
  say('building …');
  // a failed build can leave dist/ incomplete, which must not count as built, even if the user then deletes the file that broke it
  rmSync(join(root, 'dist/.built'), { force: true });
  rmSync(join(root, DRAWING_STAMP), { force: true });
  removeStaleOutputs(stamp);
  compile();
  await bundle(DANFO_BUNDLE.entryPoints);
  copyDanfoTypes(root);
  writeFileSync(join(root, 'dist/.built'), stamp);
}

export function isBuiltForDrawing() {
  return hasStamp(DRAWING_STAMP, sourcesStamp());
}

/** Builds what `figures` needs. It strips the types without checking them, and leaves out danfojs. */
export async function buildForDrawing() {
  if (isBuiltForDrawing()) return;
  const stamp = sourcesStamp();
  say('building …');
  // otherwise the compiler would take these files for its own
  for (const file of ['dist/.built', 'dist/.tsbuildinfo']) rmSync(join(root, file), { force: true });
  const { build } = await import('esbuild');
  const entryPoints = compiledFiles().filter((file) => !/\.d\.ts$|^src\/tools\//.test(file));
  await build({ absWorkingDir: root, entryPoints, outbase: '.', outdir: 'dist', target: 'node20.19' }).catch(
    () => fail('the build failed: see the messages above'),
  );
  await bundle([]);
  writeAddedFigures([], []);
  writeFileSync(join(root, DRAWING_STAMP), stamp);
}

/** Compiles the sources. An error in a figure of the user must not break the build, so such a figure is left out. */
function compile() {
  // TypeScript 7 is five times as fast as TypeScript 5, which editors and tests use for its API. Of several packages with a `tsc`, npm
  // links that of the first name, so the alias also makes `npx tsc` this compiler
  const compiler = join(root, 'node_modules/@build/typescript/bin/tsc');
  const args = [compiler, '-p', join(root, 'tsconfig.build.json'), '--pretty', 'false'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  // a compiler that cannot start prints nothing on stdout, and says why on stderr
  const errors = status === 0 ? [] : (stdout.trim() || stderr.trim()).split(/\n(?=\S)/);
  const figures = addedFigures();
  /** @type {(file: string) => (error: string) => boolean} */
  const isIn = (file) => (error) => error.startsWith(`${file}(`);
  if (!errors.every((error) => figures.some((file) => isIn(file)(error)))) {
    say(errors.join('\n'));
    fail('the build failed: see the compiler’s messages above');
  }
  const compiled = figures.filter((file) => !errors.some(isIn(file)));
  /** @param {string} file */
  const exportsDefault = (file) =>
    /^export (default|\{[^}]*\bdefault\b)/m.test(
      readFileSync(join(root, 'dist', file.replace(/ts$/, 'js')), 'utf8'),
    );
  const withoutDefault = compiled.filter((file) => !exportsDefault(file));
  errors.push(
    ...withoutDefault.map(
      (file) => `${file} has no default export: expected export default figure({ name: … })`,
    ),
  );
  for (const error of errors) say(`left out: ${error}`);
  writeAddedFigures(compiled.filter(exportsDefault), errors);
}

/** Returns the files that a user has put into src/figures/, which are those that its index does not import. */
export function addedFigures() {
  const index = readFileSync(join(root, 'src/figures/index.ts'), 'utf8');
  return typescriptFiles('src/figures').filter(
    (file) =>
      dirname(file) === 'src/figures' &&
      basename(file) !== 'index.ts' &&
      !index.includes(`'./${basename(file, '.ts')}.js'`),
  );
}

/**
 * @param {string[]} files
 * @param {string[]} errors
 */
function writeAddedFigures(files, errors) {
  const imports = files.map(
    (file, i) =>
      `import figure${i} from ${JSON.stringify(`../${encodeURIComponent(basename(file, '.ts'))}.js`)};\n`,
  );
  const exports = `export const added = [${files.map((_, i) => `figure${i}`)}];\nexport const compileErrors = ${JSON.stringify(errors)};\n`;
  writeFileSync(join(root, 'dist/src/figures/parts/added.js'), imports.join('') + exports);
}

function compiledFiles() {
  return ['src', 'collect'].flatMap(typescriptFiles).filter((file) => !file.startsWith('collect/examples/'));
}

/** Lists the sources with their modification times. */
function sourcesStamp() {
  const sources = [
    ...compiledFiles(),
    'src/build.mjs',
    'src/portable.mjs',
    'src/frames/danfojs/build.mjs',
    ...Object.values(DANFO_BUNDLE.alias),
    'tsconfig.json',
    'tsconfig.build.json',
    'package-lock.json',
  ];
  return sources.map((file) => `${file} ${statSync(join(root, file)).mtimeMs}`).join('\n');
}

/**
 * Bundles packages that consist of hundreds of files, because a bundle loads several times as fast.
 * @param {string[]} moreEntryPoints
 */
async function bundle(moreEntryPoints) {
  const { build } = await import('esbuild');
  const { metafile } = await build({
    absWorkingDir: root,
    bundle: true,
    minify: true,
    format: 'esm',
    logLevel: 'warning',
    metafile: true,
    ...DANFO_BUNDLE,
    entryPoints: [...typescriptFiles(BUNDLED), ...moreEntryPoints],
    external: ['canvas', '@duckdb/node-bindings', ...DANFO_BUNDLE.external],
    outbase: '.',
    outdir: 'dist',
    platform: 'node',
    target: 'node20.19',
    // bundled CommonJS modules need `require` for packages outside of the bundle
    banner: {
      js: "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);",
    },
  });
  writeLicences(Object.keys(metafile.inputs));
}

/**
 * Writes the licences of all bundled packages, because every copy of a package must include its licence.
 * @param {string[]} files
 */
function writeLicences(files) {
  const packages = files.flatMap((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []);
  const texts = [...new Set(packages)].sort().map((folder) => {
    const { name, version, license, author } = JSON.parse(
      readFileSync(join(root, folder, 'package.json'), 'utf8'),
    );
    const file = readdirSync(join(root, folder)).find((one) => /^licen[cs]e/i.test(one));
    const text = file
      ? readFileSync(join(root, folder, file), 'utf8')
      : `${license}, by ${author?.name ?? author}`;
    return `${name} ${version}\n\n${text.trim()}\n`;
  });
  writeFileSync(join(root, 'dist/LICENSES.txt'), texts.join(`\n${'-'.repeat(80)}\n\n`));
}

/**
 * Removes the output of deleted sources. Otherwise it would get into the npm package.
 * @param {string} stamp
 */
function removeStaleOutputs(stamp) {
  const sources = new Set(stamp.split('\n').map((line) => line.replace(/(\.ts)? [\d.]*$/, '')));
  const dist = join(root, 'dist');
  if (!existsSync(dist)) return;
  for (const file of pathsBelow(dist)) {
    const source = file.replace(/\.(js|js\.map|d\.ts)$/, '');
    if (source !== file && !sources.has(source)) rmSync(join(dist, file));
  }
}

/**
 * Skips tests, which run from their sources. Skips hidden files, because Emacs puts a dangling symlink, such as .#mine.ts, beside each file with unsaved changes.
 * @param {string} folder
 */
function typescriptFiles(folder) {
  return pathsBelow(join(root, folder))
    .filter((file) => /(^|\/)[^/.][^/]*\.ts$/.test(file) && !file.endsWith('.test.ts'))
    .map((file) => `${folder}/${file}`)
    .sort();
}
