import { groupBy } from '../../common/group.js';
import type { Estimate } from '../../results/core/interval.js';
import { styleEncoding } from './axis.js';
import type { Layer } from './figure.js';

interface Mark {
  name: string;
  /** The name of a Vega symbol, or an SVG path. */
  shape: string;
  fill: string;
  size?: number;
}

/** A thin horizontal bar for legends, as an SVG path. It is 2.8 units wide, whereas other symbols are 2. */
const WHISKER = 'M-1.4,-0.12L1.4,-0.12L1.4,0.12L-1.4,0.12Z';

export const INTERVAL_MARK: Mark = { name: '95 % interval', shape: WHISKER, fill: '$ink' };

/** Returns an invisible layer that only adds a legend. Vega makes no legend for marks with a fixed shape and colour. */
export function legendLayer(marks: readonly Mark[]): Layer {
  const legend = { title: null, symbolOpacity: 1, symbolStrokeWidth: 0 };
  return {
    data: { values: [{ name: marks[0]?.name }] },
    mark: { type: 'point', opacity: 0 },
    encoding: {
      shape: styleEncoding('name', marks, 'shape', legend),
      fill: styleEncoding('name', marks, 'fill', legend),
    },
  };
}

/** Removes layers without rows, because Vega cannot compute an axis for them. */
export function layersWithRows(layers: readonly Layer[]): Layer[] {
  return layers.filter(({ data }) => {
    const values = data && 'values' in data ? data.values : undefined;
    return !Array.isArray(values) || values.length > 0;
  });
}

type Interval = Pick<Estimate, 'low' | 'high'>;

/** Keeps the rows that have an interval. A logarithmic axis cannot show 0, so with `isLog` the interval must begin above 0. */
export function withInterval<R extends Interval>(rows: readonly R[], isLog = false): R[] {
  return rows.filter(({ low }) => low !== null && (!isLog || low > 0));
}

type RowText = Record<'label' | 'text', string>;

/** Draws texts with an outline in the background colour, so that no line runs through them. */
export function outlinedTexts(texts: readonly RowText[], encoding: object, mark: object): Layer[] {
  return [{ stroke: '$paper', strokeWidth: 4 }, {}].map(
    (outline) =>
      ({
        data: { values: [...texts] },
        mark: { type: 'text', align: 'left', fontSize: 8, ...mark, ...outline },
        encoding: { ...encoding, text: { field: 'text' } },
      }) as Layer,
  );
}

export function textsAtRight(
  texts: readonly RowText[],
  y: object,
  mark: object = { fontSize: 8, color: '$muted' },
): Layer {
  return {
    data: { values: [...texts] },
    mark: { type: 'text', align: 'left', dx: 4, ...mark },
    encoding: { x: { value: 'width' }, y, text: { field: 'text' } },
  } as Layer;
}

export function pointLayer(rows: readonly object[], x: object, y: object, mark: Mark): Layer {
  const { shape, fill: color, size } = mark;
  return {
    data: { values: [...rows] },
    mark: { type: 'point', filled: true, opacity: 1, shape, color, size },
    encoding: { x, y },
  } as Layer;
}

/** Draws 95 % intervals as thin lines, which are cut off at the end of the axis. */
export function intervalLayer(rows: readonly Interval[], x: object, y: object, isLog: boolean): Layer {
  return {
    data: { values: withInterval(rows, isLog) },
    mark: { type: 'rule', color: INTERVAL_MARK.fill, strokeWidth: 1.1, clip: true },
    encoding: { x: { ...x, field: 'low' }, x2: { field: 'high' }, y },
  } as Layer;
}

/** A value that `dumbbells` draws as a mark. Dots with the same `label` share a row. */
interface Dot extends Interval {
  label: string;
  /** The `name` of a `Mark`. */
  mark: string;
  value: number;
}

/** Draws a mark for each dot, and a line that joins the dots with the same label. Later marks cover earlier marks. */
export function dumbbells(dots: readonly Dot[], marks: readonly Mark[], x: object, y: object, isLog = false) {
  const ranges = [...groupBy(dots, ({ label }) => label)].map(([label, row]) => {
    const values = row.map(({ value }) => value);
    return { label, from: Math.min(...values), to: Math.max(...values) };
  });
  const hasIntervals = withInterval(dots, isLog).length > 0;
  return [
    legendLayer([...marks, ...(hasIntervals ? [INTERVAL_MARK] : [])]),
    {
      data: { values: ranges },
      mark: { type: 'rule', color: '$line', strokeWidth: 3 },
      encoding: { y, x: { ...x, field: 'from' }, x2: { field: 'to' } },
    } as Layer,
    ...marks.map((one) => {
      const ownDots = dots.filter(({ mark }) => mark === one.name);
      return pointLayer(ownDots, { ...x, field: 'value' }, y, one);
    }),
    // the intervals are drawn last, because the marks would hide short ones
    intervalLayer(dots, x, y, isLog),
  ];
}
