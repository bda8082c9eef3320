import { createWriteStream } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { StringDecoder } from 'node:string_decoder';
import { createGunzip } from 'node:zlib';
import tar from 'tar-stream';
import { UserError } from '../../../src/common/errors.js';
import type { Engine } from '../../docker/api.js';

/** The files that a load writes. `file` is a file, a folder, or a pattern with `*` in its last part. */
export interface LoadFiles {
  readonly engine: Engine;
  readonly id: string;
  readonly file: string;
}

/** Returns the names of the files that have content. The container need not run. */
export async function listFiles(files: LoadFiles): Promise<string[]> {
  const names: string[] = [];
  await forEachFile(files, async (name, content) => {
    names.push(name);
    content.resume();
  });
  return names;
}

/** Copies the files that have content, as text that has passed `redact`. A gzip file is unpacked for that. */
export function copyFiles(files: LoadFiles, folder: string, redact: (lines: string) => string) {
  return forEachFile(files, (name, content) => {
    async function* redacted(chunks: AsyncIterable<Buffer>) {
      const decoder = new StringDecoder('utf8');
      let rest = '';
      for await (const chunk of chunks) {
        if (chunk.includes(0))
          throw new UserError(
            `the load's file ${name} is binary, so secrets cannot be removed from it: write text, such as CSV or JSON Lines`,
          );
        // a secret may span two chunks, but not two lines
        const text = rest + decoder.write(chunk);
        const end = text.lastIndexOf('\n') + 1;
        rest = text.slice(end);
        yield redact(text.slice(0, end));
      }
      yield redact(rest + decoder.end());
    }
    const out = createWriteStream(join(folder, name.replace(/\.gz$/, '')));
    return name.endsWith('.gz')
      ? pipeline(content, createGunzip(), redacted, out)
      : pipeline(content, redacted, out);
  });
}

async function forEachFile(
  { engine, id, file }: LoadFiles,
  use: (name: string, content: Readable) => Promise<void>,
): Promise<void> {
  const [path, pattern] = file.includes('*') ? [dirname(file), basename(file)] : [file, '*'];
  const literals = pattern.split('*').map((text) => text.replace(/\W/g, '\\$&'));
  // the archive of a folder has the folder's name before that of each file
  const wanted = new RegExp(`^([^/]+/)?${literals.join('[^/]*')}$`);
  const archive = await engine
    .stream('GET', `/containers/${id}/archive?path=${encodeURIComponent(path)}`)
    .catch((error: { status?: number }) => {
      if (error.status !== 404) throw error;
    });
  if (!archive) return;
  const entries = tar.extract();
  const extraction = (async () => {
    for await (const entry of entries) {
      const { type, name, size } = entry.header;
      // a hidden file, such as .gitkeep, is not the load's
      const isOutput = type === 'file' && size && wanted.test(name) && !basename(name).startsWith('.');
      if (isOutput) await use(basename(name), Readable.from(entry));
      else entry.resume();
    }
  })();
  // an error of `use` also breaks the pipeline, and is the one to tell
  const outcomes = await Promise.allSettled([extraction, pipeline(archive, entries)]);
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
}
