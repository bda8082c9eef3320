import { byId, element } from '../../report/browser/dom.js';
import { showFigure } from '../../report/browser/figure.js';
import { dataTable } from '../../report/browser/table.js';
import type { PageFigure } from '../../report/page-figure.js';
import { post, queryRows, sqlLiteral } from './requests.js';

const menu = byId<HTMLSelectElement>('run');
menu.onchange = () => showRun(menu.value);

/** Fills the menu with the runs that match the user's filters. `where` is an SQL condition on `kinds`, a table of operation counts. */
export async function fillRunMenu(where: string): Promise<void> {
  const runs = await queryRows(`SELECT DISTINCT run_id::VARCHAR FROM kinds WHERE ${where} ORDER BY ALL`);
  const current = menu.value;
  const names = runs.map(([run]) => String(run));
  if (current && !names.includes(current)) names.unshift(current); // the run on the page stays in the menu, even if a filter excludes it
  menu.replaceChildren(...names.map((name) => new Option(name)));
  menu.value = current;
}

/** Shows the figures and events of a run. Without a name, the server chooses the run that also opens the report. */
export async function showRun(run?: string): Promise<void> {
  const figures: PageFigure[] = await (await post('/run', { run })).json();
  const [first] = figures;
  const current = run ?? first?.run ?? '';
  if (run === undefined) menu.replaceChildren(new Option(current));
  byId('found').textContent = first?.caption ?? '';
  const articles = figures.map(() => element('article'));
  byId('run-figures').replaceChildren(...articles);
  for (const [i, figure] of figures.entries())
    await showFigure(articles[i]!, figure === first ? { ...figure, caption: '' } : figure);
  const names = ['t_s', 'event', 'node', 'detail'];
  const runId = sqlLiteral(menu.value || current);
  const rows = await queryRows(`SELECT ${names} FROM marks WHERE run_id = ${runId}`);
  byId('events').replaceChildren(dataTable('events', { names, rows }));
}
