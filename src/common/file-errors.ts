import { accessSync, constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';

const REASONS: Record<string, string> = {
  EACCES: 'permission denied',
  EPERM:
    process.platform === 'win32'
      ? 'permission denied, or another program has a file open'
      : 'permission denied',
  EBUSY: 'another program is using it',
  EROFS: 'its file system is read-only',
  EEXIST: 'it is a file, not a folder',
  ENOSPC: 'no space is left on the disk',
  ENOENT: 'there is no such file or folder',
  EFBIG: 'the file has reached the largest size that is allowed',
  // Node has no name for EDQUOT
  'Unknown system error -122': 'the disk quota is used up',
};
/** The codes that mean a lack of space. Only a write can fail with them. */
const NO_SPACE_CODES = ['ENOSPC', 'EFBIG', 'Unknown system error -122'];
/** Maps the system's error messages to their codes, because DuckDB reports only the message. */
const CODE_BY_MESSAGE: Record<string, string> = {
  'Disk quota exceeded': 'Unknown system error -122',
  'No space left on device': 'ENOSPC',
  'Permission denied': 'EACCES',
  'Read-only file system': 'EROFS',
  'File too large': 'EFBIG',
};
const READ_SYSCALLS = ['scandir', 'opendir', 'stat', 'lstat', 'access', 'read', 'readlink'];
/** System calls that fail with the same codes as file operations, but do not read or write a file. */
const NON_FILE_SYSCALLS = /^(spawn|connect|bind|listen|kill|watch)/;

/** Matches the name of one of this project's temporary files or locks, which are always opened to write. */
const TEMPORARY_OR_LOCK = /\.(\d+-[0-9a-f]{8}\.tmp|lock(\.\d+)?)$/;
/** Matches a path inside one of this project's temporary folders, such as `data.4711-0a1b2c3d.tmp/runs.csv`. */
const IN_TEMPORARY_FOLDER = /(\.\d+-[0-9a-f]{8}\.tmp)[\\/].*/;

/** Returns a readable message if the system refused to read or write a file or folder. Returns undefined for any other error. */
export function fileErrorMessage(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const [, missingFile] = /^Invalid Input Error: (cannot read .*)/.exec(error.message) ?? [];
  if (missingFile) return missingFile; // the dataset lacks a file, and each query that needs the file fails with this message
  const { code = '', syscall = '', path, dest }: FileError = parseDuckdbError(error.message) ?? error;
  const reason = REASONS[code];
  if (!reason || syscall === '' || NON_FILE_SYSCALLS.test(syscall)) return undefined;
  if (path === undefined) return NO_SPACE_CODES.includes(code) ? `cannot write: ${reason}` : undefined;
  const isWrite = syscall === 'open' ? isOpenedToWrite(code, path) : !READ_SYSCALLS.includes(syscall);
  if (!isWrite) return `cannot read ${path}: ${reason}`;
  // Users do not know our temporary folders. For a path inside one, `target` is that folder, and the message names its parent
  const target = (dest ?? path).replace(IN_TEMPORARY_FOLDER, '$1');
  // on a read-only file system, Node's recursive mkdir reports ENOENT instead of EROFS
  const readOnlyFolder = code === 'ENOENT' && readOnlyAncestor(target);
  if (readOnlyFolder) return `cannot write to ${readOnlyFolder}: ${REASONS['EROFS']}`;
  return `cannot write to ${existsSync(target) && !dest ? target : dirname(target)}: ${reason}`;
}

type FileError = NodeJS.ErrnoException & { dest?: string };

function parseDuckdbError(message: string): FileError | undefined {
  // the error of a write in the background has the original one as JSON
  const [, json] = /^IO Error: Async write .*?(\{.*\})$/.exec(message) ?? [];
  const original = json ? `IO Error: ${JSON.parse(json).exception_message}` : message;
  const [, path, systemMessage = ''] = /^IO Error: .*"(.+)": (.+)/.exec(original) ?? [];
  const code = CODE_BY_MESSAGE[systemMessage];
  return code && path ? { name: '', message, code, syscall: 'open', path } : undefined;
}

/** Guesses whether a file was opened to write, because the error does not say so. If reading is allowed, writing must have failed. */
function isOpenedToWrite(code: string, path: string): boolean {
  if (TEMPORARY_OR_LOCK.test(path) || code === 'EROFS' || NO_SPACE_CODES.includes(code)) return true;
  // If the folder exists, ENOENT must come from a read. If it is missing, assume a write: commands check a path before they read it, or
  // call `readText`, which labels its own errors.
  if (code === 'ENOENT') return !existsSync(dirname(path));
  if (accessError(dirname(path), constants.X_OK)) return false;
  return !existsSync(path) || !accessError(path, constants.R_OK);
}

/** Returns the nearest existing ancestor of a path if its file system is read-only. */
function readOnlyAncestor(path: string): string | undefined {
  if (!existsSync(path)) return path === dirname(path) ? undefined : readOnlyAncestor(dirname(path));
  return accessError(path, constants.W_OK)?.code === 'EROFS' ? path : undefined;
}

function accessError(path: string, mode: number): FileError | undefined {
  try {
    accessSync(path, mode);
    return undefined;
  } catch (error) {
    return error as FileError;
  }
}
