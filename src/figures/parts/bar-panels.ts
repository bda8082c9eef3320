import { commaList, round } from '../../answers/words.js';
import type { Choices } from './choices.js';
import type { Layer, Plot } from './figure.js';
import { FONT_PX, LINE_PX, panelTitle } from './five-plots.js';
import { intervalLayers, layersWithRows } from './layers.js';
import { horizontalAxis, MIN_LOG_RATIO, placeOn } from './ticks.js';
import { labelLinesWithin, textPx } from './wrap.js';

interface Mean {
  value: number;
  low: number | null;
  high: number | null;
}

/** A bar with a text on it, or only a text. */
export type Cell = { text: string } & (Mean | { value?: undefined });

export interface Panel {
  title: string;
  axisTitle: string;
  colour: string;
  /** Panels with the same name here have the same axis. */
  scale: string;
  /** One for each row. */
  cells: readonly Cell[];
}

interface Layout {
  /** The lines of each row's label. */
  labels: readonly string[][];
  /** The rows that begin a further group, which has a baseline of its own. A line stands above each. */
  groupStarts: readonly number[];
  labelPx: number | undefined;
  /** About how wide a panel will be. */
  panelPx: number;
  /** Undefined if the values decide. */
  scale: Choices['scale'];
}

/** If the largest value is more than this many times the smallest, the axis is logarithmic, and dots take the place of bars. */
const MAX_LINEAR_RATIO = 20;
/** To show intervals, an axis extends to at most this many times the largest value. Longer intervals end in an arrow. */
const MAX_AXIS_STRETCH = 1.6;
/** The last label of an axis may reach beyond its end, which makes the panel narrower. */
const OVERHANG_PX = 10;
const BAR_PX = 14;
const TEXT_GAP_PX = 3;

/** Moves a text of several lines up, because Vega centres only its first line. */
const centring = (text: string) => ({ expr: `${-LINE_PX / 2} * (length(split(${text}, '\\n')) - 1)` });

const hasBar = (cell: Cell): cell is Cell & Mean => cell.value !== undefined;

/** Draws a line of panels with the same rows. The first has the labels. `all` are the panels of the whole plot. */
export function barPanels(panels: readonly Panel[], layout: Layout, all: readonly Panel[]): Plot[] {
  const { labels, labelPx, panelPx } = layout;
  const linesOf = (cell: Cell) =>
    cell.value === undefined ? labelLinesWithin(cell.text, FONT_PX, panelPx) : [cell.text];
  const lineCounts = labels.map((label, i) =>
    Math.max(label.length, ...panels.map(({ cells }) => linesOf(cells[i]!).length)),
  );
  const step = Math.max(BAR_PX + 5, LINE_PX * Math.max(...lineCounts) + 4);
  // rows below different baselines may have the same label, and would cover each other
  const names = labels
    .map((lines) => lines.join('\n'))
    .map((name, i, others) => name + ' '.repeat(others.slice(0, i).filter((one) => one === name).length));
  const axis = {
    labelExpr: "split(datum.label, '\\n')",
    labelOffset: centring('datum.label'),
    labelLineHeight: LINE_PX,
    ...(labelPx && { minExtent: labelPx + 4 }),
  };
  const separators = {
    data: { values: layout.groupStarts.map((row) => ({ px: row * step })) },
    mark: { type: 'rule', color: '$muted', strokeWidth: 0.5 },
    encoding: { x: { value: 0 }, x2: { value: 'width' }, y: { value: { expr: 'datum.px' } } },
  } as Layer;
  return panels.map((panel, i) => {
    const y = {
      field: 'label',
      type: 'nominal',
      title: null,
      scale: { domain: names },
      axis: i === 0 ? axis : null,
    };
    const cells = panel.cells.map((cell, row) => ({
      ...cell,
      label: names[row]!,
      text: linesOf(cell).join('\n'),
    }));
    const onAxis = all.flatMap((one) => (one.scale === panel.scale ? one.cells.filter(hasBar) : []));
    return {
      ...(panel.title && { title: panelTitle(panel.title, panelPx) }),
      height: { step },
      layer: layersWithRows([...layersOf({ ...panel, cells }, onAxis, y, layout), separators]),
    } as Plot;
  });
}

function layersOf(
  { cells, axisTitle, colour }: Panel,
  onAxis: readonly Mean[],
  y: object,
  { panelPx, scale }: Layout,
): Layer[] {
  // a logarithmic axis has no 0, so such a cell only has its text
  const hasPlace = ({ value }: Mean) => scale !== 'log' || value > 0;
  const bars = cells.filter(hasBar).filter(hasPlace);
  const text = { type: 'text', align: 'left', dx: TEXT_GAP_PX };
  const remarks = [{ stroke: '$paper', strokeWidth: 3 }, {}].map((halo) => ({
    data: { values: cells.filter((cell) => !hasBar(cell) || !hasPlace(cell)) },
    mark: { ...text, ...halo, lineBreak: '\n', lineHeight: LINE_PX, dy: centring('datum.text') },
    encoding: { x: { value: 0 }, y, text: { field: 'text' } },
  })) as Layer[];
  if (bars.length === 0) return remarks;
  const { domain, isLog } = scaleOf(onAxis.filter(hasPlace), scale);
  const pxOf = (value: number) => panelPx * placeOn({ domain, isLog }, value);
  const { axis, unit } = horizontalAxis({ domain, isLog }, panelPx - OVERHANG_PX);
  const remark = commaList(unit, isLog && (unit ? 'log' : 'logarithmic'));
  const x = {
    type: 'quantitative',
    title: remark ? [axisTitle, remark] : axisTitle,
    scale: { type: isLog ? 'log' : 'linear', domainMin: domain[0], domainMax: domain[1], nice: false },
    axis,
  } as const;
  // a text stands before the interval if it has room there, or else after it, or above it
  const texts = bars.map(({ value, low, high, ...cell }) => {
    const [from, to] = [Math.max(domain[0], low ?? value), Math.min(domain[1], high ?? value)];
    const neededPx = textPx(cell.text, FONT_PX) + 2 * TEXT_GAP_PX + (isLog ? 4 : 0);
    const isAfter = pxOf(from) < neededPx && panelPx - pxOf(to) >= neededPx - TEXT_GAP_PX;
    const isAbove = pxOf(from) < neededPx && !isAfter;
    const dx = TEXT_GAP_PX + (isLog && isAfter ? 4 : 0);
    return { ...cell, at: isAfter ? to : domain[0], dx, dy: isAbove ? -6 : 0 };
  });
  return [
    {
      data: { values: bars },
      mark: isLog
        ? { type: 'point', filled: true, opacity: 1, size: 50, color: colour }
        : { type: 'bar', height: BAR_PX, color: colour },
      encoding: { x: { ...x, field: 'value' }, y },
    },
    ...intervalLayers(bars, 'x', x, y),
    {
      data: { values: texts },
      mark: { ...text, dx: { expr: 'datum.dx' }, dy: { expr: 'datum.dy' } },
      encoding: { x: { ...x, field: 'at' }, y, text: { field: 'text' } },
    },
    ...remarks,
  ] as Layer[];
}

function scaleOf(bars: readonly Mean[], scale: Layout['scale']) {
  const values = bars.map(({ value }) => value);
  const [min, max] = [Math.min(...values), Math.max(...values)];
  const isLog = scale ? scale === 'log' : min > 0 && max > MAX_LINEAR_RATIO * min;
  const highest = Math.min(MAX_AXIS_STRETCH * max, Math.max(max, ...bars.map(({ high }) => high ?? 0)));
  const end = round(highest * (isLog ? 1.5 : 1.03)) || 1;
  return { domain: [isLog ? round(Math.min(min / 2, end / MIN_LOG_RATIO)) : 0, end] as const, isLog };
}
