import { UserError } from './errors.js';

/** No file that people or figures write comes near this depth. Far deeper ones overflow the stack of the code that reads them. */
const MAX_DEPTH = 100;

export function tooDeepError(): UserError {
  return new UserError(
    `lists and mappings are nested too deeply: expected at most ${MAX_DEPTH} levels. Check the brackets, the indentation and any aliases`,
  );
}

/** Calls `visit` for each value in parsed JSON or YAML. @throws UserError if the values are nested too deeply, or contain themselves */
export function requireShallow(value: unknown, visit?: () => void, depth = 0): void {
  visit?.();
  if (typeof value !== 'object' || value === null) return;
  if (depth === MAX_DEPTH) throw tooDeepError();
  for (const child of Object.values(value)) requireShallow(child, visit, depth + 1);
}

/** A results file that is nested too deeply. */
export class TooDeepFile extends UserError {}

/** For the parsed content of a results file. @throws TooDeepFile */
export function requireShallowIn(source: string, content: unknown): void {
  try {
    requireShallow(content);
  } catch (cause) {
    throw new TooDeepFile(`${source}: ${(cause as Error).message}`, { cause });
  }
}
