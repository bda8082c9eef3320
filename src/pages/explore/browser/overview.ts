import type { View } from 'vega';
import type { TopLevelSpec } from 'vega-lite';
import { byId, element } from '../../report/browser/dom.js';
import { drawSpec } from '../../report/browser/draw.js';
import { queryRows, sqlLiteral } from './requests.js';
import { fillRunMenu } from './runs.js';
import { keepSetting, setting, settingList } from './settings.js';

/** The columns that get a filter menu, with the menu's label. */
const MENUS = {
  scenario: 'Scenario',
  fault: 'Fault',
  target_role: 'Role',
  workload: 'Workload',
  debian_release: 'Release',
  database: 'Database',
  op: 'Kind',
};

const specs: Record<string, TopLevelSpec> = JSON.parse(byId('specs').textContent!);
const views = new Map<string, View>();

/** These charts select a range, and the others select bars. */
const HISTOGRAMS = ['log10_ms', 't_s'];

/** A menu's setting has the name of its column. */
const chartSetting = (column: string): string => `chart_${column}`;

/**
 * Shows charts and menus for all operations. A selection filters the list of runs and all charts, except the chart it was made in. The
 * numbers come from a table named `kinds`. Each of its rows is a group of similar operations, and `n` is their number.
 */
export async function showOverview(): Promise<void> {
  const menus = await Promise.all(Object.entries(MENUS).map(([column, title]) => filterMenu(column, title)));
  byId('filters').replaceChildren(...menus);
  byId('overview').replaceChildren();
  for (const column of Object.keys(specs)) views.set(column, await drawChart(column));
  await updateCount();
}

export function resetOverview(): void {
  for (const name of [...Object.keys(MENUS), ...Object.keys(specs).map(chartSetting)]) keepSetting(name);
  for (const menu of byId('filters').querySelectorAll('select')) menu.value = '';
  byId('overview').replaceChildren();
  views.clear();
  enqueue(showOverview);
}

async function filterMenu(column: string, title: string): Promise<HTMLElement> {
  const rows = await queryRows(`SELECT DISTINCT ${column}::VARCHAR FROM kinds ORDER BY ALL`);
  // a link may name a value that this dataset lacks
  const values = new Set([...rows.map(([value]) => String(value)), ...settingList(column)]);
  const menu = element('select', { onchange: () => setFilter(column, menu.value ? [menu.value] : []) });
  menu.append(new Option('All', ''), ...[...values].map((value) => new Option(value, value)));
  menu.value = setting(column) ?? '';
  return element('label', {}, title, menu);
}

async function drawChart(column: string): Promise<View> {
  const container = element('div', { className: 'drawing' });
  byId('overview').append(element('article', {}, container));
  const spec = specs[column] as TopLevelSpec & { params: object[] };
  const params = [{ ...spec.params[0], value: selectionOf(column) }];
  const datasets = { rows: await chartRows(column) };
  const view = await drawSpec(container, { ...spec, params, datasets } as TopLevelSpec);
  view.addSignalListener('chosen', (_, chosen: Record<string, unknown[] | undefined>) => {
    // a chart that a reset has removed may still get its last update
    if (container.isConnected) setFilter(chartSetting(column), chosen[column] ?? []);
  });
  return view;
}

function rangeOf(column: string): number[] | undefined {
  const ends = settingList(chartSetting(column)).map(Number);
  return ends.length === 2 && ends.every(Number.isFinite) ? ends : undefined;
}

/** The initial value of a chart's selection, as Vega-Lite takes it. */
function selectionOf(column: string): object | undefined {
  if (HISTOGRAMS.includes(column)) return rangeOf(column) && { x: rangeOf(column) };
  const bars = settingList(chartSetting(column)).map((value) => ({ [column]: value }));
  return bars.length > 0 ? bars : undefined;
}

function where(exceptChart?: string): string {
  const isIn = (column: string, values: readonly string[]) =>
    values.length > 0 && `${column} IN (${values.map(sqlLiteral)})`;
  const ofChart = (column: string) => {
    if (!HISTOGRAMS.includes(column)) return isIn(column, settingList(chartSetting(column)));
    const range = rangeOf(column);
    return range && `${column} BETWEEN ${range.join(' AND ')}`;
  };
  const ofMenus = Object.keys(MENUS).map((column) => isIn(column, settingList(column)));
  const ofCharts = Object.keys(specs).map((column) => column !== exceptChart && ofChart(column));
  return ['true', ...ofMenus, ...ofCharts].filter(Boolean).join(' AND ');
}

const countSql = (exceptChart?: string): string =>
  `coalesce(sum(n) FILTER (${where(exceptChart)}), 0)::DOUBLE`;

async function chartRows(column: string): Promise<object[]> {
  const sql = `SELECT ${column}, ${countSql(column)} FROM kinds WHERE ${column} IS NOT NULL GROUP BY ALL`;
  return (await queryRows(sql)).map(([value, n]) => ({ [column]: value, n }));
}

async function updateCount(): Promise<void> {
  const [counts] = await queryRows(`SELECT ${countSql()}, sum(n) FROM kinds`);
  const [selected, total] = counts!.map((n) => Number(n).toLocaleString('en-US'));
  byId('count').textContent = `${selected} of ${total} operations`;
  await fillRunMenu(where());
}

let isUpdateQueued = false;

/** At most one update waits, because it will see all selections made until it starts. */
function setFilter(name: string, values: readonly unknown[]): void {
  keepSetting(name, ...values);
  if (isUpdateQueued) return;
  isUpdateQueued = true;
  enqueue(async () => {
    isUpdateQueued = false;
    for (const [column, view] of views) await view.data('rows', await chartRows(column)).runAsync();
    await updateCount();
  });
}

let lastWork = Promise.resolve();

function enqueue(work: () => Promise<void>): void {
  byId('count').ariaBusy = 'true';
  const done = lastWork.then(work).then(
    () => byId('filter-problem').replaceChildren(),
    ({ message }: Error) => {
      byId('filter-problem').textContent = message;
      for (const id of ['count', 'overview']) byId(id).replaceChildren();
    },
  );
  lastWork = done;
  void done.then(() => {
    if (lastWork === done) byId('count').ariaBusy = 'false';
  });
}
