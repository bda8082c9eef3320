import { createRequire, Module } from 'node:module';
import { type LoadedFile, loadWithCache } from './code-cache.js';

/** Loads tslab's TypeScript compiler, which has 8 MB, with a code cache. Call this before tslab asks for it. */
export function loadCompiler(): LoadedFile {
  const require = createRequire(createRequire(import.meta.url).resolve('tslab/dist/converter'));
  const path = require.resolve('@tslab/typescript-for-tslab');
  const compiler = loadWithCache(path, 'cells');
  require.cache[path] = Object.assign(new Module(path), { exports: compiler.exports, loaded: true });
  return compiler;
}
