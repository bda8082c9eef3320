import { LATE, within } from './time.js';
import { errorText, Mistake } from './values.js';

/** Says why a stack is not ready. If the same reason stays for `patienceMs`, it is a mistake in the user's file. */
export class NotReady extends Error {
  constructor(
    message: string,
    readonly patienceMs = Infinity,
  ) {
    super(message);
  }
}

/** After this time, a function of the user is taken to hang. */
export const MAX_CALL_MS = 10_000;
/** The patience with an error that looks like a bug. */
const BUG_PATIENCE_MS = 5000;
/** The patience with what may be a bug, but is also seen until a cluster has formed, such as a field that is missing in an answer. */
export const LONG_PATIENCE_MS = 20_000;

/** Calls a function of the user. @param name how messages name the call @throws NotReady if the call throws or hangs */
export async function call<T>(name: string, action: () => Promise<T>): Promise<T> {
  let result: T | typeof LATE;
  try {
    result = await within(MAX_CALL_MS, action());
  } catch (error) {
    if (error instanceof Mistake) throw error;
    throw new NotReady(`${name} threw ${errorText(error)}${placeOf(error)}`, patienceWith(error));
  }
  if (result === LATE) throw new NotReady(`${name} did not return within ${MAX_CALL_MS / 1000} s`);
  return result;
}

function patienceWith(error: unknown): number {
  if (error instanceof ReferenceError) return BUG_PATIENCE_MS;
  // `fetch` reports a server that is not there as a TypeError with a cause
  if (!(error instanceof TypeError) || error.cause) return Infinity;
  return /undefined|null|iterable/.test(error.message) ? LONG_PATIENCE_MS : BUG_PATIENCE_MS;
}

/** Returns the innermost line of the user's own files in the stack trace of an error, as text to append. */
export function placeOf(error: unknown): string {
  const frames = String((error as Error | undefined)?.stack).matchAll(
    /^ +at (?:.*? \(|async )?(?:file:\/\/)?(\/.*:\d+):\d+\)?$/gm,
  );
  const place = [...frames]
    .map(([, one]) => one!)
    .find((one) => !/\/node_modules\/|^\/agent\/|\/agent\.mjs:/.test(one));
  return place ? `, at ${place}` : '';
}
