/** What a plot draws behind and over its marks: a shaded range, intervals, single values, reference lines and labels. */

import { UserError } from '../../common/errors.js';
import type { DataRow } from '../data/rows.js';
import type { Encoding } from './axes.js';
import type { DrawnRows } from './drawn-rows.js';
import { logEnds, numbersOn, spreadFields, vegaName } from './encoding.js';
import { labelled } from './labels.js';
import { AXES, type Axis, type PlotOptions, referenceAt } from './options.js';
import { singleColour } from './palette.js';
import { hasSystemBars } from './roles.js';
import { shadeLayers } from './shade.js';
import { MIDDLE } from './side-by-side.js';

type Options = PlotOptions<DataRow>;

const BESIDE_ERROR_BAR_PX = 4;

interface Layer {
  transform?: object[];
  mark: object;
  encoding: Encoding;
}

export function withLayers(main: Layer, options: Options, rows: DrawnRows, valueAxis?: Axis) {
  const centre = centreOf(main.encoding, rows, valueAxis);
  const isFilled = options.mark === 'bar' || options.mark === 'boxplot';
  const color = isFilled
    ? { value: '$ink' }
    : (main.encoding['color'] ?? { value: singleColour(options) ?? '$strong' });
  const ofDash = options.dash !== undefined && { detail: { field: vegaName(options.dash), type: 'nominal' } };
  const coloured = { ...centre, color, ...ofDash };
  const hasInterval = (axis: Axis) =>
    rows.values.some((row) => row[spreadFields(rows[axis].field).low] != null);
  const intervals = AXES.filter(hasInterval).map((axis) =>
    intervalLayer(axis, main, coloured, options, rows),
  );
  const dots = options.points ? [singlesLayer(options, coloured, rows, valueAxis)] : [];
  const labels = options.labels ? labelled(options, rows, centre, valueAxis) : undefined;
  const layers: Layer[] = [
    ...shadeLayers(options, centre['x'] ?? {}),
    // dots hide nothing, but a bar would hide them
    ...(options.mark === 'bar' ? [main, ...dots] : [...dots, main]),
    // a light outline keeps an error bar visible on a dark bar
    ...(hasSystemBars(options) ? intervals.map(outlineOf) : []),
    ...intervals,
    ...AXES.flatMap((axis) => referenceLayers(axis, centre, rows)),
    ...(labels ? [labels.layer] : []),
  ];
  const isClipped = AXES.some((axis) => rows[axis].domain);
  const layer = isClipped ? layers.map((one) => ({ ...one, mark: { clip: true, ...one.mark } })) : layers;
  return {
    spec: layer.length > 1 ? { layer } : layer[0],
    values: labels?.values ?? rows.values,
    notes: labels?.notes ?? [],
  };
}

/** Encodes the place of each mark's value, in the middle of its bar. Scales and axes come from the main layer. */
function centreOf(main: Encoding, rows: DrawnRows, valueAxis?: Axis): Encoding {
  const isMoved = rows.values.some((row) => MIDDLE in row);
  const position = (axis: Axis) => {
    const { type, title, sort } = main[axis] ?? {};
    return { field: isMoved && axis !== valueAxis ? MIDDLE : vegaName(rows[axis].field), type, title, sort };
  };
  return { x: position('x'), y: position('y'), xOffset: main['xOffset'], yOffset: main['yOffset'] };
}

function intervalLayer(axis: Axis, main: Layer, centre: Encoding, options: Options, rows: DrawnRows): Layer {
  const { mark, order, interval } = options;
  const hasTwoMeans = AXES.every((name) => rows[name].aggregate || rows[name].interval);
  const runsAlongAxis = (mark === 'line' || mark === 'area') && order === undefined && !hasTwoMeans;
  if (interval === 'band' && !runsAlongAxis)
    throw new UserError(`only a line along an axis has a band: use interval: 'bars'`);
  const { low, high } = spreadFields(vegaName(rows[axis].field));
  // an interval may reach 0, which a logarithmic axis does not have
  const start = rows[axis].scale === 'log' ? logStart(axis, main, rows) : undefined;
  const raised = { calculate: `isValid(datum['${low}']) ? max(datum['${low}'], ${start}) : null`, as: low };
  const band = { type: 'area', opacity: 0.2, orient: axis === 'x' ? 'horizontal' : 'vertical' };
  const bars = { type: 'rule', strokeWidth: 1.2, opacity: hasTwoMeans ? 0.35 : 1 };
  return {
    transform: start === undefined ? [] : [raised],
    mark: runsAlongAxis && interval !== 'bars' ? band : bars,
    encoding: { ...centre, [axis]: { ...centre[axis], field: low }, [`${axis}2`]: { field: high } },
  };
}

function outlineOf(errorBars: Layer): Layer {
  const encoding = { ...errorBars.encoding, color: { value: '$paper' } };
  return { ...errorBars, mark: { type: 'rule', strokeWidth: 2.4 }, encoding };
}

function logStart(axis: Axis, main: Layer, rows: DrawnRows): number {
  const { domain = logEnds(numbersOn(rows[axis], rows.values)) } = Object(main.encoding[axis]?.['scale']);
  return domain[0];
}

/** A box plot has no aggregated axes: its rows are the single values. */
function singlesLayer(options: Options, centre: Encoding, rows: DrawnRows, valueAxis?: Axis): Layer {
  const aggregated = AXES.filter((axis) => rows[axis].aggregate);
  const fields = aggregated.map((axis) => spreadFields(vegaName(rows[axis].field)).singles);
  const positions = aggregated.map((axis, i) => [axis, { ...centre[axis], field: fields[i] }]);
  const isBar = options.mark === 'bar';
  const placeAxis = valueAxis === 'x' ? 'y' : 'x';
  const hasRoomBeside = isBar || centre[placeAxis]?.['type'] === 'nominal';
  const offset = options.interval && hasRoomBeside && { [`${placeAxis}Offset`]: BESIDE_ERROR_BAR_PX };
  const colour = (isBar || options.mark === 'boxplot') && { color: { value: '$muted' } };
  return {
    transform: fields.length > 0 ? [{ filter: `isArray(datum['${fields[0]}'])` }, { flatten: fields }] : [],
    mark: { type: 'circle', size: 12, opacity: 0.35, ...offset },
    encoding: { ...centre, ...colour, ...Object.fromEntries(positions) },
  };
}

function referenceLayers(axis: Axis, centre: Encoding, rows: DrawnRows): Layer[] {
  const at = referenceAt(rows[axis]);
  if (at === undefined) return [];
  // the count leaves one row in each panel
  const transform = [
    { aggregate: [{ op: 'count', as: 'rows' }] },
    { calculate: String(at), as: 'reference' },
  ];
  const mark = { type: 'rule', color: '$muted', strokeDash: [3, 3] };
  const encoding = { [axis]: { ...centre[axis], field: 'reference' } };
  const { label } = Object(rows[axis].reference);
  if (!label) return [{ transform, mark, encoding }];
  const text = { type: 'text', text: label, color: '$muted', clip: false };
  const place =
    axis === 'x'
      ? { y: 3, dx: 3, align: 'left', baseline: 'top' }
      : { x: 'width', dy: -2, align: 'right', baseline: 'bottom' };
  return [mark, { ...text, ...place }].map((one) => ({ transform, mark: one, encoding }));
}
