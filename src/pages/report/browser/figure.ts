import { read } from 'vega';
import { foldedCaption } from '../../../format/page/caption.js';
import type { PageFigure } from '../page-figure.js';
import { type Tabular, toTabular } from '../tabular.js';
import { button, downloadFile, element } from './dom.js';
import { drawSpec } from './draw.js';
import { dataTable } from './table.js';

/** A figure can take seconds to draw, in which the page does not answer. So it is drawn once it comes into sight, or is printed. */
export function figureArticle(figure: PageFigure): HTMLElement {
  const { title, short, caption, spec, isWide } = figure;
  const drawing = element('div', { className: 'drawing' });
  let view: ReturnType<typeof drawSpec> | undefined;
  const draw = () => {
    view ??= drawSpec(drawing, { ...spec, description: title });
    return view;
  };
  new IntersectionObserver((seen) => seen.some((one) => one.isIntersecting) && draw()).observe(drawing);
  addEventListener('beforeprint', draw);
  const figcaption = element('figcaption', { innerHTML: foldedCaption({ short, long: caption }).text });
  return element(
    'article',
    { className: isWide ? 'wide' : '' },
    element('h3', { textContent: title }),
    element('figure', {}, drawing, figcaption),
    figureData(figure, draw),
  );
}

/** The folded table of a figure's rows, with its downloads. */
export function figureData(
  { name, spec, rows }: PageFigure,
  draw = () => drawSpec(element('div'), spec),
): HTMLElement {
  const details = element('details', {}, element('summary', { textContent: 'Data' }));
  const svgButton = button('SVG', async () => downloadFile(`${name}.svg`, await (await draw()).toSVG()));
  const showData = () => details.append(svgButton, dataTable(name, rows ?? tableOfSpec(spec)));
  details.addEventListener('toggle', showData, { once: true });
  return details;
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
