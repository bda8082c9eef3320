/** Errors of these types are bugs in this program. They end a campaign, because a retry would not help. */
const BUGS = ['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError', 'AssertionError'];

/** Rethrows a bug. Returns any other error, whose cause is in the environment (for example, a stopped container engine). */
export function rethrowBugs(error: unknown): Error {
  if (!(error instanceof Error) || BUGS.includes(error.name)) throw error;
  return error;
}

/** Returns the error if it comes from a system call (for example, ENOENT), and rethrows it otherwise. */
export function requireSystemError(error: unknown): NodeJS.ErrnoException {
  if (error instanceof Error && 'syscall' in error) return error as NodeJS.ErrnoException;
  throw error;
}
