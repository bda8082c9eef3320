import { existsSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { type BuildFailure, build, type Message, type Plugin } from 'esbuild';
import { UserError } from '../../src/common/errors.js';
import { packageRoot } from '../../src/common/paths.js';
import { readText } from '../../src/common/read-text.js';

/**
 * Bundles a stack's file with the user's files that it imports, for `evaluateStack`. Every package and every module of Node becomes a
 * stand-in. `sources` has the paths of the bundled files, relative to the folder of the stack's file.
 * @throws UserError for a syntax error, or a package that is not installed
 */
export async function bundleSources(path: string): Promise<{ bundle: string; sources: string[] }> {
  const folder = dirname(path);
  const missingPackages = new Set<string>();
  const contents = `import * as stack from ${JSON.stringify(path)}; reportExports(stack);`;
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: folder },
    absWorkingDir: folder,
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    // a script has neither of these
    define: { 'import.meta': 'importMeta' },
    supported: { 'dynamic-import': false, hashbang: false },
    logLevel: 'silent',
    plugins: [replacePackages(missingPackages)],
  }).catch((cause: BuildFailure) => {
    if (!cause.errors) throw cause;
    throw new UserError(cause.errors.map((one) => describeError(one, folder)).join('\n'), { cause });
  });
  if (missingPackages.size > 0) {
    const names = [...missingPackages].sort();
    throw new UserError(
      `${path} imports ${names.join(', ')}, which ${names.length > 1 ? 'are' : 'is'} not installed. ${installAdvice(names, folder)}`,
    );
  }
  const sources = Object.keys(metafile.inputs).filter((one) => !/^(<stdin>$|stand-in:)/.test(one));
  return { bundle: outputFiles[0]!.text, sources: sources.sort() };
}

function replacePackages(missingPackages: Set<string>): Plugin {
  return {
    name: 'stand-ins',
    setup(bundler) {
      bundler.onResolve({ filter: /^[^./#]/ }, async ({ path, kind, resolveDir, importer, pluginData }) => {
        if (pluginData) return undefined; // this is the call of `resolve` below
        const name = /^(@[^/]+\/)?[^/]+/.exec(path)![0];
        // a stack imports only types from the toolkit
        if (!isBuiltin(path) && name !== 'dqlite-reliability') {
          const found = await bundler.resolve(path, { kind, resolveDir, importer, pluginData: true });
          const { errors } = found;
          // an alias in tsconfig.json, or a link, leads to the user's own files
          if (errors.length === 0 && !found.path.includes('/node_modules/')) return undefined;
          if (errors.length > 0 && findUp(resolveDir, join('node_modules', name))) return { errors };
          if (errors.length > 0) missingPackages.add(name);
        }
        return { path, namespace: 'stand-in' };
      });
      // esbuild itself reads only UTF-8
      bundler.onLoad({ filter: /\.([cm]?[jt]s|json)$/, namespace: 'file' }, ({ path }) => ({
        contents: readText(path),
        loader: 'default',
      }));
      bundler.onLoad({ filter: /^/, namespace: 'stand-in' }, () => ({
        contents: 'module.exports = globalThis.standIn();',
      }));
    },
  };
}

function describeError({ text, location }: Message, folder: string): string {
  if (!location) return text;
  return `${resolve(folder, location.file)}, line ${location.line}: ${text}\n  ${location.lineText.trim().slice(0, 200)}`;
}

/** npm installs into the nearest folder with a package.json. That must not be the toolkit's own, in whose checkout a stack may lie. */
function installAdvice(packages: readonly string[], folder: string): string {
  const project = findUp(folder, 'package.json');
  const names = packages.join(' ');
  if (!project || project === packageRoot) return `In ${folder}, type: npm init -y && npm install ${names}`;
  const manifest = readText(join(project, 'package.json'));
  const areListed = packages.every((name) => manifest.includes(`"${name}":`));
  return `In ${project}, type: npm install${areListed ? '' : ` ${names}`}`;
}

/** Returns the nearest folder that has this entry, from `folder` upwards. */
function findUp(folder: string, entry: string): string | undefined {
  if (existsSync(join(folder, entry))) return folder;
  return dirname(folder) === folder ? undefined : findUp(dirname(folder), entry);
}
