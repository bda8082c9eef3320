import type { Cell } from '../../answers/matrix/columns.js';
import { cellsOf, isCell, type Matrix, type MatrixRow } from '../../answers/matrix/matrix.js';
import { matrixHeading, matrixNotes } from '../../answers/matrix/words.js';
import { commaList, round } from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import { watchedS } from '../../results/derived/trials.js';
import { noteBelow, plotHeading } from './axis.js';
import type { Spec } from './figure.js';
import { axisEndS } from './matrix-axis.js';
import { type Block, type Layout, labelLines, layOut } from './matrix-layout.js';
import { fillLines, textPx, wrapPx } from './wrap.js';

/** The space between two rows of one family, and between two families. */
const ROW_GAP_PX = 3;
const FAMILY_GAP_PX = 7;
/** The space around the text of lost writes, inside its box. */
const BOX_PADDING_PX = 2;
/** The room that a label of the time axis needs. */
const MIN_PX_PER_TICK = 26;
/** In a narrower cell, only the last label has its unit. */
const MIN_PX_FOR_UNITS = 110;

const lineHeight = (fontPx: number) => Math.ceil(1.1 * fontPx);

/** Draws systems by faults. A cell has a curve, above it the length of the disruption and its range, and below it remarks and lost writes. */
export function matrixSpec(matrix: Matrix, widthPx: number): Spec {
  // a client that all rows have is named once
  const [client, ...otherClients] = new Set(matrix.rows.map((row) => row.client));
  const rows = otherClients.length > 0 ? matrix.rows : matrix.rows.map((row) => ({ ...row, client: '' }));
  const layout = layOut({ ...matrix, rows }, widthPx);
  const { blocks, sizes } = layout;
  const drawn = { rows: blocks.flatMap((block) => block.rows) };
  const leftOut = matrix.columns.length - blocks.flatMap(({ columns }) => columns).length;
  const notDrawn = commaList(leftOut > 0 && counted(leftOut, 'milder fault'), ...matrix.absent);
  const endS = round(axisEndS(cellsOf(drawn)), 4);
  const notes = [
    ...matrixNotes(drawn),
    cellsOf(drawn).some((one) => longestWatchS(one) < endS) && 'Grey: until the runs ended',
    otherClients.length === 0 && client && `Client: ${client}`,
    notDrawn && `Not drawn: ${notDrawn}`,
  ].flatMap((note) => (note ? wrapPx(note, sizes.small, layout.widthPx) : []));
  const heading = { ...plotHeading(matrixHeading(drawn)), fontSize: sizes.mean + 0.5, anchor: 'start' };
  return {
    title: { ...noteBelow(fillLines(notes, sizes.small, layout.widthPx, '  ·  ')), fontSize: sizes.small },
    spacing: 12,
    vconcat: blocks.map((block, i) => ({
      ...(i === 0 && { title: heading }),
      ...blockSpec(block, layout, endS),
    })),
  } as Spec;
}

/** For how long the runs of a cell went on after the fault. */
function longestWatchS({ trials }: Cell): number {
  return Math.max(...trials.map(watchedS));
}

/** Returns the data of a row's marks, and where its label and each cell end. `y` and `y2` are px from the top of the block, so that rows can differ in height. */
function rowMarks(row: MatrixRow, top: number, faults: readonly string[], layout: Layout, endS: number) {
  const { sizes, cellPx } = layout;
  const textY = top + sizes.mean - 1;
  const floorY = textY + 3 + sizes.area;
  const lostLines = ({ words }: Cell) =>
    words.lost
      ? fillLines(words.lost.split(/ (?=in )/), sizes.small, cellPx + sizes.gap / 2 - 2 * BOX_PADDING_PX)
      : [];
  const remarkLines = ({ words }: Cell) =>
    words.remarks.flatMap((remark) => wrapPx(remark, sizes.small, cellPx + sizes.gap / 2));
  const remarksEndY = (one: Cell) => floorY + remarkLines(one).length * lineHeight(sizes.small);
  const boxEndY = (one: Cell) =>
    remarksEndY(one) +
    (one.words.lost ? 1 + lostLines(one).length * lineHeight(sizes.small) + BOX_PADDING_PX : 0);
  const ofCells = row.cells.flatMap((one, i): object[] => {
    const place = { system: row.system, fault: faults[i] };
    if (!isCell(one)) return [{ ...place, missing: one.missing, y: textY }];
    const { mean, range } = one.words;
    const [remarks, lost] = [remarkLines(one), lostLines(one)];
    const boxPx = Math.max(0, ...lost.map((line) => textPx(line, sizes.small))) + 3 * BOX_PADDING_PX;
    return [
      { ...place, mean, range, meanPx: round(textPx(`${mean} `, sizes.mean), 3), y: textY },
      {
        ...place,
        watchedS: round(Math.min(endS, longestWatchS(one)), 4),
        y: floorY - sizes.area,
        y2: floorY,
      },
      ...one.curve.map(({ s, share }) => ({ ...place, s: round(s, 4), share: round(share, 3), y2: floorY })),
      ...(remarks.length > 0 ? [{ ...place, remarks, y: floorY + sizes.small }] : []),
      ...(lost.length > 0
        ? [{ ...place, lost, boxPx: round(boxPx, 3), y: remarksEndY(one) + 1, y2: boxEndY(one) }]
        : []),
    ];
  });
  // the label of a special fault stands next to its only cell
  const fault = faults[row.specialFault ? row.cells.findIndex(isCell) : 0];
  const { name, small } = labelLines(row, sizes);
  const smallY = textY + name.length * lineHeight(sizes.name);
  const labelEndY = smallY + (small.length - 1) * lineHeight(sizes.small) + 2;
  const labels = [
    ...(name.length > 0 ? [{ fault, name, y: textY }] : []),
    ...(small.length > 0 ? [{ fault, small, y: smallY }] : []),
  ];
  const cellEnds = row.cells.map((one) => (isCell(one) ? boxEndY(one) : floorY));
  return { values: [...labels, ...ofCells], labelEndY, cellEnds };
}

function blockSpec({ rows, columns }: Block, layout: Layout, endS: number): object {
  const { sizes, cellPx, labelPx } = layout;
  const faults = columns.map(({ heading }) => wrapPx(heading, sizes.name, cellPx).join('\n'));
  const values: object[] = [];
  let height = 0;
  let cellEnds: number[] = [];
  for (const [i, row] of rows.entries()) {
    const isNewFamily = row.family !== rows[i - 1]?.family;
    // a special fault moves up to the cell above it, unless the label of its system is in the way
    const at = row.specialFault ? row.cells.findIndex(isCell) : 0;
    const above = at > 0 && !isNewFamily ? Math.max(...cellEnds.slice(at - 1, at + 1)) : height;
    const top = above + (isNewFamily && i > 0 ? FAMILY_GAP_PX : ROW_GAP_PX);
    if (isNewFamily) {
      const y = i === 0 ? 0 : height + FAMILY_GAP_PX / 2 + 0.5;
      values.push(
        ...faults.map((fault, at) => ({ fault, y, ruleFrom: at === 0 ? -Math.round(labelPx) : -sizes.gap })),
      );
    }
    const marks = rowMarks(row, top, faults, layout, endS);
    values.push(...marks.values);
    cellEnds = marks.cellEnds;
    height = Math.max(height, marks.labelEndY, ...cellEnds);
  }
  const x = (field: string) => ({
    field,
    type: 'quantitative',
    title: null,
    scale: { domain: [0, endS], nice: false },
    axis: {
      grid: false,
      tickCount: Math.max(3, Math.floor(cellPx / MIN_PX_PER_TICK)),
      labelFontSize: sizes.small,
      labelColor: '$muted',
      labelFlush: true,
      labelOverlap: true,
      labelSeparation: 3,
      labelExpr: `format(datum.value, ',~g') + ${cellPx < MIN_PX_FOR_UNITS ? "(datum.index == 1 ? ' s' : '')" : "' s'"}`,
    },
  });
  const y = { field: 'y', type: 'quantitative', scale: { domain: [height, 0], nice: false }, axis: null };
  const y2 = { field: 'y2' };
  const layer = (field: string, mark: object, encoding: object) => ({
    transform: [{ filter: `isValid(datum.${field}) && datum.${field} !== ''` }],
    mark,
    encoding: { y, ...encoding },
  });
  const text = (field: string, fontSize: number, mark: object) =>
    layer(
      field,
      {
        type: 'text',
        align: 'left',
        baseline: 'alphabetic',
        x: 0,
        fontSize,
        lineHeight: lineHeight(fontSize),
        ...mark,
      },
      { text: { field } },
    );
  const label = { align: 'right', x: -sizes.gap };
  return {
    data: { values },
    spacing: sizes.gap,
    bounds: 'flush',
    facet: {
      column: {
        field: 'fault',
        type: 'nominal',
        sort: faults,
        header: {
          title: null,
          labelExpr: "split(datum.value, '\\n')",
          labelFontSize: sizes.name,
          labelLineHeight: lineHeight(sizes.name),
          labelPadding: 4,
          labelAnchor: 'start',
          labelAlign: 'left',
        },
      },
    },
    spec: {
      height,
      layer: [
        layer(
          'ruleFrom',
          { type: 'rule', color: '$line', strokeWidth: 0.5, x: { expr: 'datum.ruleFrom' }, x2: 'width' },
          {},
        ),
        layer('watchedS', { type: 'rect', color: '$grid' }, { x: x('watchedS'), x2: { datum: 0 }, y2 }),
        {
          transform: [
            { filter: 'isValid(datum.s)' },
            { calculate: `datum.y2 - ${sizes.area} * datum.share`, as: 'y' },
          ],
          mark: {
            type: 'area',
            orient: 'vertical',
            interpolate: 'step-after',
            color: '$fail',
            fillOpacity: 0.35,
            opacity: 1,
            line: { color: '$fail', strokeWidth: 1 },
            clip: true,
          },
          encoding: { x: x('s'), y, y2, detail: { field: 'y2' } },
        },
        layer('lost', { type: 'rect', color: '$ink', x: 0, x2: { expr: 'datum.boxPx' } }, { y2 }),
        text('name', sizes.name, { ...label, fontWeight: 600 }),
        text('small', sizes.small, { ...label, color: '$muted' }),
        text('mean', sizes.mean, { fontWeight: 600 }),
        text('range', sizes.small, { color: '$muted', dx: { expr: 'datum.meanPx' } }),
        text('remarks', sizes.small, {}),
        text('missing', sizes.small, { color: '$muted' }),
        text('lost', sizes.small, { fontWeight: 600, color: '$paper', dx: BOX_PADDING_PX, dy: sizes.small }),
      ],
    },
  };
}
