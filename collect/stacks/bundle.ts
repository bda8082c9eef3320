import { existsSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, extname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BuildFailure, type BuildOptions, build, type Plugin, transform } from 'esbuild';
import { UserError } from '../../src/common/errors.js';
import { readText } from '../../src/common/read-text.js';
import { AGENT_FILES, AGENT_FOLDER } from './agent/protocol.js';

/** The target is the Node of the image. */
const OPTIONS = {
  bundle: true,
  write: false,
  format: 'esm',
  platform: 'node',
  target: 'node20.19',
  logLevel: 'silent',
} as const satisfies BuildOptions;

export async function bundleAgent(program: 'in-container' | 'on-this-machine'): Promise<string> {
  const { outputFiles } = await build({
    ...OPTIONS,
    entryPoints: [join(import.meta.dirname, `agent/${program}.js`)],
  });
  return outputFiles[0]!.text;
}

export interface Bundle {
  readonly code: string;
  /** The text of each of the user's own files, by its path. */
  readonly sources: Map<string, string>;
  /** The real paths of the files in packages that the code imports. */
  readonly imports: Set<string>;
}

/** Bundles a stack's file with the user's other files. The code imports packages by their paths on this machine. */
export async function bundleStack(path: string): Promise<Bundle> {
  const found = { sources: new Map<string, string>(), imports: new Set<string>() };
  try {
    const { outputFiles } = await build({
      ...OPTIONS,
      entryPoints: [path],
      plugins: [packagesPlugin(found.imports), sourcesPlugin(found.sources)],
      // chooses the files of a package as Node does
      conditions: [],
      mainFields: ['main'],
      // the paths in the source map are relative to this file, which is not written. With the root, they hold wherever the bundle is put
      outfile: join(AGENT_FOLDER, AGENT_FILES.stack),
      sourceRoot: `file://${AGENT_FOLDER}/`,
      sourcemap: 'inline',
      sourcesContent: false,
      banner: {
        js: `import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(${JSON.stringify(path)});`,
      },
    });
    return { code: outputFiles[0]!.text, ...found };
  } catch (cause) {
    const { errors } = cause as Partial<BuildFailure>;
    if (!errors) throw cause;
    const lines = errors.map(({ text, location: at }) => {
      const name = /^Could not resolve "((?:@[^/]+\/)?[^./#][^/"]*)/.exec(text)?.[1];
      const problem = name ? `${text}: run “npm install ${name}” in ${dirname(path)}` : text;
      return at ? `${resolve(at.file)}:${at.line}: ${problem}` : problem;
    });
    throw new UserError(`${path} cannot be loaded:\n${lines.join('\n')}`, { cause });
  }
}

/** Keeps installed packages out of the bundle, because they may have native addons, or read their own files. Linked ones are bundled. */
const packagesPlugin = (imports: Set<string>): Plugin => ({
  name: 'packages',
  setup({ onResolve, onLoad, resolve }) {
    // the toolkit only gives types to a stack
    onResolve({ filter: /^dqlite-reliability$/ }, ({ path }) => ({ path, namespace: 'types' }));
    onLoad({ filter: /./, namespace: 'types' }, () => ({ contents: 'export {}' }));
    onResolve({ filter: /./, namespace: 'commonjs' }, ({ path }) => ({ path, external: true }));
    onResolve({ filter: /^[^./]/ }, async ({ path: name, kind, resolveDir, importer, pluginData }) => {
      if (pluginData === 'nested' || isBuiltin(name)) return undefined;
      const { path } = await resolve(name, { kind, resolveDir, importer, pluginData: 'nested' });
      if (!path.includes('/node_modules/') || /\.[cm]?ts$/.test(path)) return undefined;
      imports.add(path);
      if (kind === 'require-call') return { path, external: true };
      return isEsModule(path)
        ? { path: pathToFileURL(path).href, external: true }
        : { path, namespace: 'commonjs' };
    });
    // `import` would only find those exports of a CommonJS package that Node can guess from its text
    onLoad({ filter: /./, namespace: 'commonjs' }, ({ path }) => ({
      contents: `module.exports = require(${JSON.stringify(path)})`,
    }));
  },
});

function isEsModule(path: string): boolean {
  if (extname(path) !== '.js') return extname(path) === '.mjs';
  const manifest = ancestorsOf(path)
    .map((folder) => join(folder, 'package.json'))
    .find(existsSync);
  return manifest !== undefined && JSON.parse(readText(manifest)).type === 'module';
}

/** Reads the user's files, also in UTF-16, and lets each keep its own place in `import.meta` and `__dirname`. */
const sourcesPlugin = (sources: Map<string, string>): Plugin => ({
  name: 'sources',
  setup({ onLoad }) {
    onLoad({ filter: /\.([cm]?[jt]s|json)$/, namespace: 'file' }, async ({ path }) => {
      const text = readText(path);
      sources.set(path, text);
      if (path.endsWith('.json') || !/import\.meta|__dirname|__filename/.test(text))
        return { contents: text, loader: 'default' };
      const [filename, folder] = [JSON.stringify(path), JSON.stringify(dirname(path))];
      const define = {
        'import.meta.url': JSON.stringify(pathToFileURL(path).href),
        'import.meta.filename': filename,
        'import.meta.dirname': folder,
        __filename: filename,
        __dirname: folder,
      };
      return transform(text, { define, loader: 'ts', sourcefile: path, sourcemap: 'inline' }).then(
        ({ code }) => ({ contents: code, loader: 'js' }),
        ({ errors }: BuildFailure) => ({ errors }),
      );
    });
  },
});

/** Lists the folders that contain a path, from the nearest to the root. */
export function ancestorsOf(path: string): string[] {
  const folder = dirname(path);
  return folder === path ? [] : [folder, ...ancestorsOf(folder)];
}

/** Returns undefined for whatever cannot be a path, such as a text that is too long. */
export function statOf(path: string) {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}
