import { read } from 'vega';
import type { PageFigure } from '../page-figure.js';
import { type Tabular, toTabular } from '../tabular.js';
import { button, downloadFile, element } from './dom.js';
import { drawSpec } from './draw.js';
import { dataTable } from './table.js';

export async function showFigure(container: HTMLElement, figure: PageFigure): Promise<void> {
  const { name, title, question, caption, spec, rows } = figure;
  const drawing = element('div', { className: 'drawing' });
  const details = element('details', {}, element('summary', { textContent: 'Data' }));
  container.replaceChildren(
    element('h3', { textContent: title }),
    element('p', { textContent: question }),
    element('figure', {}, drawing, element('figcaption', { textContent: caption })),
    details,
  );
  const view = await drawSpec(drawing, { ...spec, description: title });
  const svgButton = button('SVG', async () => downloadFile(`${name}.svg`, await view.toSVG()));
  const showData = () => details.append(svgButton, dataTable(name, rows ?? tableOfSpec(spec)));
  details.addEventListener('toggle', showData, { once: true });
}

/** Collects the rows of all inline data in a spec. JSON.stringify only serves to visit every nested value. */
export function tableOfSpec(spec: object): Tabular {
  const allRows: object[] = [];
  JSON.stringify(spec, (key, value) => {
    if (key === 'data' && value?.values) {
      // Some specs separate their points by rows that have only nulls. Those rows are not data, so they are left out
      const rows: object[] = value.format ? read(value.values, value.format) : value.values;
      allRows.push(...rows.filter((row) => Object.values(row).some((cell) => cell !== null)));
    }
    return value;
  });
  return toTabular(allRows);
}
