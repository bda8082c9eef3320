import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildFailure, Plugin } from 'esbuild';
import { UserError } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import { packagePath, relativeWithSlashes } from '../../common/paths.js';
import { indent } from '../../common/say.js';
import type { Figure } from '../../figures/parts/figure.js';
import { hasModule, importModule, loadModule } from '../../loader/program.js';
import { cancelRecording } from './repeat.js';

/** Returns the figures in the user's files, and an error message for each unusable file. Throws if a file is missing, or none is usable. */
export async function readOwnFigures(files: readonly string[]) {
  const errors: string[] = [];
  const userFigures: Figure[] = [];
  for (const file of files) {
    if (!existsSync(file))
      throw new UserError(
        `there is no file ${file}; to draw a figure by its name: npm run figures -- --only ${file}`,
      );
    try {
      userFigures.push(...(await importFigures(file)));
    } catch (error) {
      errors.push(`${file} cannot be used:\n${indent(errorText(error))}`);
    }
  }
  if (files.length > 0 && userFigures.length === 0) throw new UserError(errors.join('\n'));
  return { userFigures, errors };
}

async function importFigures(file: string): Promise<Figure[]> {
  cancelRecording();
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    absWorkingDir: process.cwd(), // by default, the folder in which esbuild was loaded
    entryPoints: [file],
    plugins: [importPlugin],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    logLevel: 'silent',
  });
  const compiled = encodeURIComponent(outputFiles[0]!.text);
  const { default: exported } = await importModule(`data:text/javascript,${compiled}`);
  const figures = [exported].flat() as Figure[];
  const isFigure = ({ name, query, spec, caption }: Figure) =>
    typeof name === 'string' && [query, spec, caption].every((one) => typeof one === 'function');
  if (figures.length === 0 || !figures.every((one) => isFigure(Object(one))))
    throw new Error('expected a figure as default export: export default figure({ name: … })');
  return figures;
}

/** Lets a file import dqlite-reliability from any folder, even if the package is not installed there. */
const importPlugin: Plugin = {
  name: 'dqlite-reliability',
  setup({ onLoad, onResolve }) {
    const path = pathToFileURL(packagePath('dist/src/index.js')).href;
    onResolve({ filter: /^dqlite-reliability$/ }, () => ({ path, external: true }));
    // a figure that imports the project's sources shares the loaded modules instead of getting copies
    onResolve({ filter: /^\./ }, ({ path, resolveDir, kind }) => {
      const pathInSrc = relativeWithSlashes(packagePath('src'), resolve(resolveDir, path));
      if (kind === 'entry-point' || !hasModule(pathInSrc)) return undefined;
      return { path: pathInSrc, namespace: 'program' };
    });
    onLoad({ filter: /./, namespace: 'program' }, ({ path }) => ({ contents: reExportsOf(path) }));
    onResolve({ filter: /^file:/, namespace: 'program' }, () => ({ external: true }));
    // read the files here, because esbuild would take UTF-16 for UTF-8
    onLoad({ filter: /\.([cm]?[jt]s|json)$/ }, ({ path }) => {
      try {
        return { contents: readInput(path), loader: 'default' };
      } catch (error) {
        return { errors: [{ text: (error as Error).message }] };
      }
    });
  },
};

/** Returns an ES module with the exports of a module of the program. */
function reExportsOf(path: string): string {
  const loader = pathToFileURL(packagePath('dist/src/loader/program.js')).href;
  const exports = Object.keys(loadModule(path)).map(
    (name, index) => `const value${index} = loaded.${name}; export { value${index} as ${name} };`,
  );
  return [
    `import { loadModule } from ${JSON.stringify(loader)};`,
    `const loaded = loadModule(${JSON.stringify(path)});`,
    ...exports,
  ].join('\n');
}

/** Formats compiler errors with their line numbers, or an exception that a file threw while it was imported. */
function errorText(error: unknown): string {
  const { errors, message } = error as Partial<BuildFailure>;
  if (!errors) return message ?? String(error);
  return errors.map(({ text, location: at }) => (at ? `${at.file}:${at.line}: ${text}` : text)).join('\n');
}
