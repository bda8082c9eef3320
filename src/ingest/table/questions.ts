// Where a table has two plausible readings, the import stops and names the option for each.

import { optionName, shellWord } from '../logs/shell-word.js';
import { UnclearFile } from '../unclear-file.js';

/** Returns `--columns role=A+B`. */
export function option(role: string, ...headings: string[]): string {
  return `--columns ${shellWord(`${role}=${headings.map(optionName).join('+')}`)}`;
}

/** @param answers the option for each reading, by what it says */
export function question(
  path: string,
  doubt: string,
  answers: Readonly<Record<string, string>>,
): UnclearFile {
  const lines = Object.entries(answers).map(([reading, answer]) => `\n  ${reading}: ${answer}`);
  return new UnclearFile(path, `${path}: ${doubt}. Add the option that is true:${lines.join('')}`);
}
