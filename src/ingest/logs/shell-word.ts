import { plainName } from './column-names.js';

/** Spells a heading without the characters that separate the parts of `--columns`. */
export const optionName = (heading: string): string =>
  /[,+:=]/.test(heading) ? plainName(heading) : heading;

/** Quotes a text for a command that a message tells the user to type. */
export function shellWord(text: string): string {
  return /^[\w=:.,+/-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
