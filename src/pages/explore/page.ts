import { counted } from '../../common/counted.js';
import { Html, html } from '../../common/html.js';
import type { FlatCounts } from '../../dataset/flat.js';
import type { Spec } from '../../figures/parts/figure.js';
import { resolveColours, themeConfig } from '../../figures/render/theme.js';
import { renderPage } from '../report/page.js';
import type { ExplorerData } from './database.js';

/** The page may only contact this server. Vega needs `unsafe-eval`, because it compiles its expressions. */
export const CONTENT_SECURITY_POLICY =
  "default-src 'none'; script-src 'self' 'unsafe-eval'; style-src 'unsafe-inline'; img-src data: blob:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

export const SCRIPT_PATH = '/explore.js';

/** Returns the page of the dataset, with the sections that need SQL. */
export function explorerPage(data: ExplorerData, warning = ''): Promise<string> {
  const chartTypes = 'bar point line area boxplot tick'
    .split(' ')
    .map((one) => html`<option>${one}</option>`);
  const more = html`<section id="all"><h2>All requests</h2>
<p class="note">${describeOperations(data)} Drag over a chart or click a bar to filter the other charts. To undo the filter, click an empty part of the chart.</p>
<p class="tools" id="filters"></p>
<p class="tools"><output id="count">…</output> <button type="button" id="reset">Show all again</button> <select id="run" aria-label="Open one of their runs"></select></p>
<p id="filter-problem" role="alert"></p>
<div class="figures" id="overview"></div>
</section>`;
  const beside = html`<section id="own" class="card"><h2>Your own query</h2>
<textarea id="sql" rows="4" spellcheck="false" aria-label="SQL"></textarea>
<p class="tools"><button type="button" id="ask">Run (Ctrl+Enter)</button><button type="button" id="stop" disabled>Stop</button></p>
<p class="note">Write DuckDB SQL on any table of the dataset, such as <code>performance</code>, <code>runs</code> and <code>impact</code>. <code>ops</code> has the operations in the charts, and <code>marks</code> has the events of runs.</p>
<p id="problem" role="alert"></p>
<div id="answer"></div>
<p class="tools"><label>Draw <select id="mark">${chartTypes}</select></label>
<label>x <select id="x"></select></label><label>y <select id="y"></select></label><label>colour <select id="color"></select></label>
<button type="button" id="draw">Draw</button><button type="button" id="spec" disabled>Save the figure’s spec (.vl.json)</button></p>
<p id="chart-problem" role="alert"></p>
<div class="drawing" id="drawn"></div>
</section>`;
  const scripts = html`<script type="application/json" id="specs">${new Html(JSON.stringify(CHARTS))}</script>
<script type="module" src="${SCRIPT_PATH}"></script>`;
  return renderPage(data, {
    warning,
    beside,
    more,
    scripts,
    footer: 'This page is served by your own machine.',
  });
}

function describeOperations({ operations, every, runs, summarised }: FlatCounts): Html {
  const count = operations.toLocaleString('en-US');
  const summary = `${every === 1 ? `All ${count} operations` : `One in ${every} of ${count} operations`} of ${counted(runs, 'run')}.`;
  if (summarised === 0) return html`${summary}`;
  return html`${summary} The dataset lacks the operations of ${counted(summarised, 'other run')}, but has what was computed from them: <a href="#own">query these results with SQL</a>.`;
}

const OPERATIONS = { field: 'n', aggregate: 'sum', type: 'quantitative' } as const;
const COUNT_AXIS = { ...OPERATIONS, title: 'operations', axis: { tickCount: 4, format: '~s' } };
const BAR_CHART = {
  data: { name: 'rows' },
  mark: { type: 'bar', color: '$strong' },
  width: 360,
  autosize: { type: 'fit-x', resize: true },
};

/** The charts under “All runs”, each named after the column that it shows. Their parameter `chosen` holds the user's selection. */
const CHARTS: Readonly<Record<string, Spec>> = {
  log10_ms: histogram('log10_ms', 0.1, {
    title: 'Latency of successful operations (ms, logarithmic)',
    axis: { labelExpr: "format(pow(10, datum.value), ',~g')", values: [-2, -1, 0, 1, 2, 3, 4, 5] },
  }),
  t_s: histogram('t_s', 1, { title: 'Time since the workload started (s)' }),
  outcome: bars('outcome'),
  scenario: bars('scenario'),
};

function histogram(field: string, minstep: number, axis: object): Spec {
  return styledChart({
    height: 130,
    params: [{ name: 'chosen', select: { type: 'interval', encodings: ['x'] } }],
    encoding: { x: { field, type: 'quantitative', bin: { minstep, maxbins: 60 }, ...axis }, y: COUNT_AXIS },
  });
}

function bars(field: string): Spec {
  return styledChart({
    height: { step: 16 },
    params: [{ name: 'chosen', select: { type: 'point', fields: [field] } }],
    encoding: {
      x: COUNT_AXIS,
      y: { field, type: 'nominal', title: null, sort: '-x' },
      opacity: { condition: { param: 'chosen', value: 1 }, value: 0.3 },
    },
  });
}

function styledChart({ encoding, ...chart }: Record<string, unknown> & { encoding: object }): Spec {
  const tooltip = { ...OPERATIONS, title: 'operations', format: ',' };
  const spec = { ...BAR_CHART, ...chart, encoding: { ...encoding, tooltip }, config: themeConfig('light') };
  return resolveColours(spec as unknown as Spec, 'light');
}
