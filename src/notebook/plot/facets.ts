/** The options `facet` and `independent` of a plot. */
import { powersOfTen } from '../../figures/parts/layout/axis.js';
import type { DataRow } from '../data/rows.js';
import type { Encoding } from './axes.js';
import { columnTitle } from './column-titles.js';
import type { DrawnRows } from './drawn-rows.js';
import { distinctValues, MIN_BAR_PX, numbersOn, vegaName } from './encoding.js';
import { AXES, type Axis, facetsOf, type PlotOptions } from './options.js';

type Options = PlotOptions<DataRow>;

interface Layer {
  transform?: { flatten?: string[] }[];
}

const COPY = '(copy)';

/** The gap in px below the title of each panel in a faceted plot. Our style puts the title of the y axis above a panel, into this gap. */
const FACET_LABEL_PADDING_PX = 18;

/** On a shared scale, reads would flatten writes, and throughput would flatten latency. */
const INDEPENDENT_FACETS = ['kind', 'metric'];

/** Their values say what they are. */
const UNTITLED_FACETS = ['kind', 'database', 'label'];

export function withFacets(panel: object, options: Options, rows: DrawnRows): object {
  const { facet, columns = 3, labels } = options;
  if (!facet) return panel;
  const facetBy = (field: string) => {
    const title = UNTITLED_FACETS.includes(field) ? null : (columnTitle(field) ?? field);
    return { field: vegaName(field), title, type: 'nominal', sort: distinctValues(field, rows.values) };
  };
  // labels raise the title of the y axis
  const titleRoom = FACET_LABEL_PADDING_PX * (labels ? 1.6 : 1);
  const header = { labelPadding: rows.y.title === null ? 4 : titleRoom };
  const { spec, transform } = hoistFlatten(panel);
  const independentAxes = AXES.filter((axis) => rows[axis].isIndependent);
  const content = { transform, ...resolveScales(spec, independentAxes) };
  if (typeof facet === 'string') return { facet: { ...facetBy(facet), header }, columns, ...content };
  const { row, column } = facet;
  const grid = { row: row && facetBy(row), column: column && { ...facetBy(column), header } };
  return { facet: grid, ...content };
}

/** Vega-Lite cannot compile the `flatten` of `points` inside a facet. So it comes first, and other layers draw one copy of each row. */
function hoistFlatten(panel: { layer?: Layer[] }): { spec: object; transform?: object[] } {
  const flattenedBy = ({ transform: steps = [] }: Layer) => steps.flatMap(({ flatten = [] }) => flatten);
  const fields = panel.layer?.flatMap(flattenedBy) ?? [];
  if (fields.length === 0) return { spec: panel };
  const layer = panel.layer?.map((original) => {
    const ofFirstCopy = [{ filter: `datum['${COPY}'] === 0` }, ...(original.transform ?? [])];
    return { ...original, transform: flattenedBy(original).length > 0 ? [] : ofFirstCopy };
  });
  const transform = [
    ...fields.map((field) => ({ calculate: `datum['${field}'] || [null]`, as: field })),
    { calculate: `sequence(length(datum['${fields[0]}']))`, as: COPY },
    { flatten: [...fields, COPY] },
  ];
  return { spec: { ...panel, layer }, transform };
}

/** Vega-Lite calls the independent scale of a facet `child_x`, so expressions that read it must follow. */
function resolveScales(panel: object, independentAxes: readonly Axis[]): object {
  if (independentAxes.length === 0) return { spec: panel };
  const reading = new RegExp(`\\b(range|bandwidth)\\('(${independentAxes.join('|')})'`, 'g');
  return {
    spec: JSON.parse(JSON.stringify(panel).replace(reading, "$1('child_$2'")),
    resolve: { scale: Object.fromEntries(independentAxes.map((axis) => [axis, 'independent'])) },
  };
}

/** Marks the axes on which each panel has its own scale. */
export function withIndependentAxes(rows: DrawnRows, options: Options, valueAxis?: Axis): DrawnRows {
  const independent = options.independent ?? defaultIndependent(rows, options, valueAxis);
  const result = { ...rows };
  for (const axis of AXES)
    if (independent === axis || independent === 'both') result[axis] = { ...rows[axis], isIndependent: true };
  return result;
}

function defaultIndependent(rows: DrawnRows, options: Options, valueAxis?: Axis): Axis | 'none' {
  if (!valueAxis || options.mark === 'ecdf' || options.mark === 'rect') return 'none';
  const { field, domain, ticks, scale, ratioUnit } = rows[valueAxis];
  const suitsAllPanels = domain || ticks || scale === 'log' || ratioUnit || field === 'ratio';
  const differsInSize = facetsOf(options).some((facet) => INDEPENDENT_FACETS.includes(facet));
  return differsInSize && !suitsAllPanels ? valueAxis : 'none';
}

/** Removes from independent axes the ends that were computed from the rows of all panels. */
export function withoutSharedDomains(encoding: Encoding, rows: DrawnRows): Encoding {
  const result = { ...encoding };
  for (const axis of AXES.filter((name) => rows[name].isIndependent)) {
    const channel = rows[axis];
    const { domain, domainMin: _min, domainMax: _max, ...scale } = Object(encoding[axis]?.['scale']);
    const encoded: Record<string, unknown> = { ...encoding[axis], scale };
    if (encoded['type'] === 'nominal' && domain) encoded['sort'] = domain;
    if (channel.scale === 'log') {
      const positive = numbersOn(channel, rows.values).filter((value) => value > 0);
      encoded['scale'] = { ...scale, nice: true, padding: MIN_BAR_PX };
      encoded['axis'] = { ...Object(encoded['axis']), values: channel.ticks ?? powersOfTen(positive) };
    }
    result[axis] = encoded;
  }
  return result;
}
