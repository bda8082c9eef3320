import type { TopLevelSpec } from 'vega-lite';
import { byId, downloadFile } from '../../report/browser/dom.js';
import { drawSpec } from '../../report/browser/draw.js';
import { dataTable } from '../../report/browser/table.js';
import type { Tabular } from '../../report/tabular.js';
import { post } from './requests.js';
import { keepSetting, setting } from './settings.js';

const INITIAL_QUERY = `SELECT setting, kind, avg(throughput_per_s) AS throughput_per_s, avg(p99_ms) AS p99_ms
FROM performance
GROUP BY ALL ORDER BY ALL`;

const CHART_MENUS = ['mark', 'x', 'y', 'color'];

interface Answer extends Tabular {
  total: number;
  warning?: string;
}

const sql = byId<HTMLTextAreaElement>('sql');
const stop = byId<HTMLButtonElement>('stop');
let running: AbortController | undefined;
/** The query whose rows are shown. The box may have been edited since. */
let shownQuery: string | undefined;
let spec: TopLevelSpec | undefined;

/** Sets up the SQL form. Its buttons run and stop the query, draw its rows, and save the spec. */
export function setUpQueryForm(): void {
  sql.value = setting('sql') ?? INITIAL_QUERY;
  // the results of the user's own query get the width of the page
  const widen = () => byId('own').classList.add('in-use');
  if (setting('sql') !== undefined) widen();
  sql.oninput = widen;
  sql.onkeydown = ({ key, ctrlKey, metaKey }) => {
    if (key === 'Enter' && (ctrlKey || metaKey)) byId('ask').click();
  };
  stop.onclick = () => {
    running?.abort();
    byId('problem').textContent = 'The query was stopped.';
  };
  byId('ask').onclick = () => {
    keepQuery();
    showRows().catch(showAt('problem'));
  };
  byId('draw').onclick = () => {
    keepQuery();
    void showQuery((id) => byId<HTMLSelectElement>(id).value);
  };
  byId('spec').onclick = () => downloadFile('figure.vl.json', JSON.stringify(spec, null, 2));
}

function keepQuery(): void {
  keepSetting('sql', sql.value);
  for (const id of CHART_MENUS) keepSetting(id);
}

/** Shows the rows of the query in the box, and draws them if a mark is chosen. A column that they lack is not chosen. */
export async function showQuery(choiceOf: (menu: string) => string | undefined = setting): Promise<void> {
  const choices = new Map(CHART_MENUS.map((id) => [id, choiceOf(id)]));
  if (shownQuery !== sql.value) await showRows().catch(showAt('problem'));
  if (shownQuery === undefined || !choices.get('mark')) return;
  for (const [id, choice] of choices) {
    const menu = byId<HTMLSelectElement>(id);
    if (choice && [...menu.options].some(({ value }) => value === choice)) menu.value = choice;
  }
  await showChart().catch(showAt('chart-problem'));
}

function showAt(id: string): (error: Error) => void {
  return (error) => {
    if (error.name !== 'AbortError') byId(id).textContent = error.message;
  };
}

/** Sends a query in place of the one that still runs. The server ends a query when its request ends. */
async function send(path: string, request: object): Promise<Blob> {
  running?.abort();
  const own = new AbortController();
  running = own;
  stop.disabled = false;
  try {
    return await (await post(path, request, own.signal)).blob();
  } finally {
    if (running === own) stop.disabled = true;
  }
}

async function sendForJson<T>(path: string, request: object): Promise<T> {
  return JSON.parse(await (await send(path, request)).text());
}

async function showRows(): Promise<void> {
  const query = sql.value;
  clearChart();
  for (const id of ['problem', 'answer', 'x', 'y', 'color']) byId(id).replaceChildren();
  shownQuery = undefined;
  const answer = await sendForJson<Answer>('/rows', { sql: query });
  const { rows, total, warning } = answer;
  const toCsv = () => send('/csv', { sql: query });
  byId('answer').replaceChildren(dataTable('rows', answer, { toCsv, onError: showAt('problem') }));
  if (rows.length < total) byId('answer').prepend(`The first ${rows.length} of ${total} rows`);
  if (warning) byId('problem').textContent = `Warning: ${warning}.`;
  fillChartMenus(answer);
  shownQuery = query;
}

function fillChartMenus({ names, rows }: Tabular): void {
  const numericColumns = names.filter((_, i) => rows.some((row) => typeof row[i] === 'number'));
  const y = numericColumns.find((name) => name !== names[0]) ?? names[1];
  const fillMenu = (id: string, selected: string | undefined, choices = names) => {
    const options = choices.map((name) => new Option(name || 'none', name, false, name === selected));
    byId(id).replaceChildren(...options);
  };
  fillMenu('x', names[0]);
  fillMenu('y', y);
  fillMenu('color', '', ['', ...names]);
}

async function showChart(): Promise<void> {
  clearChart();
  const options = CHART_MENUS.map((id) => [id, byId<HTMLSelectElement>(id).value] as const);
  for (const [id, value] of options) keepSetting(id, value);
  spec = await sendForJson<TopLevelSpec>('/plot', { sql: shownQuery, ...Object.fromEntries(options) });
  await drawSpec(byId('drawn'), spec);
  byId<HTMLButtonElement>('spec').disabled = false;
}

function clearChart(): void {
  for (const id of ['chart-problem', 'drawn']) byId(id).replaceChildren();
  byId<HTMLButtonElement>('spec').disabled = true;
}
