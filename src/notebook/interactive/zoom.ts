import { mapPlots, type Spec } from '../../figures/render/spec.js';
import { type Group, groupsIn } from './vega-spec.js';

interface Plot {
  layer?: Plot[];
  mark?: { type: string; orient?: string };
  encoding?: { x?: { field?: string; type?: string; title?: unknown; scale?: { type?: string } } };
  transform?: object[];
  params?: object[];
}

const ZOOM = { name: 'zoom', select: { type: 'interval', encodings: ['x'] }, bind: 'scales' };

/** Matches `second`, `time ms` and `Since the fault (s)`, but neither `reads per s` nor `Reads/s`. */
const TIME_NAME = /(?<!per |\/)\b(t|s|secs?|seconds?|minutes?|hours?|time|timestamp|elapsed)\b/i;

export const namesTime = (field: string, title: unknown): boolean =>
  TIME_NAME.test(`${field} ${title}`.replaceAll('_', ' '));

/** Lets the mouse zoom and move an x axis of time. Other plots leave the wheel to the page. */
export function withZoom(spec: Spec): Spec {
  return mapPlots(spec, function bind(plot: Plot): Plot {
    // layers share the scale of the main one, which draws the rows as they are
    const main = plot.layer?.find(({ transform }) => !transform);
    if (main) return { ...plot, layer: plot.layer?.map((layer) => (layer === main ? bind(layer) : layer)) };
    return isOverTime(plot) ? { ...plot, params: [ZOOM] } : plot;
  }) as Spec;
}

function isOverTime({ mark, encoding }: Plot): boolean {
  const { field, type, title, scale } = encoding?.x ?? {};
  // a box plot takes no parameters, and a logarithmic axis has fixed ticks
  if (!field || mark?.type === 'boxplot' || scale?.type === 'log') return false;
  if (type !== 'quantitative') return type === 'temporal';
  return mark?.orient !== 'horizontal' && namesTime(field, title);
}

/** Vega-Lite always clips the marks of a plot that can zoom, which would cut the points and labels at its edges. */
export function clipOnlyWhenZoomed(spec: Group, source: Spec): void {
  const groups = groupsIn(spec);
  const zoomed = groups.flatMap(({ scales = [] }) => scales).find(({ domainRaw }) => domainRaw)?.domainRaw;
  if (!zoomed) return;
  const hasOwnClips = JSON.stringify(source).includes('"clip":true');
  for (const mark of groups.flatMap(({ marks = [] }) => marks))
    if (mark.type !== 'group' && !(hasOwnClips && mark.clip))
      mark.clip = { signal: `isValid(${zoomed.signal})` };
}
