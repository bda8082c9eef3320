import { withNoBreakSpaces } from './no-break-spaces.js';

const ESCAPES: Record<string, string> = {
  '\\': '\\textbackslash{}',
  '~': '\\textasciitilde{}',
  '^': '\\textasciicircum{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '"': "''",
  '×': '\\ensuremath{\\times}',
  '≤': '\\ensuremath{\\leq}',
  '≥': '\\ensuremath{\\geq}',
  '−': '\\ensuremath{-}',
  '–': '--',
  '’': "'",
  '…': '\\ldots{}',
  '\u2009': '\\,',
  '\u202f': '\\,',
  '\u00a0': '~',
  '\n': ' ',
};

/** Escapes a text for LaTeX, and keeps each number on one line with its unit. */
export function escapeLatex(text: string): string {
  const escapeCharacter = (char: string) => ESCAPES[char] ?? char.replace(/[{}$&#_%]/, '\\$&');
  return Array.from(withNoBreakSpaces(text), escapeCharacter).join('');
}
