/** Breaks a label that is too long near its middle: after a comma or colon, or before “on” or “and”. Long halves are broken again. */
export function wrapLabel(text: string, maxLength: number): string {
  const breaks = [...text.matchAll(/(?<=[,:]) | (?=on |and )/g)].map(({ index }) => index);
  const [best] = breaks.sort((a, b) => Math.max(a, text.length - a) - Math.max(b, text.length - b));
  if (text.length <= maxLength || best === undefined) return text;
  const halves = [text.slice(0, best).replace(/,$/, ''), text.slice(best + 1)];
  return halves.map((half) => wrapLabel(half, maxLength)).join('\n');
}

/** Estimates the width of a text in the theme's font, because a spec is made before any font is loaded. */
export function textPx(text: string, fontPx: number): number {
  const emOf = (letter: string) => {
    if (/[ .,:;'’ijlI]/.test(letter)) return 0.27;
    if (/[frt1/()-]/.test(letter)) return 0.41;
    if (/[mwMW@%…]/.test(letter) || letter > '\u2e7f') return 0.95;
    return /[A-Z]/.test(letter) ? 0.69 : 0.61;
  };
  return fontPx * [...text].reduce((sum, letter) => sum + emOf(letter), 0);
}

/** Joins parts into lines of at most `maxPx`. A part that is wider has a line of its own. */
export function fillLines(
  parts: readonly string[],
  fontPx: number,
  maxPx: number,
  separator = ' ',
): string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const joined = `${lines.at(-1)}${separator}${part}`;
    if (lines.length > 0 && textPx(joined, fontPx) <= maxPx) lines[lines.length - 1] = joined;
    else lines.push(part);
  }
  return lines;
}

/** A number stays with its unit. */
export const wordsOf = (text: string) => text.split(/(?<!\d) |(?<=,) /);

/** Breaks a text between words into lines of at most `maxPx`. */
export function wrapPx(text: string, fontPx: number, maxPx: number): string[] {
  return fillLines(wordsOf(text), fontPx, maxPx);
}

/** Like `wrapLabel` and then `wrapPx`, but also breaks a word that is too wide, so that no label can crowd out its plot. */
export function labelLinesWithin(text: string, fontPx: number, maxPx: number): string[] {
  const fits = (line: string) => textPx(line, fontPx) <= maxPx;
  if (fits(text)) return [text];
  const halves = wrapLabel(text, text.length - 1).split('\n');
  const lines = halves.every(fits) ? halves : wrapPx(text, fontPx, maxPx);
  return lines.flatMap((line) => (fits(line) ? line : breakWord(line, fontPx, maxPx)));
}

const AFTER_SEPARATOR = /(?<=[_= ]|\p{L}{2}[/-])/u;
const NUMBER_OR_LETTER = /-?\d+(?:(?:[.,/]|e[+-]?)\d+)*[%×]?|./gsu;

/** Breaks after a separator such as `_` or `=`, or else between letters, but never inside a number. */
function breakWord(word: string, fontPx: number, maxPx: number): string[] {
  const pieces = word
    .split(AFTER_SEPARATOR)
    .flatMap((piece) =>
      textPx(piece.trimEnd(), fontPx) <= maxPx ? piece : (piece.match(NUMBER_OR_LETTER) ?? []),
    );
  return fillLines(pieces, fontPx, maxPx, '').map((line) => line.trim());
}
