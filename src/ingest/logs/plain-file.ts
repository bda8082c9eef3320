import { createReadStream, createWriteStream, statSync } from 'node:fs';
import { copyFile, truncate } from 'node:fs/promises';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { constants, createGunzip } from 'node:zlib';
import { UserError } from '../../common/errors.js';
import { textStream } from '../../common/read-text.js';
import { objectIn, readBytes } from './head.js';
import { type Layout, TIME_ROLES } from './layout.js';
import type { LogFile } from './recognise.js';
import { cellsIn } from './tables.js';

/** A log as DuckDB can read it: unpacked, in UTF-8, and without a title, a row of totals or a cut-off last line. */
export interface PlainFile extends LogFile {
  /** The log itself if it needed no change, and otherwise a copy. */
  plainPath: string;
  /** The lines that the copy lacks, without one that is cut off. */
  removedLines: number;
  cutLines: number;
  /** For each header that stands in it again, the number of requests above it. Known once its rows are read. */
  rowsAboveHeaders?: number[];
  notes: string[];
}

const TAIL_BYTES = 1 << 16;
const TOTALS = /^(grand |sub)?(totals?|sum|summe|gesamt|average|mean)\b/i;

/** `copyPath` is where a copy is put, if one is needed. */
export async function plainFileOf(file: LogFile, copyPath: string, mustCopy = false): Promise<PlainFile> {
  const { path, layout } = file;
  const plain: PlainFile = {
    ...file,
    plainPath: path,
    removedLines: layout.titleLines ?? 0,
    cutLines: 0,
    notes: [],
  };
  if (layout.source.format === 'parquet') return plain;
  if (mustCopy || file.needsDecoding || plain.removedLines > 0) {
    await decode(file, copyPath);
    plain.plainPath = copyPath;
  }
  const tail = readBytes(plain.plainPath, -TAIL_BYTES, TAIL_BYTES);
  const text = tail.toString('latin1');
  const [end = '', lastLine = ''] =
    /([^\n]*)\s*$/y.exec(text.slice(text.trimEnd().lastIndexOf('\n') + 1)) ?? [];
  const isOnlyLine = end.length === text.length && layout.source.format === 'csv' && layout.source.hasHeader;
  const hasLineEnd = end.includes('\n');
  if (isOnlyLine || !lastLine.trim()) return plain;
  if (isTotals(lastLine, layout)) {
    plain.removedLines++;
    plain.notes.push('its last line has totals, and is left out');
  } else if (hasLineEnd) return plain;
  else if (isWhole(lastLine, layout)) {
    if (layout.source.format === 'csv')
      plain.notes.push('its last line has no line end. It is kept, but may be cut off');
    return plain;
  } else {
    plain.cutLines = 1;
    plain.notes.push(`its last line is cut off, and is left out: ${JSON.stringify(lastLine.slice(0, 60))}`);
  }
  if (plain.plainPath === path) await copyFile(path, copyPath);
  await truncate(copyPath, statSync(copyPath).size - end.length);
  return { ...plain, plainPath: copyPath };
}

function isTotals(line: string, { source, tool }: Layout): boolean {
  if (tool || source.format !== 'csv') return false;
  return TOTALS.test(cellsIn(line, source.separator)[0]?.find(Boolean) ?? '');
}

/** People's editors do not end the last line, and a tool that is killed may stop anywhere in it. */
function isWhole(line: string, { source, fields, wholeLine }: Layout): boolean {
  if (wholeLine) return wholeLine.test(line);
  if (source.format !== 'csv') return objectIn(line) !== undefined;
  const [cells = []] = cellsIn(line, source.separator);
  const last = new RegExp(`\\bc${source.width - 1}\\b`);
  const needsLast = [...TIME_ROLES, 'outcome' as const].some((role) => last.test(fields[role]?.sql ?? ''));
  const hasOpenQuote = line.split('"').length % 2 === 0;
  return cells.length >= source.width && !hasOpenQuote && !(needsLast && cells.at(-1) === '');
}

function withPlainLines(text: string): string {
  return text.replace(/\r+\n?/g, '\n').replace(/\n[ \t]+(?=\n)/g, '\n');
}

async function decode({ path, isGzip, layout }: LogFile, copyPath: string): Promise<void> {
  let linesToSkip = layout.titleLines ?? 0;
  async function* toPlainText(chunks: AsyncIterable<string>) {
    let heldBack = '';
    for await (const chunk of chunks) {
      let text = heldBack + chunk;
      heldBack = text.slice(text.trimEnd().length); // the next chunk may have the rest of a line end, or of a blank line
      text = withPlainLines(text.trimEnd());
      for (; linesToSkip > 0 && text.includes('\n'); linesToSkip--) text = text.slice(text.indexOf('\n') + 1);
      if (linesToSkip === 0) yield text;
    }
    if (linesToSkip === 0) yield withPlainLines(heldBack);
  }
  const toRows = (chunks: AsyncIterable<string>) =>
    layout.convert?.(toPlainText(chunks)) ?? toPlainText(chunks);
  const input = createReadStream(path, { highWaterMark: 1 << 20 });
  const unpack = isGzip
    ? createGunzip({ chunkSize: 1 << 20, finishFlush: constants.Z_FINISH })
    : new PassThrough();
  try {
    await pipeline(input, unpack, textStream(), toRows, createWriteStream(copyPath));
  } catch (cause) {
    if (!(cause as NodeJS.ErrnoException).code?.startsWith('Z_')) throw cause;
    throw new UserError(
      `${path} cannot be unpacked: ${(cause as Error).message}\nCopy the file again, or unpack what is left of it: gunzip < FILE > rest`,
      { cause },
    );
  }
}
