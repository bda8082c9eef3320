// The part of captions.tex that defines `\figtable`, `\figvalue` and `\figsetup`.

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
