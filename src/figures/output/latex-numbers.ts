// The part of captions.tex that defines `\figtable`, `\figvalue` and `\figsetup`.

import { escapeLatex } from '../../common/latex.js';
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
  return [
    ...(setup ? [`\\dqfigput{setup}{${escapeLatex(setup)}}%`] : []),
    ...(tabular ? [`\\dqfigput{table}{\\dqfigfit{%\n${tabular}}}%`] : []),
    ...Object.entries(values).map(([key, text]) => `\\dqfigput{value ${key}}{${escapeLatex(text)}}%`),
  ];
}

/** The names and definitions after this line belong together. A checksum keeps them apart from those of any other captions.tex. */
export function idLine({ tabular, values, setup }: PaperTexts): string {
  return `\\def\\dqfigid{${checksumOf(JSON.stringify([tabular, values, setup])).slice(0, 12)}}%`;
}

/**
 * `\figvalue` is expandable, so that it works in headings and bookmarks. The short names are only defined after the preamble, and only if
 * they are free, because a paper may have macros of its own with these names.
 */
export const NUMBER_MACROS = String.raw`\def\dqfigvalue#1#2{\dqfigget{#1}{value #2}}
\protected\def\dqfigtable#1{\dqfigget{#1}{table}}
\protected\def\dqfigsetup#1{\dqfigget{#1}{setup}}
\def\dqfigput#1#2{\expandafter\def\csname dqfig@\dqfigid @\detokenize{#1}\endcsname{#2}}
\def\dqfigslot#1#2{dqfig@\ifcsname dqfig@#1@id\endcsname\csname dqfig@#1@id\endcsname\fi @#2}
\def\dqfigget#1#2{%
  \ifcsname\dqfigslot{#1}{#2}\endcsname\csname\dqfigslot{#1}{#2}\expandafter\endcsname
  \else\dqfigmissing{#1}{#2}\fi}
\protected\def\dqfigmissing#1#2{%
  \ifcsname dqfig@#1@title\endcsname
    \errmessage{The figure '#1' has no \detokenize{#2}. See index.html beside captions.tex for what it has}%
  \else\dqfigtext{#1}{title}\fi\textbf{??}}
${TABLE_MACROS}
\def\dqfigprovide{%
  \providecommand*\figvalue{\dqfigvalue}\providecommand*\figtable{\dqfigtable}\providecommand*\figsetup{\dqfigsetup}}
\expandafter\ifx\csname @nodocument\endcsname\relax\dqfigprovide\else\AtBeginDocument{\dqfigprovide}\fi`;
