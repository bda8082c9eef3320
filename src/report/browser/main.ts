/** The script of the report's page. Text from the data becomes text nodes and attributes, never HTML. */
import type { Section } from '../content.js';
import { byId, element } from './dom.js';
import { showFigure } from './figure.js';
import { dataTable } from './table.js';

const sections: Section[] = JSON.parse(byId('content').textContent!);

for (const { id, figures = [], table: rows, runs = [] } of sections) {
  const containers = figures.map(() => element('article'));
  byId(id).append(element('div', { className: 'figures' }, ...containers));
  for (const [i, figure] of figures.entries()) await showFigure(containers[i]!, figure);
  if (rows) byId(id).append(dataTable(id, rows));
  if (runs.length > 0) {
    const container = element('article');
    const menu = element('select', { onchange: () => showFigure(container, runs[menu.selectedIndex]!) });
    menu.append(...runs.map(({ run }) => new Option(run)));
    byId(id).append(element('label', {}, 'Run ', menu), container);
    await showFigure(container, runs[0]!);
  }
}
document.documentElement.dataset['drawn'] = 'yes';
