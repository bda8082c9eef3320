// The `tabular` of `\figtable`. Only LaTeX knows the column width and the font, so `TABLE_MACROS` fit it there.

import { capitalize } from '../../common/capitalize.js';
import { escapeLatex, footnoteMarks } from '../../common/latex.js';
import { wrapColumns } from '../../format/tables/formats.js';
import type { FigureTable, TableRow, TableSection } from '../parts/numbers/numbers.js';

/** In characters. */
const [HEADING_WIDTH, CELL_WIDTH] = [14, 28];

export function latexTabular({ sections, notes }: FigureTable): string {
  const columnCount = 1 + Math.max(0, ...sections.map(({ headings }) => headings.length));
  const footnotes = [
    ...new Set(sections.flatMap(({ rows }) => rows.flatMap(({ footnote }) => footnote || []))),
  ];
  const spanningLine = (latex: string) =>
    `\\multicolumn{${columnCount}}{@{}l@{}}{\\dqfigspan{${latex}}} \\\\`;
  const rowLine = ({ label, cells, footnote }: TableRow) => {
    const marked = breakable(label) + (footnote ? footnoteMarks([footnotes.indexOf(footnote)]) : '');
    if (cells.length === 0) return spanningLine(marked);
    return cellLine(
      marked,
      cells.map((cell) => stacked(cell, CELL_WIDTH)),
    );
  };
  const noteTexts = [
    ...notes.filter(Boolean).map(breakable),
    ...footnotes.map((footnote, i) => `${footnoteMarks([i])}\\,${breakable(capitalize(footnote))}.`),
  ];
  return [
    `\\begin{tabular}{@{}l${'r'.repeat(columnCount - 1)}@{}}`,
    ...sections.flatMap((section, i) => [
      i === 0 ? '\\toprule' : '\\midrule',
      ...headingLines(section),
      ...section.rows.map(rowLine),
    ]),
    '\\bottomrule\\noalign{\\smallskip}',
    spanningLine(noteTexts.join('\n')),
    '\\end{tabular}',
  ].join('\n');
}

function headingLines({ title, headings }: TableSection): string[] {
  if (headings.length === 0) return [];
  const cells = headings.map((heading) => stacked(heading, HEADING_WIDTH));
  return [cellLine(`\\textbf{${breakable(title)}}`, cells), '\\midrule'];
}

function cellLine(label: string, cells: readonly string[]): string {
  return `\\dqfiglabel{${label}} & ${cells.join(' & ')} \\\\`;
}

function stacked(text: string, width: number): string {
  if (text.length <= width) return escapeLatex(text);
  // without the braces, LaTeX would read [ or * as an argument of the line break
  const lines = wrapColumns(text, width).map((line) => `{${escapeLatex(line)}}`);
  return `\\begin{tabular}[t]{@{}r@{}}${lines.join('\\\\')}\\end{tabular}`;
}

/** Escapes a text, and lets LaTeX break very long words, such as identifiers, as a last resort. */
function breakable(text: string): string {
  const pieces = text.split(/(\S{14,})/);
  return pieces
    .map((piece, i) =>
      i % 2 === 0 ? escapeLatex(piece) : Array.from(piece, escapeLatex).join('\\dqfigbreak{}'),
    )
    .join('');
}

/** `\dqfigfit` sets a table as it is if that fits the line. Otherwise it takes a smaller font, and then wraps the labels. */
export const TABLE_MACROS = String.raw`\ifdefined\dqfigbox\else\newsavebox\dqfigbox\fi
\def\dqfigbreak{\penalty500\relax}
\def\dqfigwrap#1#2{\parbox[t]{#1}{\raggedright\strut#2\strut}}
\def\dqfigfit#1{{%
  \providecommand\toprule{\hline}\providecommand\midrule{\hline}\providecommand\bottomrule{\hline}%
  \def\dqfiglabel##1{##1}\def\dqfigspan##1{}\sbox\dqfigbox{#1}%
  \ifdim\wd\dqfigbox>\linewidth
    \ifdim\csname f@size\endcsname pt>8pt \footnotesize\fi
    \setlength\tabcolsep{3pt}\sbox\dqfigbox{#1}%
  \fi
  \edef\dqfigwidth{\the\wd\dqfigbox}%
  \ifdim\wd\dqfigbox>\linewidth
    \def\dqfiglabel##1{}\sbox\dqfigbox{#1}%
    \edef\dqfigwidth{\the\linewidth}\edef\dqfigroom{\the\dimexpr\linewidth-\wd\dqfigbox\relax}%
    \ifdim\dqfigroom<4em \def\dqfigroom{4em}\fi
    \def\dqfiglabel##1{\dqfigwrap\dqfigroom{\hangindent.7em\relax##1}}%
  \fi
  \def\dqfigspan{\dqfigwrap\dqfigwidth}\ifvmode\noindent\fi#1}}`;
