// Builds dist/ from the sources. It is plain JavaScript, because it runs before the TypeScript is compiled.
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyDanfoTypes, DANFO_BUNDLE } from '../../frames/danfojs/build.mjs';
import { findAddedFigures, isErrorIn, registerAddedFigures } from './added-figures.mjs';
import { bundlePackages, bundleProgram, linkProgram, NODE_TARGET } from './bundles.mjs';
import { fail, hasStamp, root, say } from './checkout.mjs';
import { pathsBelow } from './portable.mjs';
import { buildInputs, filesToCompile, sourcesStamp, typescriptFiles } from './sources.mjs';

// A stamp is a file that marks a finished build. It lists the sources with their modification times.
const FULL_STAMP = 'dist/.built';
const DRAWING_STAMP = 'dist/.built-for-drawing';

/**
 * TypeScript 7, which is five times as fast as TypeScript 5. Editors and tests use version 5 for its API.
 * If several packages have a `tsc`, npm links the first by name, so `npx tsc` also runs this one.
 */
const COMPILER = 'node_modules/@build/typescript/bin/tsc';

/** Compiles and bundles the sources if one of them has changed. */
export async function build() {
  if (isBuilt()) return;
  const stamp = sourcesStamp();
  say('building …');
  // A failed build can leave dist/ incomplete. That must not count as built, even if the user then deletes
  // the file that broke the build.
  removeFiles([FULL_STAMP, DRAWING_STAMP]);
  removeStaleOutputs();
  compile();
  if (hasAddedFigures()) {
    await writeLicences(
      await bundlePackages([...DANFO_BUNDLE.entryPoints, ...typescriptFiles('src/common/bundled')]),
    );
    await linkProgram(stamp);
  } else {
    const bundledFiles = await Promise.all([bundleProgram(), bundlePackages(DANFO_BUNDLE.entryPoints)]);
    await writeLicences(bundledFiles.flat());
  }
  copyDanfoTypes(root);
  writeFileSync(join(root, FULL_STAMP), stamp);
}

/** Builds what `figures` needs. It does not check the types, and leaves out danfojs. */
export async function buildForDrawing() {
  if (isBuiltForDrawing()) return;
  const stamp = sourcesStamp();
  say('building …');
  // Otherwise a later full build would mistake the output of this build for its own.
  removeFiles([FULL_STAMP, 'dist/.tsbuildinfo']);
  await stripTypes();
  // Without danfojs in it, this file cannot be loaded. If it is missing, the library names the command that builds it.
  removeFiles(['dist/src/frames/danfojs/bundle.js']);
  await writeLicences(await bundleProgram());
  registerAddedFigures([], []);
  writeFileSync(join(root, DRAWING_STAMP), stamp);
}

export function isBuilt() {
  return hasStamp(FULL_STAMP, sourcesStamp());
}

export function isBuiltForDrawing() {
  return hasStamp(DRAWING_STAMP, sourcesStamp());
}

/** Whether the user has put figures into src/figures/. Only the full build includes them. */
export function hasAddedFigures() {
  return findAddedFigures().length > 0;
}

/** An error in a figure that the user has added does not fail the build: that figure is left out. */
function compile() {
  const errors = runCompiler();
  const addedFigures = findAddedFigures();
  const projectErrors = errors.filter((error) => !addedFigures.some((file) => isErrorIn(file, error)));
  if (projectErrors.length > 0) {
    say(errors.join('\n'));
    fail('the build failed: see the compiler’s messages above');
  }
  registerAddedFigures(addedFigures, errors);
}

/** @returns {string[]} the error messages */
function runCompiler() {
  const args = [join(root, COMPILER), '-p', join(root, 'tsconfig.build.json'), '--pretty', 'false'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  if (status === 0) return [];
  // A compiler that cannot start prints nothing on stdout, and gives the reason on stderr.
  const output = stdout.trim() || stderr.trim();
  return output.split(/\n(?=\S)/); // an indented line continues the previous message
}

async function stripTypes() {
  const esbuild = await import('esbuild');
  const entryPoints = filesToCompile().filter(
    (file) => !file.endsWith('.d.ts') && !/^(src\/tools|test)\//.test(file),
  );
  try {
    await esbuild.build({
      absWorkingDir: root,
      entryPoints,
      outbase: '.',
      outdir: 'dist',
      target: NODE_TARGET,
    });
  } catch {
    fail('the build failed: see the messages above');
  }
}

/** Removes the output of deleted sources. Otherwise it would get into the npm package. */
function removeStaleOutputs() {
  const dist = join(root, 'dist');
  if (!existsSync(dist)) return;
  const sourceStems = new Set(buildInputs().map((file) => file.replace(/\.ts$/, '')));
  for (const file of pathsBelow(dist)) {
    const stem = file.replace(/\.(js|js\.map|d\.ts)$/, '');
    const isCompilerOutput = stem !== file;
    if (isCompilerOutput && !sourceStems.has(stem)) rmSync(join(dist, file));
  }
}

/** @param {string[]} files */
function removeFiles(files) {
  for (const file of files) rmSync(join(root, file), { force: true });
}

/** @param {string[]} bundledFiles */
async function writeLicences(bundledFiles) {
  // loaded late, because stripping types would delay every command
  const { licenceNotices } = await import('../../common/licence-notices.ts');
  writeFileSync(join(root, 'dist/LICENSES.txt'), licenceNotices(root, bundledFiles));
}
