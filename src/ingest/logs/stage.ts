import { type Duck, literal } from '../../dataset/duck.js';
import { requireGoodRows, unreadable } from './diagnose.js';
import { isPointInDoubt } from './formats.js';
import type { PlainFile } from './plain-file.js';
import { type Check, checksOf, doubtsOf, rowsSql } from './rows-sql.js';
import { optionName, shellWord } from './shell-word.js';
import { lenientCopyOf } from './survey.js';

/** A file, or the rows of one of the runs in it. Its position in the list of all parts is `part` in the table `staged`. */
export interface Part {
  file: PlainFile;
  /** The value of the column `run_id`, if the file has one. */
  runName?: string;
}

/** Reads all requests into the table `staged`. Files of one layout that follow each other are read with one query. */
export async function stage(
  duck: Duck,
  parts: readonly Part[],
  folder: string,
  signal?: AbortSignal,
): Promise<void> {
  const hasKeys = parts.some(({ file }) => file.layout.fields.key);
  // the column is only stored if rows have it, or are to be moved
  const hasLag =
    hasKeys ||
    parts.some(({ file: { layout } }) => layout.lagNs || (layout.fields.due && layout.fields.start));
  await duck.connection.run(
    `CREATE TABLE staged (part INTEGER, due_ns BIGINT, latency_ns BIGINT, client INTEGER, op UTINYINT, ending UTINYINT, error VARCHAR,
       lag_ns BIGINT ${hasLag ? '' : 'AS (0)'} ${hasKeys ? ', key VARCHAR, value VARCHAR, final BOOLEAN' : ''})`,
  );
  const insert = async (files: readonly PlainFile[], partSql: string, way: 'strict' | 'lenient') => {
    const { layout } = files[0]!;
    const isBroken = checksOf(layout, way).map((check) => `WHEN ${check.isBroken} THEN error('bad row')`);
    await duck.connection.run(
      `INSERT INTO staged SELECT CASE ${isBroken.join(' ')} ELSE ${partSql} END, row_due_ns, row_latency_ns, row_client, row_op, row_ending,
         row_error ${hasLag ? ', row_lag_ns' : ''} ${hasKeys ? ', row_key, row_value, row_final' : ''} FROM (${rowsSql(
           layout,
           files.map(({ plainPath }) => plainPath),
           way,
         )})`,
    );
  };
  const tryStrict = async (files: readonly PlainFile[], partSql: string) =>
    !isPointInDoubt(files[0]!.layout) &&
    insert(files, partSql, 'strict').then(
      () => true,
      () => false,
    );
  for (const { files, first } of batchesOf(parts)) {
    signal?.throwIfAborted();
    const partSql = (offset: number) => partSqlOf(parts, first + offset);
    if (await tryStrict(files, partSql(0))) continue;
    for (const [i, file] of files.entries()) {
      if (files.length > 1 && (await tryStrict([file], partSql(i)))) continue;
      const { copy, headerRecords } = await lenientCopyOf(duck, file, `${folder}/lenient`);
      file.layout = copy.layout;
      file.rowsAboveHeaders = headerRecords.map((record, above) => Number(record) - above - 1);
      await requireGoodRows(duck, copy, doubtsOf(copy.layout).map(withBothReadings));
      await insert([copy], partSql(i), 'lenient').catch(async (cause: Error) => {
        await requireGoodRows(duck, copy);
        throw unreadable(copy, cause);
      });
    }
  }
}

/** For an error beside an outcome that is a success. */
function withBothReadings(doubt: Check): Check {
  const options = doubt.field.label.split(' or ').map((name) => shellWord(`error=${optionName(name)}`));
  const expected = `no error, because the request’s outcome is a success. If such requests failed, add --columns ${options.join(' or ')}. If they succeeded, add --columns error=none`;
  return { ...doubt, expected };
}

function partSqlOf(parts: readonly Part[], first: number): string {
  const { file } = parts[first]!;
  if (!file.layout.fields.run) return `${first} + row_file`;
  const own = parts.flatMap((part, i) => (part.file === file ? [{ name: literal(part.runName!), i }] : []));
  const position = `enum_code((${file.layout.fields.run.sql})::VARCHAR::ENUM(${own.map(({ name }) => name).join(', ')}))`;
  return `[${own.map(({ i }) => i).join(', ')}][${position}::INTEGER + 1]`;
}

function batchesOf(parts: readonly Part[]): { files: PlainFile[]; first: number }[] {
  const batches: { files: PlainFile[]; first: number; key: string }[] = [];
  const seen = new Set<PlainFile>();
  for (const [i, { file, runName }] of parts.entries()) {
    if (seen.has(file)) continue;
    seen.add(file);
    const key = runName === undefined ? JSON.stringify(file.layout) : file.path;
    const last = batches.at(-1);
    if (last?.key === key && last.first + last.files.length === i) last.files.push(file);
    else batches.push({ files: [file], first: i, key });
  }
  return batches;
}
