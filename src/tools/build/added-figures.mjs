// Includes the figures that a user has put into src/figures/ without listing them in its index.ts.
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { root, say } from './checkout.mjs';
import { typescriptFiles } from './sources.mjs';

/** Returns the files in src/figures/ that its index does not import. */
export function findAddedFigures() {
  const index = readFileSync(join(root, 'src/figures/index.ts'), 'utf8');
  return typescriptFiles('src/figures')
    .filter((file) => dirname(file) === 'src/figures' && basename(file) !== 'index.ts')
    .filter((file) => !index.includes(`'./${basename(file, '.ts')}.js'`));
}

/**
 * Makes the usable figures known to the program, and prints why the others are left out.
 * @param {string[]} files
 * @param {string[]} compilerErrors
 */
export function registerAddedFigures(files, compilerErrors) {
  const usableFiles = [];
  const errors = [...compilerErrors];
  for (const file of files) {
    if (compilerErrors.some((error) => isErrorIn(file, error))) continue;
    if (hasDefaultExport(file)) usableFiles.push(file);
    else errors.push(`${file} has no default export: expected export default figure({ name: … })`);
  }
  for (const error of errors) say(`left out: ${error}`);
  writeAddedModule(usableFiles, errors);
}

/**
 * @param {string} file
 * @param {string} compilerError a message such as `src/figures/mine.ts(3,1): error …`
 */
export function isErrorIn(file, compilerError) {
  return compilerError.startsWith(`${file}(`);
}

/** @param {string} file */
function hasDefaultExport(file) {
  const compiledCode = readFileSync(join(root, 'dist', file.replace(/ts$/, 'js')), 'utf8');
  return /^export (default|\{[^}]*\bdefault\b)/m.test(compiledCode);
}

/**
 * Replaces the compiled src/figures/parts/added.ts, whose lists are empty.
 * @param {string[]} files
 * @param {string[]} errors
 */
function writeAddedModule(files, errors) {
  const lines = [];
  const names = [];
  for (const [index, file] of files.entries()) {
    const name = `figure${index}`;
    const url = `../${encodeURIComponent(basename(file, '.ts'))}.js`;
    lines.push(`import ${name} from ${JSON.stringify(url)};`);
    names.push(name);
  }
  lines.push(`export const added = [${names.join(',')}];`);
  lines.push(`export const compileErrors = ${JSON.stringify(errors)};`);
  writeFileSync(join(root, 'dist/src/figures/parts/added.js'), `${lines.join('\n')}\n`);
}
