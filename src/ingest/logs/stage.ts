import { UserError } from '../../common/errors.js';
import { type Duck, literal, runSql } from '../../dataset/duck.js';
import { requireGoodRows, unreadable } from './diagnose.js';
import { type PlainFile, plainFileOf } from './plain-file.js';
import { checksOf, rowsSql } from './rows-sql.js';
import { sourceSql } from './source-sql.js';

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
  const hasLag = parts.some(
    ({ file: { layout } }) => layout.lagNs || (layout.fields.due && layout.fields.start),
  );
  await duck.connection.run(
    `CREATE TABLE staged (part INTEGER, due_ns BIGINT, latency_ns BIGINT, client INTEGER, op UTINYINT, ending UTINYINT, error VARCHAR,
       lag_ns BIGINT ${hasLag ? '' : 'AS (0)'})`,
  );
  const insert = async (files: readonly PlainFile[], partSql: string, way: 'strict' | 'lenient') => {
    const { layout } = files[0]!;
    const isBroken = checksOf(layout, way).map((check) => `WHEN ${check.isBroken} THEN error('bad row')`);
    await duck.connection.run(
      `INSERT INTO staged SELECT CASE ${isBroken.join(' ')} ELSE ${partSql} END, row_due_ns, row_latency_ns, row_client, row_op, row_ending,
         row_error ${hasLag ? ', row_lag_ns' : ''} FROM (${rowsSql(
           layout,
           files.map(({ plainPath }) => plainPath),
           way,
         )})`,
    );
  };
  for (const { file } of parts) await requireUsable(duck, file);
  for (const { files, first } of batchesOf(parts)) {
    signal?.throwIfAborted();
    const partSql = (offset: number) => partSqlOf(parts, first + offset);
    if (
      await insert(files, partSql(0), 'strict').then(
        () => true,
        () => false,
      )
    )
      continue;
    for (const [i, file] of files.entries()) {
      if (
        files.length > 1 &&
        (await insert([file], partSql(i), 'strict').then(
          () => true,
          () => false,
        ))
      )
        continue;
      // the copy has one kind of line end, and no bytes that are not UTF-8
      const copy = await plainFileOf(file, `${folder}/lenient`, true);
      await insert([copy], partSql(i), 'lenient').catch(async (cause: Error) => {
        await requireGoodRows(duck, copy);
        throw unreadable(copy, cause);
      });
    }
  }
}

async function requireUsable(duck: Duck, file: PlainFile): Promise<void> {
  const { refusedIf, source } = file.layout;
  if (!refusedIf) return;
  const rows = await runSql(
    duck,
    `SELECT 1 FROM ${sourceSql(source, [file.plainPath])} HAVING ${refusedIf.sql}`,
  ).catch((cause: Error) => {
    throw unreadable(file, cause);
  });
  if (rows.length > 0) throw new UserError(`${file.path} ${refusedIf.why}`);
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
