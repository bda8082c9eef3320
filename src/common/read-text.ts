import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { DecodeStream, decodeBuffer } from 'encoding-sniffer';
import { UserError } from './errors.js';
import { fileErrorMessage } from './file-errors.js';

/** Reads a text file in UTF-8 or UTF-16, which may be gzipped. Removes the byte-order mark, and converts line ends to LF. */
export function readText(path: string): string {
  try {
    return decodeText(readFileSync(path), path);
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    const { code, message } = cause as NodeJS.ErrnoException;
    const reason = code === 'EISDIR' ? 'it is a folder' : message;
    // labels the error as that of a read. Otherwise `fileErrorMessage` could take the failed `open` for an attempt to write
    const explanation = fileErrorMessage(Object.assign(cause as Error, { syscall: 'read' }));
    throw new UserError(explanation ?? `cannot read ${path}: ${reason}`, { cause });
  }
}

/** A byte-order mark overrides this. */
const UTF_8 = { userEncoding: 'utf-8' };

/** What stands in a decoded text for bytes that are not UTF-8. */
const UNDECODED = '\ufffd';

/** Accepts any bytes, because the error messages in a log may quote some that are no text. */
export const textOfBytes = (bytes: Buffer): string => decodeBuffer(bytes, UTF_8);

/** Does the same as `textOfBytes`, for a file of any size. */
export const textStream = (): DecodeStream => new DecodeStream(UTF_8);

export function decodeText(bytes: Buffer, source: string): string {
  const signature = bytes.toString('hex', 0, 4);
  if (signature.startsWith('1f8b')) return decodeText(gunzip(bytes, source), source);
  if (signature === '504b0304' || signature === 'd0cf11e0')
    throw new UserError(
      `${source} is a workbook or an archive, not text. Save the sheet of a workbook as “CSV UTF-8”`,
    );
  const text = textOfBytes(bytes).replace(/\r\n?/g, '\n');
  if (text.includes(UNDECODED) && !isUtf8(bytes)) {
    const line = text.split('\n').findIndex((one) => one.includes(UNDECODED)) + 1;
    throw notUtf8Error(`${source}, line ${line}`);
  }
  return text;
}

/** For names from `textOfBytes` or `textStream`. @throws UserError if one was not in UTF-8 */
export function requireDecoded(names: readonly string[], source: string): void {
  const garbled = names.find((name) => name.includes(UNDECODED));
  if (garbled) throw notUtf8Error(`${source}, ${JSON.stringify(garbled.slice(0, 60))}`);
}

function gunzip(bytes: Buffer, source: string): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: 200e6 });
  } catch (cause) {
    throw new UserError(
      `${source}: cannot be unpacked: ${(cause as Error).message}\nIf the file is damaged, copy the file again. Otherwise, unpack the file with gunzip`,
      { cause },
    );
  }
}

/** Asks the user to save the file as UTF-8, because legacy encodings cannot be told apart: the byte E9 may mean é or й. */
function notUtf8Error(place: string): UserError {
  return new UserError(
    `${place}: expected text in UTF-8: save the file in this encoding (in Excel as “CSV UTF-8”)`,
  );
}
