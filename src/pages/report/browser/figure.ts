import { read } from 'vega';
import type { PageFigure } from '../page-figure.js';
import { type Tabular, toTabular } from '../tabular.js';
import { button, downloadFile, element } from './dom.js';
import { drawSpec } from './draw.js';
import { dataTable } from './table.js';

/** A figure can take seconds to draw, in which the page does not answer. So it is drawn once it comes into sight, or is printed. */
export function figureArticle(figure: PageFigure): HTMLElement {
  const { name, title, caption, spec, rows, isWide } = figure;
  const drawing = element('div', { className: 'drawing' });
  const details = element('details', {}, element('summary', { textContent: 'Data' }));
  let view: ReturnType<typeof drawSpec> | undefined;
  const draw = () => {
    view ??= drawSpec(drawing, { ...spec, description: title });
    return view;
  };
  new IntersectionObserver((seen) => seen.some((one) => one.isIntersecting) && draw()).observe(drawing);
  addEventListener('beforeprint', draw);
  const svgButton = button('SVG', async () => downloadFile(`${name}.svg`, await (await draw()).toSVG()));
  const showData = () => details.append(svgButton, dataTable(name, rows ?? tableOfSpec(spec)));
  details.addEventListener('toggle', showData, { once: true });
  return element(
    'article',
    { className: isWide ? 'wide' : '' },
    element('h3', { textContent: title }),
    element('figure', {}, drawing, element('figcaption', { textContent: caption })),
    details,
  );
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
