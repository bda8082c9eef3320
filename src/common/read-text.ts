import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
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

export function decodeText(bytes: Buffer, source: string): string {
  const signature = bytes.toString('hex', 0, 4);
  if (signature.startsWith('1f8b')) return decodeText(gunzip(bytes, source), source);
  if (signature === '504b0304' || signature === 'd0cf11e0')
    throw new UserError(
      `${source} is a workbook or an archive, not text. Save the sheet of a workbook as “CSV UTF-8”`,
    );
  const utf16 = signature.startsWith('fffe') ? 'utf-16le' : signature.startsWith('feff') && 'utf-16be';
  if (!utf16 && !isUtf8(bytes)) throw notUtf8Error(bytes, source);
  return new TextDecoder(utf16 || 'utf-8').decode(bytes).replace(/\r\n?/g, '\n');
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
function notUtf8Error(bytes: Buffer, source: string): UserError {
  const lines = bytes.toString('latin1').split('\n');
  const invalidLine = lines.findIndex((line) => !isUtf8(Buffer.from(line, 'latin1')));
  return new UserError(
    `${source}, line ${invalidLine + 1}: expected text in UTF-8: save the file in this encoding (in Excel as “CSV UTF-8”)`,
  );
}
