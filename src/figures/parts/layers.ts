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

export function withInterval<R extends Interval>(rows: readonly R[]): R[] {
  return rows.filter(({ low }) => low !== null);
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

/** An encoding of a position whose axis has fixed ends. */
interface BoundedAxis {
  scale: { domainMin: number; domainMax: number };
}

const ARROWS = { x: ['triangle-left', 'triangle-right'], y: ['triangle-down', 'triangle-up'] } as const;

/**
 * Draws 95 % intervals as thin lines along the axis `channel`. An interval that leaves the frame ends in an arrow.
 * @param across the encoding of the other position
 */
export function intervalLayers(
  rows: readonly Interval[],
  channel: 'x' | 'y',
  axis: BoundedAxis,
  across: object,
  color = INTERVAL_MARK.fill,
): Layer[] {
  const { domainMin: min, domainMax: max } = axis.scale;
  const lines = withInterval(rows).map((row) => ({
    ...row,
    from: Math.max(min, row.low!),
    to: Math.min(max, row.high!),
  }));
  const at = (field: string) => ({ [channel]: { ...axis, field }, [channel === 'x' ? 'y' : 'x']: across });
  const arrows = (field: string, shape: string, values: object[]) => ({
    data: { values },
    mark: { type: 'point', filled: true, opacity: 1, shape, color, size: 24 },
    encoding: at(field),
  });
  return [
    {
      data: { values: lines },
      mark: { type: 'rule', color, strokeWidth: 1 },
      encoding: { ...at('from'), [`${channel}2`]: { field: 'to' } },
    },
    arrows(
      'from',
      ARROWS[channel][0],
      lines.filter(({ low }) => low! < min),
    ),
    arrows(
      'to',
      ARROWS[channel][1],
      lines.filter(({ high }) => high! > max),
    ),
  ] as Layer[];
}

/** A value that `dumbbells` draws as a mark. Dots with the same `label` share a row. */
interface Dot extends Interval {
  label: string;
  /** The `name` of a `Mark`. */
  mark: string;
  value: number;
}

/** Draws a mark for each dot, and a line that joins the dots with the same label. Later marks cover earlier marks. */
export function dumbbells(dots: readonly Dot[], marks: readonly Mark[], x: BoundedAxis, y: object) {
  const ranges = [...groupBy(dots, ({ label }) => label)].map(([label, row]) => {
    const values = row.map(({ value }) => value);
    return { label, from: Math.min(...values), to: Math.max(...values) };
  });
  const hasIntervals = withInterval(dots).length > 0;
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
    ...intervalLayers(dots, 'x', x, y),
  ];
}
