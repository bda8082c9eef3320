import type { Spec } from '../../figures/render/spec.js';
import { loadVega } from '../../figures/render/view.js';
import { enlarge } from './enlarge.js';
import { addTooltips, type Tooltips } from './tooltips.js';
import type { VegaSpec } from './vega-spec.js';
import { clipOnlyWhenZoomed, withZoom } from './zoom.js';

/**
 * JupyterLab prefers this type to a picture, also in a notebook that is not trusted. JupyterLab 4.6 has Vega 5.33, which draws as Vega 6
 * does, but only Vega-Lite 5.6, which does not. So specs are compiled here.
 */
export const VEGA_TYPE = 'application/vnd.vega.v5+json';

/** What to add to a spec. A user's `own` spec stays as it is. */
export type Interaction = { tooltips: Tooltips; zooms: boolean } | 'own';

/** A longer spec would bloat the notebook file. Users who wrote the interaction themselves get more room. */
const MAX_SPEC_LENGTH = 200_000;
const MAX_OWN_SPEC_LENGTH = 1_500_000;

/** Returns the Vega spec that JupyterLab draws in place of the picture, or undefined if it is too long. */
export async function interactiveSpec(
  spec: Spec,
  interaction: Interaction,
  factor: number,
): Promise<object | undefined> {
  const isOwn = interaction === 'own';
  const fits = (one: object) => JSON.stringify(one).length <= (isOwn ? MAX_OWN_SPEC_LENGTH : MAX_SPEC_LENGTH);
  if (!fits(spec)) return undefined;
  const vega = await loadVega();
  // the browser may lack the font. Descriptions for screen readers would repeat each tooltip
  const font = `${spec.config?.font}, Helvetica, Arial, sans-serif`;
  const config = { aria: isOwn, ...spec.config, font };
  const source = { ...(!isOwn && interaction.zooms ? withZoom(spec) : spec), config };
  let compiled = vega.compile(source, { logger: vega.logger(vega.None) }).spec as VegaSpec;
  packRows(compiled);
  if (!isOwn) {
    clipOnlyWhenZoomed(compiled, spec);
    addTooltips(compiled, interaction.tooltips);
    compiled = enlarge(compiled, factor);
  }
  return fits(compiled) ? { ...compiled, $schema: 'https://vega.github.io/schema/vega/v5.json' } : undefined;
}

/** Turns rows into one text, because Jupyter would save each value in a line of its own. */
function packRows({ data = [] }: VegaSpec): void {
  for (const source of data.filter(({ values }) => Array.isArray(values))) {
    source.values = JSON.stringify(source.values);
    source.format = { ...source.format, type: 'json' };
  }
}
