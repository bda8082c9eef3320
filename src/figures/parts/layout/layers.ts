import type { Layer } from '../figure.js';
import { styleEncoding } from './axis.js';

interface Mark {
  name: string;
  /** The name of a Vega symbol, or an SVG path. */
  shape: string;
  fill: string;
  size?: number;
}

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

export function pointLayer(rows: readonly object[], x: object, y: object, mark: Mark): Layer {
  const { shape, fill: color, size } = mark;
  return {
    data: { values: [...rows] },
    mark: { type: 'point', filled: true, opacity: 1, shape, color, size },
    encoding: { x, y },
  } as Layer;
}
