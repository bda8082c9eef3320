import { type Glance, type GlanceCell, lostOf } from '../../answers/failover/glance.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import { round } from '../../answers/words.js';
import { noteBelow, plotHeading } from './axis.js';
import type { Spec } from './figure.js';
import { fillLines, labelLinesWithin, textPx, wrapPx } from './wrap.js';

/** Sizes in px, for five faults in a column of a paper. They grow with the picture. */
const SIZES = { number: 9, name: 8.5, note: 7.5, heading: 10.5, row: 21, gap: 1.5, label: 74, cell: 39.6 };
/** A picture that is wider than its cells need does not get letters of more than this many times the usual size. */
const MAX_SCALE = 1.5;
const PADDING_PX = 8;
/** A cell is at its darkest from this disruption on. Only “not back” is darker. */
const DARKEST_S = 60;

const shadeOf = ({ seconds }: GlanceCell) =>
  seconds === null
    ? 1
    : round(0.05 + 0.55 * Math.min(1, Math.log1p(seconds) / Math.log1p(DARKEST_S)) ** 2, 2);

/** Draws a row for each system: a coloured cell for each fault, and then its lost writes. All places are px from the top left. */
export function glanceSpec(
  glance: Glance,
  heading: string,
  notes: readonly string[],
  pictureWidthPx: number,
): Spec {
  const { systems, faults, cells } = glance;
  const width = pictureWidthPx - PADDING_PX;
  const scale = Math.min(MAX_SCALE, width / (SIZES.label + (faults.length + 1) * SIZES.cell));
  const px = (name: keyof typeof SIZES) => round(scale * SIZES[name], 3);
  const labelPx = Math.min(
    Math.max(
      ...cells.flatMap(({ system, setup }) => [textPx(system, px('name')), textPx(setup, px('note'))]),
    ) +
      4 * px('gap'),
    width - (faults.length + 1) * px('cell'),
  );
  const cellPx = (width - labelPx) / (faults.length + 1);
  const lineHeight = round(1.1 * px('name'), 3);
  const linesOf = (text: string, maxPx: number) => labelLinesWithin(text, px('name'), maxPx);
  const headings = [...faults, 'Writes lost'].map((text) => linesOf(text, cellPx));
  const names = systems.map((system) => linesOf(system, labelPx - 2 * px('gap')));
  const setups = systems.map((system) =>
    wrapPx(cells.find((one) => one.system === system)?.setup ?? '', px('note'), labelPx - 2 * px('gap')),
  );
  const top = Math.max(...headings.map(({ length }) => length)) * lineHeight + 2 * px('gap');
  const rowPx = Math.max(
    px('row'),
    ...names.map(({ length }, row) => (length + setups[row]!.length) * lineHeight + 2 * px('gap')),
  );
  const left = (column: number) => labelPx + column * cellPx;

  /** A text whose lines have their middle at `y`. */
  const text = (lines: string[], x: number, y: number, style: string) => ({
    text: lines,
    style,
    x: round(x, 4),
    y: round(y - ((lines.length - 1) * lineHeight) / 2, 4),
  });
  const cellMarks = (row: number, column: number, lines: string[], style: string, box?: object) => {
    const [x, y] = [left(column), top + row * rowPx];
    const [x2, y2] = [x + cellPx - px('gap'), y + rowPx - px('gap')];
    const place = { x: round(x, 4), x2: round(x2, 4), y: round(y, 4), y2: round(y2, 4) };
    return [...(box ? [{ ...place, ...box }] : []), text(lines, (x + x2) / 2, (y + y2) / 2, style)];
  };
  const wrapped = (words: string) => wrapPx(words, px('number'), cellPx - 2 * px('gap'));
  const remark = (row: number, column: number, words: string) =>
    cellMarks(row, column, wrapPx(words, px('note'), cellPx), 'remark');
  const lossWords = ({ lost }: GlanceCell) =>
    textPx(`lost ${lost}`, px('note')) < cellPx - 2 * px('gap') ? `lost ${lost}` : 'lost data';
  const values = systems.flatMap((system, row) => {
    const ofFaults = faults.flatMap((fault, column) => {
      const one = cells.find((each) => each.system === system && each.fault === fault);
      if (!one) return remark(row, column, NOT_MEASURED);
      const words = `${one.text}${one.marks}`;
      if (one.lostS > 0) return cellMarks(row, column, [words, lossWords(one)], 'lossy', { isLossy: true });
      return cellMarks(row, column, wrapped(words), one.seconds === null ? 'onDark' : 'number', {
        shade: shadeOf(one),
      });
    });
    const { lost, lostS } = lostOf(glance, system);
    const [name, setup] = [names[row]!, setups[row]!];
    const [right, middle] = [labelPx - 2 * px('gap'), top + (row + 0.5) * rowPx - px('gap') / 2];
    return [
      text(name, right, middle - (setup.length * lineHeight) / 2, 'name'),
      text(setup, right, middle + (name.length * lineHeight) / 2, 'setup'),
      ...ofFaults,
      ...(lostS > 0
        ? cellMarks(row, faults.length, wrapped(lost), 'onDark', { isLossy: true })
        : remark(row, faults.length, lost)),
    ];
  });
  const headingTexts = headings.map((lines, column) =>
    text(
      lines,
      left(column + 0.5) - px('gap') / 2,
      top - px('gap') - (lines.length * lineHeight) / 2,
      'heading',
    ),
  );

  const height = round(top + systems.length * rowPx, 4);
  const position = (field: string, domain: number[]) => ({
    field,
    type: 'quantitative',
    scale: { domain, nice: false },
    axis: null,
  });
  const at = { x: position('x', [0, width]), y: position('y', [height, 0]) };
  const boxes = (filter: string, mark: object) => ({
    transform: [{ filter }],
    mark: { type: 'rect', cornerRadius: px('gap'), ...mark },
    encoding: { ...at, x2: { field: 'x2' }, y2: { field: 'y2' } },
  });
  const texts = (style: string, fontSize: number, mark: object = {}) => ({
    transform: [{ filter: `datum.style === '${style}'` }],
    mark: { type: 'text', baseline: 'middle', fontSize, lineHeight, ...mark },
    encoding: { ...at, text: { field: 'text' } },
  });
  const noteParts = notes.flatMap((note) => wrapPx(note, px('note'), width));
  const grid = {
    title: { ...plotHeading(''), text: wrapPx(heading, px('heading'), width), fontSize: px('heading') },
    data: { values: [...headingTexts, ...values] },
    height,
    layer: [
      boxes('isValid(datum.shade)', { color: '$fail', opacity: { expr: 'datum.shade' } }),
      boxes('datum.isLossy', { color: '$ink' }),
      texts('heading', px('name')),
      texts('name', px('name'), { align: 'right', fontWeight: 600 }),
      texts('setup', px('note'), { align: 'right', color: '$muted' }),
      texts('number', px('number'), { fontWeight: 600 }),
      texts('onDark', px('number'), { fontWeight: 600, color: '$paper' }),
      texts('lossy', px('note'), { fontWeight: 600, color: '$paper' }),
      texts('remark', px('note'), { color: '$muted' }),
    ],
  };
  return {
    title: { ...noteBelow(fillLines(noteParts, px('note'), width, '  ·  ')), fontSize: px('note') },
    vconcat: [grid],
  } as Spec;
}
