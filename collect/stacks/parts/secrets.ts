import { passwordsIn, redactor, secretValues } from './redact.js';

/** Shells and npm set these. Without their values, a message could not name a file or a command. */
const HARMLESS =
  /^(PATH|HOME|(OLD)?PWD|INIT_CWD|SHELL|TERM|LANG|LC_\w+|TZ|TMPDIR|USER|LOGNAME|NODE|_|npm_(?!.*(auth|token|pass|proxy|registry)).*)$/;

/** Returns a function that removes the values of this process's environment from a text, and whatever else looks like a password. */
export function environmentRedactor(
  publicNames: readonly string[],
  environment = process.env,
): (text: string) => string {
  const settings = Object.entries(environment).flatMap(([name, value]) =>
    value && !HARMLESS.test(name) ? [[name, value] as const] : [],
  );
  const redactValues = redactor(secretValues(settings, publicNames));
  return (text) => redactor(passwordsIn(text))(redactValues(text));
}
