/** What the page of a dataset adds to the style of all pages. */
export const PAGE_STYLE = `
:root { --read: light-dark(#0b5c94, #6db0fb); --write: light-dark(#d9822b, #e8a04f); --down: light-dark(#b34710, #e87b3c); --window: light-dark(#fbeccb, #4d4120); --leaderless: light-dark(#f0cdb8, #6b3a1d); --leader: light-dark(#dbe9f5, #1d3a55); --next-leader: light-dark(#d5ecdf, #1f4635); }
[role=alert]:empty, #found:empty { display: none; }
#viewer:has(#view:empty) > h2, body:has(#view:empty) .hint { display: none; }
#top { display: flex; flex-wrap: wrap; gap: .75rem; align-items: start; }
#main-figure { flex: 1 1 42rem; }
#main-figure:has(.matrix) { flex-basis: 100%; }
#own { flex: 1 1 30rem; }
#own .tools { gap: .25rem .5rem; }
#own.in-use { flex-basis: 100%; }
#own:not(.in-use) .scroll { max-height: 13rem; }
#own:not(.in-use) :is(td, th, th button) { min-width: 0; padding-inline: .2rem; font-size: .78rem; }
#drawn { max-width: 42rem; }
.static { margin: 0; }
.static .picture { flex: 0 1 56rem; }
.static img { width: 100%; min-width: 38rem; }
@media screen and (max-width: 36rem) { .static source + img { min-width: 0; } }
@media screen and (prefers-color-scheme: dark) { .static img { filter: invert(.92) hue-rotate(180deg); } }
@media screen { article.wide .drawing { overflow-x: auto; } article.wide .drawing svg { min-width: 38rem; } }
#setting .n { text-align: left; }
.footnote { margin: .15rem 0; }
#opening > section > .scroll, #opening > section > div > .scroll, #setting .scroll { max-height: none; }
@media screen and (max-width: 36rem) {
  :is(#faults, #recovery) :is(td, th, th button) { min-width: 0; font-size: .72rem; }
  :is(#faults, #recovery) :is(td, th) { padding-inline: .2rem; }
  #faults td:first-child { min-width: 5.5rem; }
  #faults td:last-child, #recovery td:is(:nth-child(4), :last-child) { min-width: 10rem; }
}
#sections .figures { grid-template-columns: repeat(auto-fill, minmax(min(100%, 23rem), 1fr)); grid-auto-flow: dense; }
#sections #figures article:first-child { grid-column: auto; }
#sections article.wide { grid-column: 1 / -1; max-width: 56rem; }
#opening .figures { grid-template-columns: repeat(auto-fill, minmax(min(100%, 23rem), 1fr)); }
#opening #figures article:first-child { grid-column: auto; }
#opening #figures article.wide { grid-column: 1 / -1; max-width: 56rem; }
:is(#opening, #sections) .drawing:empty { min-height: 14rem; }
/* Vega places a selection beside the pointer if its chart is scaled */
#overview svg { width: auto; max-width: 100%; }
#faults td:not(:first-child, :last-child), #claims td:nth-child(n + 3) { white-space: nowrap; }
@media screen { #runs td { white-space: nowrap; max-width: none; } }

.matrix { overflow-x: auto; }
.matrix table { width: 100%; min-width: calc(9rem + var(--columns) * 5rem); max-width: calc(18rem + var(--columns) * 14rem); table-layout: fixed; height: 1px; }
.matrix thead th { position: static; vertical-align: bottom; padding: .3rem .4rem; border-color: var(--muted); }
.matrix thead th:first-child { width: 21%; padding-left: 0; color: var(--muted); font-weight: 400; }
.matrix tbody th { padding: .3rem .4rem .3rem 0; font-size: .95rem; line-height: 1.25; overflow-wrap: anywhere; }
.matrix small { color: var(--muted); font-size: .75rem; font-weight: 400; }
.matrix th small { display: block; }
.matrix td { padding: 0; height: 100%; min-width: 0; }
.matrix td.missing { padding: .4rem; color: var(--muted); font-size: .75rem; }
.matrix a { display: flex; flex-direction: column; justify-content: space-between; gap: .15rem; height: 100%; padding: .3rem .4rem .35rem; color: inherit; text-decoration: none; line-height: 1.2; border-radius: .3rem; outline-offset: -3px; }
.matrix a:hover { background: var(--leader); }
.matrix a[aria-current] { box-shadow: inset 0 0 0 2px var(--strong); }
.matrix a b { font-size: 1.05rem; }
.matrix a b, .matrix a small { white-space: nowrap; }
.matrix em { display: block; font-size: .75rem; font-style: normal; }
.matrix strong { display: inline-block; padding: 0 .3em; border-radius: .25rem; background: var(--ink); color: var(--paper); font-size: .75rem; }
.matrix svg { display: block; width: 100%; height: 1.15rem; fill: var(--down); background: var(--soft); }
@media screen and (max-width: 44rem) {
  #main-figure:has(.matrix) { padding: 0; border: 0; }
  .matrix { margin: 0 -.6rem; overflow: visible; }
  .matrix table { --across: min(var(--columns), 8); }
  .matrix table, .matrix tbody { display: block; min-width: 0; height: auto; }
  .matrix thead { display: block; position: sticky; top: 0; z-index: 1; }
  .matrix tr { display: grid; grid-template-columns: repeat(var(--across), minmax(0, 1fr)); }
  .matrix thead th { display: flex; align-items: end; padding: .3rem 0 .3rem .15rem; font-size: min(.75rem, 18vw / var(--across)); font-weight: 500; line-height: 1.15; overflow-wrap: anywhere; }
  .matrix thead th:first-child { position: absolute; clip-path: inset(50%); }
  .matrix tbody th { grid-column: 1 / -1; padding: .4rem .2rem 0; border: 0; }
  .matrix th small { display: inline; }
  .matrix a, .matrix td.missing { padding: .25rem .2rem .35rem; }
  .matrix a b { font-size: min(.88rem, 23vw / var(--across)); white-space: normal; }
  .matrix a small { display: block; }
  .matrix a small, .matrix em, .matrix td.missing, .matrix strong { font-size: min(.66rem, 17vw / var(--across)); }
  }

#viewer { outline: none; }
#view > .tools { gap: .35rem; position: sticky; top: 0; z-index: 2; margin: 0; padding: .4rem 0; background: var(--paper); }
#view > .tools select { width: 10rem; }
#view button { min-width: 2.3rem; }
button:disabled { opacity: .4; cursor: default; }
.legend { display: flex; flex-wrap: wrap; gap: 0 1rem; margin: 0; }
.legend i { display: inline-block; width: .6em; height: .6em; margin-right: .35em; border-radius: 50%; background: currentColor; }
.run { margin: .9rem 0 1.4rem; }
.run header { display: flex; gap: .5rem; align-items: start; justify-content: space-between; }
.run h3 { font-size: 1.1rem; overflow-wrap: anywhere; }
.run h4 { margin: .6rem 0 0; }
.run p { margin: .15rem 0; overflow-wrap: anywhere; }
.run .trials { gap: .25rem; margin: .35rem 0; font-size: .8rem; }
.trials a { min-width: 1.9rem; padding: .2rem .45rem; border: 1px solid var(--line); border-radius: .4rem; color: inherit; text-align: center; text-decoration: none; white-space: nowrap; }
.trials a:hover { background: var(--leader); }
.trials a[aria-current] { background: var(--strong); border-color: var(--strong); color: var(--paper); }
.trials a:not([aria-current]) small { color: var(--muted); }
.timeline { position: relative; touch-action: pan-y; user-select: none; -webkit-user-select: none; cursor: crosshair; }
.timeline svg { display: block; max-width: 100%; height: auto; font-size: 11px; }
.timeline text { fill: var(--muted); }
.timeline .bar-text { fill: var(--ink); }
.timeline .grid { stroke: var(--line); stroke-width: .6; }
.timeline .limit { stroke: var(--muted); stroke-dasharray: 3 4; stroke-width: .8; }
.timeline .dots { fill: none; stroke: currentColor; stroke-linecap: round; }
.read, .request { color: var(--read); }
.write { color: var(--write); }
.timeline .lost { fill: none; stroke: var(--ink); stroke-width: 1.4; }
.timeline .fault { fill: var(--window); }
.timeline .shade { fill: var(--window); opacity: .28; }
.timeline .first-leader { fill: var(--leader); }
.timeline .next-leader { fill: var(--next-leader); }
.timeline .no-leader { fill: var(--leaderless); }
.timeline .lane { fill: var(--soft); }
.timeline .late { fill: var(--down); }
.timeline .heat { fill: var(--read); }
.selection { position: absolute; top: 0; bottom: 20px; min-width: 1px; background: color-mix(in srgb, var(--strong) 25%, transparent); pointer-events: none; }
.tip { position: absolute; z-index: 3; width: max-content; max-width: 14rem; padding: .2rem .5rem; border-radius: .3rem; background: var(--ink); color: var(--paper); font-size: .8rem; pointer-events: none; }
@media print { article.wide { column-span: all; } #own, .hint, .run header button { display: none; } .run { break-inside: avoid; } .matrix a[aria-current] { box-shadow: none; } }
`;
