// Writes the `index.ts` of some folders, so that a new fault, runtime, command, result or figure needs no registration. This
// file is plain JavaScript, because it runs before the TypeScript is compiled.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const HEADER = `// Made from the files beside it by src/generate-indexes.mjs, with every build.
// biome-ignore-all assist/source/organizeImports: the imports are generated
`;

const FIGURES = 'src/figures';

/** For each folder, makes its index from the file names (without `.ts`), the files' contents, and the compiler errors of figures. */
const INDEXES = {
  'collect/faults': (files) => `import type { FaultKind } from '../../src/vocabulary/faults.js';
import type { Fault } from './parts/fault.js';
${files.map(importDefault).join('')}
/** How each kind of fault is injected, measured and lifted. */
export const MECHANICS: Readonly<Record<FaultKind, Fault>> = {
${files.map(property).join('')}} satisfies Record<FaultKind, Fault>;
`,
  'collect/databases': (folders) => `import type { DatabaseFolder } from '../../src/vocabulary/databases.js';
import type { Database } from './parts/database.js';
${folders.map((folder) => `import ${importName(folder)} from './${folder}/index.js';\n`).join('')}
/** What the collector needs to know about each database, by the name of its folder. */
export const DATABASE_FOLDERS: Readonly<Record<DatabaseFolder, Database>> = {
${folders.map(property).join('')}} satisfies Record<DatabaseFolder, Database>;
`,
  'collect/runtimes': (files) => `import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import type { RuntimeKind } from './parts/runtime.js';
${files.map(importDefault).join('')}
/** What nodes can run in. */
export const RUNTIME_KINDS: Readonly<Record<RuntimeName, RuntimeKind>> = {
${files.map(property).join('')}} satisfies Record<RuntimeName, RuntimeKind>;
`,
  'src/cli/commands': (files) => `import type { DefineCommand } from '../options.js';
${files.map(importNamed).join('')}import { bench } from '../../tools/commands/bench.js';
import { readme } from '../../tools/commands/readme.js';
import { test } from '../../tools/commands/test.js';

/** Every subcommand, by its name; each imports what it needs only when it is called. */
export const COMMANDS: Readonly<Record<string, DefineCommand>> = {
${[...files, 'bench', 'readme', 'test'].map((file) => `  ${camelCase(file)},\n`).join('')}};
`,
  'src/results': (files) => `${files.map(importNamed).join('')}
/** Every result that a dataset stores, by the name of its view. */
export const RESULTS = {
${files.map((file) => `  ${file.replaceAll('-', '_')}: ${camelCase(file)},\n`).join('')}} as const;
`,
  [FIGURES]: (files, sources, errors) => `import type { Figure } from './parts/figure.js';
import { type FormerName, withFormerNames } from '../compat/former-figures.js';
${files.map(importDefault).join('')}
const all: (Figure | Figure[])[] = [
${files.map((file) => `  ${importName(file)},\n`).join('')}];

/** Every figure, in the order of the index page. */
export const figures: readonly Figure[] = withFormerNames(all.flat().sort((a, b) => a.order - b.order));

/** The names of all figures. */
export type FigureName =
  | FormerName
  | ${figureNames(sources).join(' | ')};

/** The compiler's errors for the figures that the build left out. A user may have written such a figure, so the build goes on. */
export const compileErrors: readonly string[] = ${JSON.stringify(errors)};
`,
};

export const INDEX_FILES = Object.keys(INDEXES).map((folder) => `${folder}/index.ts`);

/** Writes the indexes that have changed. Leaves out the figures whose files are keys of `errorsByFigure`. */
export function writeIndexes(root, errorsByFigure = {}) {
  for (const [folder, indexText] of Object.entries(INDEXES)) {
    const entries = readdirSync(join(root, folder));
    const files = entries
      .filter((name) => name.endsWith('.ts') && !/^\.|\.test\.ts$|^index\.ts$/.test(name))
      .filter((name) => !(folder === FIGURES && name in errorsByFigure))
      .map((name) => name.slice(0, -'.ts'.length))
      .sort();
    const sources = files.map((file) => readFileSync(join(root, folder, `${file}.ts`), 'utf8'));
    // each database has a folder, not a file
    files.push(...entries.filter((name) => existsSync(join(root, folder, name, 'index.ts'))).sort());
    const text = HEADER + indexText(files, sources, Object.values(errorsByFigure));
    const index = join(root, folder, 'index.ts');
    if (!existsSync(index) || readFileSync(index, 'utf8') !== text) writeFileSync(index, text);
  }
}

/** Returns the names of the figures as quoted strings. A figure is recognised by a field `name` followed by a field `order`. */
function figureNames(sources) {
  const matches = sources.join('\n').matchAll(/\bname: ('[^']+'),\s*(?:\w+: '[^']*',\s*)*order:/g);
  return Array.from(matches, ([, name]) => name).sort();
}

function camelCase(file) {
  return file.replace(/\W+(\w?)/g, (_, letter) => letter.toUpperCase());
}

/** `process.ts` is imported as `processes`, so that it does not shadow Node's global `process`. */
function importName(file) {
  return file === 'process' ? 'processes' : camelCase(file);
}

function importDefault(file) {
  return `import ${importName(file)} from './${file}.js';\n`;
}

function importNamed(file) {
  return `import { ${camelCase(file)} } from './${file}.js';\n`;
}

function property(file) {
  return importName(file) === file ? `  ${file},\n` : `  '${file}': ${importName(file)},\n`;
}
