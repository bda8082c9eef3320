import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { constants, gunzipSync } from 'node:zlib';
import { requireShallowIn } from '../../common/nesting.js';
import { textOfBytes } from '../../common/read-text.js';

/** The beginning of a file, by which it is recognised. */
export interface Head {
  path: string;
  /** The first bytes, unpacked. */
  bytes: Buffer;
  /** The first lines. A line that the end of the head cuts is left out. */
  lines: string[];
  isGzip: boolean;
  /** Whether its bytes are its text: UTF-8 without a byte-order mark, and with LF or CRLF. */
  isPlainText: boolean;
}

const HEAD_BYTES = 1 << 16;

export function readHead(path: string): Head {
  const raw = readBytes(path, 0, HEAD_BYTES);
  const isGzip = raw.toString('hex', 0, 2) === '1f8b';
  const unpacked = isGzip ? unpack(raw) : raw;
  const bytes = unpacked.subarray(0, HEAD_BYTES);
  const text = textOfBytes(bytes);
  const isPlainText = text === bytes.toString() && !/\r[^\n]/.test(text);
  const lines = text.split(/\r*\n|\r/);
  const isWhole = raw.length < HEAD_BYTES && unpacked.length <= HEAD_BYTES;
  if (lines.at(-1) === '' || (!isWhole && lines.length > 1)) lines.pop();
  return { path, bytes, lines, isGzip, isPlainText };
}

export const isParquet = ({ bytes }: Head): boolean => bytes.toString('latin1', 0, 4) === 'PAR1';

export const isBinary = ({ lines }: Head): boolean => lines.join('\n').slice(0, 1024).includes('\0');

function unpack(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return bytes;
  }
}

/** Reads up to `length` bytes. A negative `position` counts from the end of the file. */
export function readBytes(path: string, position: number, length: number): Buffer {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const bytes = Buffer.allocUnsafe(Math.min(length, size));
    const from = position < 0 ? Math.max(0, size + position) : position;
    return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, from));
  } finally {
    closeSync(file);
  }
}

/** Returns the object on a line of JSON Lines, or undefined if the line holds anything else. @throws TooDeepFile */
export function objectIn(line: string): Record<string, unknown> | undefined {
  if (!line.trimStart().startsWith('{')) return undefined;
  try {
    const object = JSON.parse(line);
    requireShallowIn(`the line ${line.slice(0, 40)}…`, object);
    return object;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** So many of the first rows tell how a table is read. */
export const EXAMPLE_ROWS = 200;
