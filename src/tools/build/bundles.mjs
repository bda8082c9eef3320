// Bundles the program into dist/program.cjs, which src/loader/ runs with V8's code cache. danfojs has a bundle of its own.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { DANFO_BUNDLE } from '../../frames/danfojs/build.mjs';
import { root } from './checkout.mjs';
import { typescriptFiles } from './sources.mjs';

/** The oldest supported version of Node. */
export const NODE_TARGET = 'node26';

/** These load the bundle, are other programs, or are no part of the product. */
const NOT_BUNDLED = /^src\/(loader|tools)\/|\/browser\/|[/-]main\.ts$|\/danfojs\/|\.d\.ts$/;

/** Native code, and packages that find their own files. */
const EXTERNAL_PACKAGES = ['canvas', '@duckdb/node-bindings', 'esbuild', 'tslab'];

/** @type {import('esbuild').Plugin} */
const PROGRAM_PLUGIN = {
  name: 'program',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]loader[\\/]program\.ts$/ }, () => ({
      contents: 'export const { BUNDLE, hasModule, loadModule, importModule } = loader;',
    }));
    // CommonJS has no top-level await
    onLoad({ filter: /vega-canvas\.node\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace("await import('canvas')", "require('canvas')"),
    }));
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const source = readFileSync(path, 'utf8');
      if (!source.includes('import.meta')) return undefined;
      const compiled = JSON.stringify(relative(root, path).replace(/ts$/, 'js'));
      return { contents: `const importMeta = loader.importMetaOf(${compiled}); ${source}`, loader: 'ts' };
    });
  },
};

/**
 * Returns the source of program.cjs, which exports a function for each module. That runs the module, and returns it.
 * @param {string} ending that of the files to load
 */
function moduleTable(ending) {
  const files = typescriptFiles('src').filter((file) => !NOT_BUNDLED.test(file));
  const lines = files.map((file) => {
    const name = JSON.stringify(file.replace(/^src\/(.*)ts$/, '$1js'));
    return `exports[${name}] = () => require(${JSON.stringify(`./${file.replace(/ts$/, ending)}`)});`;
  });
  return lines.join('\n');
}

/**
 * Makes program.cjs load the compiled modules one by one. The figures that a user puts into src/figures/ need that, because they may do
 * what a bundle cannot, such as a top-level await.
 * @param {string} stamp makes the file change with the sources, as the cache of figures expects
 */
export async function linkProgram(stamp) {
  writeFileSync(join(root, 'dist/program.cjs'), `// ${JSON.stringify(stamp)}\n${moduleTable('js')}\n`);
  rmSync(join(root, 'dist/program.cjs.map'), { force: true });
  await compileLibraryEntry();
}

/** @returns {Promise<string[]>} the bundled files */
export async function bundleProgram() {
  const esbuild = await import('esbuild');
  const { metafile } = await esbuild.build({
    absWorkingDir: root,
    stdin: { contents: moduleTable('ts'), resolveDir: root },
    outfile: 'dist/program.cjs',
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: NODE_TARGET,
    external: EXTERNAL_PACKAGES,
    plugins: [PROGRAM_PLUGIN],
    define: { 'import.meta': 'importMeta' },
    // V8 cannot restore import() from a code cache
    supported: { 'dynamic-import': false },
    minifyWhitespace: true,
    lineLimit: 200, // Node prints the line of an uncaught error
    sourcemap: 'external',
    sourcesContent: false,
    metafile: true,
    logLevel: 'error',
  });
  await writeLibraryEntry();
  return Object.keys(metafile.inputs);
}

/** @returns {Promise<string[]>} the names that the library exports */
async function compileLibraryEntry() {
  const esbuild = await import('esbuild');
  const options = { absWorkingDir: root, entryPoints: ['src/index.ts'], outfile: 'dist/src/index.js' };
  const { metafile } = await esbuild.build({ ...options, format: 'esm', metafile: true });
  return Object.values(metafile.outputs).flatMap(({ exports }) => exports);
}

/** Replaces the compiled src/index.ts with a module that takes the same exports from the bundle. */
async function writeLibraryEntry() {
  const names = await compileLibraryEntry();
  const lines = [
    "import { loadModule } from './loader/program.js';",
    `export const { ${names.join(', ')} } = loadModule('index.js');`,
  ];
  writeFileSync(join(root, 'dist/src/index.js'), `${lines.join('\n')}\n`);
}

/**
 * Makes a bundle of each entry point, with the packages that it imports.
 * @param {string[]} entryPoints
 * @returns {Promise<string[]>} the bundled files
 */
export async function bundlePackages(entryPoints) {
  const esbuild = await import('esbuild');
  const { metafile } = await esbuild.build({
    absWorkingDir: root,
    bundle: true,
    minify: true,
    format: 'esm',
    logLevel: 'warning',
    metafile: true,
    ...DANFO_BUNDLE,
    entryPoints,
    external: [...EXTERNAL_PACKAGES, ...DANFO_BUNDLE.external],
    outbase: '.',
    outdir: 'dist',
    platform: 'node',
    target: NODE_TARGET,
    // Bundled CommonJS modules need `require` for packages outside of the bundle.
    banner: {
      js: "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);",
    },
  });
  return Object.keys(metafile.inputs);
}
