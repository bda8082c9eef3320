/** The ends, ticks and labels of a plot's axes of numbers, and its legend. */
import { UserError } from '../../common/errors.js';
import { PERCENT_LABEL } from '../../figures/parts/layout/axis.js';
import type { DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { numbersOn, type PlotChannel, ticksOfLogAxis, typeOf } from './encoding.js';
import type { PlotOptions } from './options.js';

/** A Vega-Lite encoding: the definition of each channel. */
export type Encoding = Record<string, Record<string, unknown> | undefined>;

/** About how far ticks are apart. */
const TICK_PX = { x: 60, y: 40 };
/** A shorter x axis has 15k for 15,000, because Vega hides labels that overlap. */
const SHORT_AXIS_PX = 220;

/** Half of a dot, and its outline. */
const DOT_ROOM_PX = 4;

/** @throws UserError if an axis without numbers, or the colour, has a `domain` or a `reference` */
export function withAxis(name: 'x' | 'y', rows: DrawnRows, channels: object, hasDots: boolean): Encoding {
  const encoding = channels as Encoding;
  const { [name]: channel, color, values } = rows;
  const encoded = encoding[name] ?? {};
  const hasNumbers = encoded['type'] === 'quantitative';
  for (const one of hasNumbers ? [color] : [color, channel])
    if (one?.domain || one?.reference !== undefined)
      throw new UserError(
        `${one.field} is no axis of numbers, so it has no "domain" or "reference"\nTo order names, use "sort"; to choose some, filter the rows`,
      );
  const own = ownTicks(channel, values);
  if (!hasNumbers)
    return { ...encoding, [name]: { ...encoded, axis: { ...Object(encoded['axis']), ...own } } };

  const { domain, ratioUnit, zero } = channel;
  const isLog = channel.scale === 'log';
  const axis = { ...Object(encoded['axis']) };
  let scale = encoded['scale'];
  if (domain) scale = { type: isLog ? 'log' : 'linear', domain, zero: false, nice: false, padding: 0 };
  if (domain && isLog) axis.values = ticksOfLogAxis(domain);
  const length = `abs(span(range('${name}')))`;
  if (!isLog && !encoded['bin']) {
    const numbers = numbersOn(channel, values);
    const [first = 0] = numbers;
    const hasNoLength = numbers.every((one) => one === first) && (first === 0 || zero === false);
    if (hasNoLength && !domain) scale = { zero: false, domain: [first === 0 ? 0 : first - 1, first + 1] };
    // Vega takes the count as a hint. These are the least that give three ticks for any values
    const beginsAtZero = !domain && zero !== false && numbers.every((one) => one >= 0);
    axis.tickCount = { expr: `max(${beginsAtZero ? 4 : 5}, ceil(${length} / ${TICK_PX[name]}))` };
    if (!domain && new Set(numbers).size >= 3 && numbers.every(Number.isInteger) && !ratioUnit)
      axis.tickMinStep ??= 1;
  }
  if (ratioUnit === '×') Object.assign(axis, { labelExpr: "format(datum.value, '~g') + '×'" });
  else if (ratioUnit) Object.assign(axis, { format: '%', labelExpr: PERCENT_LABEL });
  else if (name === 'x' && !isLog)
    axis.labelExpr = `${length} < ${SHORT_AXIS_PX} && abs(datum.value) >= 1000 && datum.value % 100 == 0 ? format(datum.value, '.12~s') : datum.label`;
  if (channel.format) delete axis.labelExpr;
  // Vega would round the labels, and thin out the ticks, to suit its own count
  if (channel.ticks) Object.assign(axis, { tickCount: undefined, tickMinStep: undefined, format: ',.12~r' });
  // the domain of the other axis cuts marks off on all four sides
  if (hasDots && !domain && !channel.bins && (rows.x.domain || rows.y.domain))
    scale = { ...Object(scale), nice: false, padding: DOT_ROOM_PX };
  return { ...encoding, [name]: { ...encoded, scale, axis: { ...axis, ...own } } };
}

/** The title of the y axis stands above the plot, so a legend on top must clear it. */
const ABOVE_Y_TITLE_PX = 24;

/** `channels` are the colour, and the shapes or dashes that share its legend. */
export function withLegend(
  channels: object,
  { legend: orient }: PlotOptions<DataRow>,
  { color, values }: DrawnRows,
): Encoding {
  const direction = orient === 'top' || orient === 'bottom' ? 'horizontal' : 'vertical';
  const place = { orient, direction, ...(orient === 'top' && { offset: ABOVE_Y_TITLE_PX }) };
  const own = { ...(orient && place), ...(color && ownTicks(color, values)) };
  return Object.fromEntries(
    Object.entries(channels).map(([name, one]) => [
      name,
      { ...one, legend: orient === 'none' ? null : { ...one.legend, ...own } },
    ]),
  );
}

function ownTicks(channel: PlotChannel, values: DataRow[]): object {
  const { field, ticks, format } = channel;
  if ((ticks || format) && typeOf(channel, values) !== 'quantitative')
    throw new UserError(
      `${field} is not drawn as numbers, so it has no "ticks" or "format"\nTo change names, use "rename"`,
    );
  return { ...(ticks && { values: ticks }), ...(format && { format }) };
}
