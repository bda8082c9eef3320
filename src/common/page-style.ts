export const STYLE = `
:root { color-scheme: light dark; --ink: light-dark(#1a1a1a, #f2f2f2); --muted: light-dark(#5c5c5c, #b4bac2); --line: light-dark(#d8d8d8, #3a424b); --strong: light-dark(#0b5c94, #8cc4ef); --bad: light-dark(#b3470f, #f2a36b); --soft: light-dark(#f5f7f9, #1d232a); --paper: light-dark(#fff, #141414); }
* { box-sizing: border-box; }
body { margin: 0 auto; max-width: 78rem; padding: 0 1rem; font: 16px/1.5 Inter, system-ui, -apple-system, "Segoe UI", sans-serif; color: var(--ink); background: var(--paper); }
h1 { font-size: clamp(1.35rem, 4vw, 1.7rem); line-height: 1.2; margin: 1rem 0 0; overflow-wrap: anywhere; }
h2 { font-size: 1.3rem; margin: 2.5rem 0 .5rem; padding-top: .75rem; border-top: 1px solid var(--line); }
h3 { font-size: 1rem; margin: 0; }
p { margin: .5rem 0; }
a { color: var(--strong); }
nav { display: flex; flex-wrap: wrap; gap: 0 1.1rem; padding: .45rem 0; border-bottom: 1px solid var(--line); font-size: .875rem; }
nav a { padding: .15rem 0; overflow-wrap: anywhere; }
nav a:not(:hover) { text-decoration: none; }
#setup-line { margin-top: .15rem; }
#main-result { overflow-wrap: anywhere; text-wrap: pretty; }
.card { min-width: 0; padding: .6rem 1rem; border: 1px solid var(--line); border-radius: .5rem; }
.card > h2 { margin: 0 0 .4rem; padding: 0; border: 0; font-size: 1rem; }
.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr)); gap: .75rem; margin: .75rem 0; padding: 0; list-style: none; }
.tiles li { background: var(--soft); font-size: .95rem; line-height: 1.35; break-inside: avoid; }
.tiles b { display: block; font-size: 1.9rem; line-height: 1.25; }
.tiles .leader { color: var(--bad); }
.tiles .follower { color: var(--strong); }
#main-figure figure { display: flex; flex-wrap: wrap; gap: 0 1rem; }
#main-figure figcaption { flex: 1 1 16rem; }
.picture { overflow-x: auto; }
.picture img { display: block; }
figcaption p { margin: .25rem 0; max-width: 56rem; }
summary { width: fit-content; cursor: pointer; }
article p, figcaption, .note, summary, footer { color: var(--muted); font-size: .9rem; }
footer { margin: 3rem 0; }
figure { margin: .5rem 0; }
@media screen and (max-width: 36rem) { .card { padding-inline: .6rem; } .tiles { gap: .5rem; } .tiles b { font-size: 1.5rem; } }
.figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr)); gap: 2rem; }
article { min-width: 0; max-width: 32rem; }
#figures article:first-child:nth-last-child(odd) { grid-column: 1 / -1; }
.drawing svg { display: block; width: 100%; height: auto; }
@media screen and (prefers-color-scheme: dark) { .drawing svg { filter: invert(.92) hue-rotate(180deg); } }
.tools { display: flex; flex-wrap: wrap; gap: .5rem 1rem; align-items: center; }
button, select, input, textarea { font: inherit; font-size: .9rem; color: var(--ink); background: var(--paper); border: 1px solid var(--muted); border-radius: .4rem; padding: .3rem .7rem; max-width: 100%; }
button, select { cursor: pointer; }
textarea { width: 100%; font-family: ui-monospace, monospace; }
label { display: inline-block; margin: .35rem 0; }
label select { margin: 0 .35rem; }
:focus-visible { outline: 3px solid var(--strong); outline-offset: 2px; }
[role="alert"] { color: var(--bad); white-space: pre-wrap; }
code { font-size: .88em; background: var(--soft); overflow-wrap: anywhere; }
.scroll { overflow: auto; max-height: 34rem; }
#runs .scroll { content-visibility: auto; contain-intrinsic-size: auto 34rem; }
table { border-collapse: collapse; font-size: .85rem; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: .3rem .6rem; border-bottom: 1px solid var(--line); vertical-align: top; }
td { min-width: 4rem; max-width: 28rem; }
thead th { position: sticky; top: 0; background: var(--paper); }
th button { border: 0; padding: 0; font-weight: 600; text-align: left; }
th[aria-sort="ascending"] button::after { content: " ▲"; }
th[aria-sort="descending"] button::after { content: " ▼"; }
.n { text-align: right; }
#vg-tooltip-element td { border: 0; min-width: 0; padding: 0 .3rem; }
@page { margin: 15mm; }
@media print {
  :root { color-scheme: light; }
  nav, .tools, details:not(.long-caption), summary, .short-caption, select, #runs { display: none; }
  .long-caption::details-content { content-visibility: visible; }
  @supports not selector(::details-content) { .short-caption { display: block; } }
  .picture img { max-width: 100%; }
  html { font-size: 8pt; }
  body { max-width: none; padding: 0; font-size: 1rem; }
  .figures { display: block; columns: 2; column-gap: 8mm; }
  article, tr { break-inside: avoid; }
  article { margin-bottom: 5mm; }
  h2, h3 { break-after: avoid; }
  .scroll { max-height: none; overflow: visible; }
  table { font-size: .8rem; width: 100%; }
  th, td { padding: .1rem .25rem; min-width: 0; }
}
`;
