// Joins the specs of panels.

/** @param ownScales the scales that panels do not share */
export function gridOf(
  panels: readonly object[],
  columns: number,
  ownScales: readonly string[],
  rowOptions: object = {},
): object {
  const resolve = { scale: Object.fromEntries(ownScales.map((name) => [name, 'independent'])) };
  const vconcat = Array.from({ length: Math.ceil(panels.length / columns) }, (_, row) => ({
    hconcat: panels.slice(row * columns, (row + 1) * columns),
    resolve,
    ...rowOptions,
  }));
  return { vconcat, resolve };
}

/** Vega-Lite puts the name of a plot before those of its own scales, so expressions that read them must follow. */
export function named(spec: object, name: string, scales: readonly string[]): object {
  const reading = new RegExp(`\\b(range|bandwidth|scale)\\('(child_[xy]|${scales.join('|')})'`, 'g');
  return { ...JSON.parse(JSON.stringify(spec).replace(reading, `$1('${name}_$2'`)), name };
}
