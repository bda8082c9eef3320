import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { withoutPasswords } from '../../collect/stacks/parts/redact.js';
import { move } from '../common/move.js';
import type { Duck } from '../dataset/duck.js';
import { rewriteErrors } from '../dataset/rewrite-errors.js';

/** Removes passwords from the error messages of the requests in `folder`. A client's errors often quote its connection string. */
export async function redactErrors(duck: Duck, folder: string): Promise<void> {
  const scratch = join(folder, 'redacted');
  await mkdir(scratch);
  for (const { file } of await rewriteErrors(duck, folder, scratch, withoutPasswords))
    await move(join(scratch, file), join(folder, file));
  await rm(scratch, { recursive: true });
}
