import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { scratchFolder } from '../../common/files.js';
import { openDuck, runSql } from '../../dataset/duck.js';
import { logOfCapture } from './find.js';
import type { LogOptions } from './options.js';
import { type Part, stage } from './stage.js';
import { surveyed } from './survey.js';

/** Returns the keys of the acknowledged writes in the files of a stack's own load; none if they have no keys. */
export async function writtenKeys(folder: string, { columns, values }: LogOptions): Promise<string[]> {
  const paths = readdirSync(folder).map((name) => join(folder, name));
  const { files } = await logOfCapture(paths, { columns, values }, 0n, true);
  using scratch = await scratchFolder();
  using duck = await openDuck({ threads: '2' });
  const parts: Part[] = [];
  for (const file of files)
    parts.push({ file: await surveyed(duck, file, join(scratch.path, String(parts.length))) });
  if (!parts.some(({ file }) => file.layout.fields.key)) return [];
  await stage(duck, parts, scratch.path);
  const rows = await runSql<{ key: string }>(
    duck,
    'SELECT key FROM staged WHERE op = 2 AND ending = 1 AND key IS NOT NULL GROUP BY key ORDER BY min(due_ns), key',
  );
  return rows.map(({ key }) => key);
}
