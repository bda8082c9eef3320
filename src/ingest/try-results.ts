import { join } from 'node:path';
import { UserError } from '../common/errors.js';
import { scratchFolder } from '../common/files.js';
import { openDuck, readFilesSql, runSql } from '../dataset/duck.js';
import { TABLES } from '../dataset/schema.js';
import { findRuns } from './find-runs.js';
import { ImportRefusal } from './import-refusal.js';
import { ingest } from './ingest.js';
import type { LogOptions } from './logs/index.js';
import { writtenKeys } from './logs/written-keys.js';

/**
 * Reads what a stack's own load has written on trial.
 * @param mustShowWrites whether a limit on lost writes is to be checked
 * @throws UserError if it cannot be read, or if no request succeeded
 */
export async function tryResults(
  folder: string,
  load: LogOptions & { canVerify?: true },
  mustShowWrites = false,
): Promise<void> {
  const { columns, values, canVerify } = load;
  const { locations } = await findRuns([folder], { columns, values, oneRun: true }).catch(() => ({
    locations: [],
  }));
  const totals = locations.find(({ kind }) => kind === 'totals');
  if (totals)
    throw new UserError(
      `${totals.folder} has only totals, which show no outage: let the load write a row for each request`,
    );
  using scratch = await scratchFolder();
  const out = join(scratch.path, 'dataset');
  const { runs, notes } = await ingest({
    paths: [folder],
    out,
    oneRun: true,
    keepCopies: true,
    columns,
    values,
  }).catch((cause) => {
    const isUnclear = cause instanceof ImportRefusal;
    if (!isUnclear && !(cause instanceof UserError && /--(columns|values)/.test(cause.message))) throw cause;
    const advice = 'In a stack, --columns and --values are the fields columns and values of load';
    throw new UserError(`${isUnclear ? cause.problem : cause.message}\n${advice}`, { cause });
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
  if (
    !mustShowWrites ||
    runs[0]!.consistency !== null ||
    (canVerify && (await writtenKeys(folder, load)).length > 0)
  )
    return;
  const causes = notes.flatMap(({ note }) => (note.includes('are not checked:') ? `\n${note}` : []));
  throw new UserError(
    `--max-lost needs the columns kind, key and value, and either a column that marks the final reads, or connectToVerify in the stack: add them, or leave out --max-lost${causes.join('')}`,
  );
}
