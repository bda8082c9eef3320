/** Quotes a text for a command that a message tells the user to type. */
export function shellWord(text: string): string {
  return /^[\w=:.,+/-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
