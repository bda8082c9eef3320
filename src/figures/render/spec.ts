import type { TopLevelSpec } from 'vega-lite';

/** A Vega-Lite spec with its data. Width, fonts and colours come from the theme. */
export type Spec = TopLevelSpec;

/** Changes each plot of a spec that may consist of several. A plot has a mark or layers. */
export function mapPlots(spec: object, change: (plot: object) => object): object {
  for (const [key, children] of Object.entries(spec))
    if (['hconcat', 'vconcat', 'concat'].includes(key))
      return { ...spec, [key]: children.map((child: object) => mapPlots(child, change)) };
  if ('spec' in spec) return { ...spec, spec: mapPlots(spec.spec as object, change) };
  return change(spec);
}

/** Removes the widths that the plots of a spec state, so that it can be fitted to another. */
export function withoutWidths(spec: Spec): Spec {
  return mapPlots(spec, function withoutWidth(plot): object {
    const { width, layer, ...rest } = plot as { width?: unknown; layer?: object[] };
    return layer ? { ...rest, layer: layer.map(withoutWidth) } : rest;
  }) as Spec;
}
