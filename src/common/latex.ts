import { capitalize } from './capitalize.js';
import { withNoBreakSpaces } from './no-break-spaces.js';

const ESCAPES: Record<string, string> = {
  '\\': '\\textbackslash{}',
  '~': '\\textasciitilde{}',
  '^': '\\textasciicircum{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '"': "''",
  '×': '\\ensuremath{\\times}',
  '±': '\\ensuremath{\\pm}',
  '|': '\\textbar{}',
  '≤': '\\ensuremath{\\leq}',
  '≥': '\\ensuremath{\\geq}',
  '∞': '\\ensuremath{\\infty}',
  '−': '\\ensuremath{-}',
  '–': '--',
  '’': "'",
  '…': '\\ldots{}',
  '\u2009': '\\,',
  '\u202f': '\\,',
  '\u00a0': '~',
  '\n': ' ',
};

/** Returns the characters of a text that pdflatex stops at, unless the document loads a package for them. */
function beyondPdflatex(text: string): string[] {
  // these letters of Latin-1 and Latin Extended-A are not in the default encoding, OT1
  const beyond = /[^\n -~\u00a1-\u017e‘“”—†‡•€]|[«»ÐðÞþĄąĐđĘęĦħĮįĸĿŀŉŊŋŦŧŲų]/gu;
  return [...new Set(escapeLatex(text).match(beyond))];
}

/** Returns a line that names the characters of `text` that pdflatex cannot set; empty if there are none. */
export function pdflatexWarning(text: string, place: string): string {
  const characters = beyondPdflatex(text);
  if (characters.length === 0) return '';
  return `warning: pdflatex cannot set ${characters.join(' ')} in ${place}: use LuaLaTeX or XeLaTeX with a font that has them\n`;
}

/** Returns raised letters for the footnotes with these indexes, because numbers would look like citations or exponents. */
export function footnoteMarks(indexes: readonly number[]): string {
  return indexes.length > 0 ? `\\textsuperscript{${indexes.map(lettersOf).join(',')}}` : '';
}

/** Counts a to z, then aa, ab and so on. */
function lettersOf(index: number): string {
  const alphabet = 'abcdefghijklmnopqrstuvwxyz';
  const rounds = Math.floor(index / alphabet.length);
  return (rounds > 0 ? lettersOf(rounds - 1) : '') + alphabet.charAt(index % alphabet.length);
}

/** In the order of Unicode, from α. */
const GREEK_NAMES =
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi o pi rho varsigma sigma tau upsilon phi chi psi omega'.split(
    ' ',
  );

/** Writes the Greek letters for which LaTeX has a command as mathematics, which pdflatex can set. */
export function withGreekAsMath(latex: string): string {
  return latex.replace(/[α-ξπ-ωΓΔΘΛΞΠΣΥΦΨΩ]/g, (letter) => {
    const name = GREEK_NAMES[letter.toLowerCase().charCodeAt(0) - 'α'.charCodeAt(0)] ?? '';
    return `\\ensuremath{\\${letter === letter.toLowerCase() ? name : capitalize(name)}}`;
  });
}

/** Escapes a text for LaTeX, and keeps each number on one line with its unit. */
export function escapeLatex(text: string): string {
  const escapeCharacter = (char: string) => ESCAPES[char] ?? char.replace(/[{}$&#_%]/, '\\$&');
  return Array.from(withNoBreakSpaces(text), escapeCharacter).join('');
}
