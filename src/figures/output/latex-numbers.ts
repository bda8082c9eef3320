// The part of captions.tex that defines `\figtable`, `\figvalue`, `\fignumber` and `\figsetup`.

import { escapeLatex } from '../../common/latex.js';
import { SOME_TRIALS } from '../parts/numbers/value-keys.js';
import { checksumOf } from './file-list.js';
import { TABLE_MACROS } from './latex-table.js';

export interface PaperTexts {
  /** In LaTeX, unlike the others. */
  tabular?: string;
  values?: Record<string, string>;
  setup?: string;
}

/** A table or a number of a paper's file. The text of a table is LaTeX. */
export type OwnText = Record<'name' | 'text' | 'caption', string>;
export type OwnTexts = Record<'tables' | 'numbers', OwnText[]>;

export const numberLine = ({ name, text }: OwnText): string =>
  `\\dqfigputnumber{${name}}{${escapeLatex(text)}}%`;

/** `\fignumber` is expandable, as `\figvalue` is. */
export const OWN_NUMBER_MACROS = String.raw`\def\dqfignumber#1{%
  \ifcsname dqfig@number @#1\endcsname\csname dqfig@number @#1\expandafter\endcsname\else\dqfignonumber{#1}\fi}
\protected\def\dqfignonumber#1{\errmessage{No number is called '#1'. Add it to numbers in the paper's file}\textbf{??}}
\def\dqfigputnumber#1#2{\def\dqfignext{#2}%
  \ifcsname dqfig@number @#1\endcsname\expandafter\ifx\csname dqfig@number @#1\endcsname\dqfignext\else
    \errmessage{Two paper files define the number '#1'. Rename one}\fi\fi
  \expandafter\let\csname dqfig@number @#1\endcsname\dqfignext}
\expandafter\ifx\csname @nodocument\endcsname\relax\providecommand*\fignumber{\dqfignumber}\else
  \AtBeginDocument{\providecommand*\fignumber{\dqfignumber}}\fi`;

export function definitionLines(texts: PaperTexts): string[] {
  const { tabular, values = {}, setup } = texts;
  const partialKeys = Object.keys(values).filter((key) => key.includes(SOME_TRIALS));
  return [
    ...(setup ? [`\\dqfigput{setup}{${escapeLatex(setup)}}%`] : []),
    ...(tabular ? [`\\dqfigput{table}{\\dqfigfit{%\n${tabular}}}%`] : []),
    ...Object.entries(values).map(([key, text]) => `\\dqfigput{value ${key}}{${escapeLatex(text)}}%`),
    ...partialKeys.map(
      (key) => `\\dqfigput{for value ${key.replace(SOME_TRIALS, '')}}{\\detokenize{${key}}}%`,
    ),
  ];
}

/** The names and definitions after this line belong together. A checksum keeps them apart from those of any other captions.tex. */
export function idLine({ tabular, values, setup }: PaperTexts): string {
  return `\\def\\dqfigid{${checksumOf(JSON.stringify([tabular, values, setup])).slice(0, 12)}}%`;
}

/**
 * `\figvalue` is expandable, so that it works in headings and bookmarks. The short names are only defined after the preamble, and only if
 * they are free, because a paper may have macros of its own with these names. `\errmessage` does nothing where text is only expanded, as
 * in `\typeout`. The undefined `\TwoDatasetsDefineThisName` stops LaTeX there.
 */
export const NUMBER_MACROS = String.raw`\def\dqfigvalue#1#2{\dqfigget{#1}{value #2}}
\protected\def\dqfigtable#1{\dqfigget{#1}{table}}
\protected\def\dqfigsetup#1{\dqfigget{#1}{setup}}
\def\dqfigput#1#2{\expandafter\def\csname dqfig@\dqfigid @\detokenize{#1}\endcsname{#2}}
\def\dqfigslot#1#2{dqfig@\ifcsname dqfig@#1@id\endcsname\csname dqfig@#1@id\endcsname\fi @#2}
\def\dqfigget#1#2{%
  \ifcsname\dqfigslot{#1}{#2}\endcsname\csname\dqfigslot{#1}{#2}\expandafter\endcsname
  \else\ifcsname\dqfigslot{#1}{clash}\endcsname\dqfigrefuse{#1}\TwoDatasetsDefineThisName\else\dqfigmissing{#1}{#2}\fi\fi}
\expandafter\def\csname dqfig@clash@clash\endcsname{}
\protected\def\dqfigrefuse#1#2{\dqfigclash{#1}}
\protected\def\dqfigmissing#1#2{%
  \ifcsname\dqfigslot{#1}{for #2}\endcsname
    \errmessage{The \detokenize{#2} of '#1' leaves out runs, such as failed ones. Use the key \dqfigget{#1}{for #2}, and say so}%
  \else\ifcsname dqfig@#1@title\endcsname
    \errmessage{The figure '#1' has no \detokenize{#2}. See index.html beside captions.tex for what it has}%
  \else\dqfigtext{#1}{title}\fi\fi\textbf{??}}
${TABLE_MACROS}
\def\dqfigprovide{%
  \providecommand*\figvalue{\dqfigvalue}\providecommand*\figtable{\dqfigtable}\providecommand*\figsetup{\dqfigsetup}}
\expandafter\ifx\csname @nodocument\endcsname\relax\dqfigprovide\else\AtBeginDocument{\dqfigprovide}\fi`;
