import { type Duck, runSql } from '../../dataset/duck.js';
import { unreadable } from './diagnose.js';
import { withFormats } from './formats.js';
import type { WholeFile } from './layout.js';
import { type PlainFile, plainFileOf } from './plain-file.js';
import type { LogFile } from './recognise.js';
import { isHeaderSql } from './rows-sql.js';
import { objectsSql, sourceSql } from './source-sql.js';

export function wholeFile(duck: Duck, file: PlainFile, jsonAs: 'objects' | 'columns' = 'objects'): WholeFile {
  const { plainPath, layout } = file;
  const from =
    layout.source.format === 'json' && jsonAs === 'objects'
      ? objectsSql(plainPath)
      : sourceSql(layout.source, [plainPath]);
  return {
    query: <R extends object>(sql: string) =>
      runSql<R>(duck, `WITH file AS (FROM ${from}) ${sql}`).catch((cause: Error) => {
        throw unreadable(file, cause);
      }),
  };
}

/** Makes a log readable, and completes its layout by what all its rows tell. `copyPath` is where a copy is put, if one is needed. */
export async function surveyed(duck: Duck, log: LogFile, copyPath: string): Promise<PlainFile> {
  const { survey, ...layout } = log.layout;
  let file = await plainFileOf(log, copyPath);
  if (!survey) return file;
  const found = await survey(wholeFile(duck, file)).catch(async (error: Error) => {
    if (file.plainPath !== log.path || !error.cause) throw error;
    // the copy has one kind of line end, and no bytes that are not UTF-8
    file = await plainFileOf(log, copyPath, true);
    return survey(wholeFile(duck, file));
  });
  // the runs of the file are already chosen
  const fields = { ...(found.fields ?? layout.fields), run: layout.fields.run };
  const zone = found.zone ?? layout.zone;
  return {
    ...file,
    layout: { ...layout, ...found, fields, zone },
    notes: [...file.notes, ...(found.notes ?? [])],
  };
}

/** Returns a copy of a file for the lenient way to read, and the numbers of the records that repeat its header. */
export async function lenientCopyOf(duck: Duck, file: PlainFile, copyPath: string) {
  const copy = await plainFileOf(file, copyPath, true);
  const whole = wholeFile(duck, copy);
  const layout = await withFormats(file.layout, file.path, whole);
  const headers = await whole.query<{ record: bigint }>(
    `SELECT record FROM (SELECT *, row_number() OVER () AS record FROM file) WHERE ${isHeaderSql(layout)} ORDER BY 1`,
  );
  return { copy: { ...copy, layout }, headerRecords: headers.map(({ record }) => record) };
}
