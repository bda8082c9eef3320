import { join } from 'node:path';
import { UserError } from '../common/errors.js';
import { scratchFolder } from '../common/files.js';
import { openDuck, readFilesSql, runSql } from '../dataset/duck.js';
import { TABLES } from '../dataset/schema.js';
import { ingest } from './ingest.js';
import type { LogOptions } from './logs/index.js';

/** Reads what a stack's own load has written on trial. @throws UserError if it cannot be read, or if no request succeeded */
export async function tryResults(folder: string, { columns, values }: LogOptions): Promise<void> {
  using scratch = await scratchFolder();
  const out = join(scratch.path, 'dataset');
  await ingest({ paths: [folder], out, oneRun: true, columns, values }).catch((cause) => {
    if (!(cause instanceof UserError) || !/--(columns|values)/.test(cause.message)) throw cause;
    const advice = 'In a stack, --columns and --values are the fields columns and values of load';
    throw new UserError(`${cause.message}\n${advice}`, { cause });
  });
  using duck = await openDuck();
  const [first] = await runSql<{ outcome: string; error: string | null }>(
    duck,
    `SELECT outcome, error FROM ${readFilesSql(join(out, TABLES.attempts.file))} ORDER BY outcome <> 'ok', error LIMIT 1`,
  );
  if (first?.outcome !== 'ok')
    throw new UserError(
      `no request succeeded, although there was no fault${first?.error ? ` (${first.error})` : ''}: check the addresses and the login of the load`,
    );
}
