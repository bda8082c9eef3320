// Runs a large CommonJS file with the bytecode that V8 compiled for it in an earlier process.

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { Script } from 'node:vm';
import { cachePath } from '../common/cache-path.js';

export interface LoadedFile {
  exports: unknown;
  /** Whether V8 accepted the bytecode of an earlier process. */
  wasCached: boolean;
  /** Writes the cache if there was none, or if this process has probably compiled more than the one that wrote it. */
  storeCache(): void;
}

/** A cache file has a checksum, the CPU time of the process that wrote it, and the bytecode. */
const CHECKSUM_BYTES = 20;
const HEADER_BYTES = CHECKSUM_BYTES + 8;
/** Each has up to 6 MB. */
const MAX_CACHE_FILES = 16;

/**
 * A cache that cannot be used or written only costs time.
 * @param use each use has its own cache, because V8 only compiles the functions that run
 * @param variables the file can read these as it reads `require`
 */
export function loadWithCache(
  file: string,
  use: string,
  variables: Record<string, unknown> = {},
): LoadedFile {
  const module = { exports: {} };
  const scope = {
    ...module,
    module,
    require: createRequire(file),
    __filename: file,
    __dirname: dirname(file),
    ...variables,
  };
  const content = readFileSync(file);
  const name = sha1(JSON.stringify([file, use, process.version, process.arch])).toString('hex');
  const cache = readCache(name, content);

  // the wrapper has a line of its own, so that the columns in a stack trace are those of the file
  const source = `(function (${Object.keys(scope).join(', ')}) {\n${content.toString()}\n})`;
  const script = new Script(source, { filename: file, lineOffset: -1, cachedData: cache?.bytecode });
  script.runInThisContext()(...Object.values(scope));

  const wasCached = script.cachedDataRejected === false;
  let storedCpuS = wasCached ? (cache?.cpuS ?? 0) : 0;
  function storeCache(): void {
    const cpuS = process.cpuUsage().user / 1e6;
    if (cpuS < 1.5 * storedCpuS) return;
    storedCpuS = cpuS;
    writeCache(name, content, { cpuS, bytecode: script.createCachedData() });
  }
  return { exports: module.exports, wasCached, storeCache };
}

interface Cache {
  cpuS: number;
  bytecode: Buffer;
}

/** V8 only compares the length of the source, and crashes on damaged bytecode. So the checksum covers both. */
function readCache(name: string, content: Buffer): Cache | undefined {
  try {
    const stored = readFileSync(cachePath('code', name));
    const checksum = sha1(content, stored.subarray(CHECKSUM_BYTES));
    if (!checksum.equals(stored.subarray(0, CHECKSUM_BYTES))) return undefined;
    return { cpuS: stored.readDoubleLE(CHECKSUM_BYTES), bytecode: stored.subarray(HEADER_BYTES) };
  } catch {
    return undefined;
  }
}

function writeCache(name: string, content: Buffer, { cpuS, bytecode }: Cache): void {
  const time = Buffer.alloc(HEADER_BYTES - CHECKSUM_BYTES);
  time.writeDoubleLE(cpuS);
  try {
    const cacheFile = cachePath('code', name);
    const temporary = `${cacheFile}.${process.pid}`;
    mkdirSync(dirname(cacheFile), { recursive: true, mode: 0o700 });
    writeFileSync(temporary, Buffer.concat([sha1(content, time, bytecode), time, bytecode]));
    renameSync(temporary, cacheFile);
    removeOldest(dirname(cacheFile));
  } catch {} // a file that was cut off fails its checksum, and is removed in its turn
}

function removeOldest(folder: string): void {
  const files = readdirSync(folder).map((name) => join(folder, name));
  files.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  for (const file of files.slice(MAX_CACHE_FILES)) rmSync(file, { force: true });
}

function sha1(...parts: (string | Buffer)[]): Buffer {
  const hash = createHash('sha1');
  for (const part of parts) hash.update(part);
  return hash.digest();
}
