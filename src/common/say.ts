import { adaptCommands } from './adapt-commands.js';

/** Prints a line for the user on stderr. */
export function say(text: string): void {
  process.stderr.write(`${adaptCommands(text)}\n`);
}

export function indent(text: string): string {
  return text.replace(/^(?=.)/gm, '  ');
}
