import type { Layer } from '../figure.js';

/** Removes layers without rows, because Vega cannot compute an axis for them. */
export function layersWithRows(layers: readonly Layer[]): Layer[] {
  return layers.filter(({ data }) => {
    const values = data && 'values' in data ? data.values : undefined;
    return !Array.isArray(values) || values.length > 0;
  });
}
