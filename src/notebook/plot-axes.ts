/** The ends, ticks and labels of a plot's axes of numbers. */
import { UserError } from '../common/errors.js';
import { logTicks, PERCENT_LABEL } from '../figures/parts/axis.js';
import type { DrawnRows } from './drawn-rows.js';
import { numbersOn } from './encoding.js';

/** A Vega-Lite encoding: the definition of each channel. */
export type Encoding = Record<string, Record<string, unknown> | undefined>;

/** About how far ticks are apart. */
const TICK_PX = { x: 60, y: 40 };
/** A shorter x axis has 15k for 15,000, because Vega hides labels that overlap. */
const SHORT_AXIS_PX = 220;

/** @throws UserError if an axis without numbers, or the colour, has a `domain` or a `reference` */
export function withAxis(name: 'x' | 'y', rows: DrawnRows, channels: object): Encoding {
  const encoding = channels as Encoding;
  const { [name]: channel, color, values } = rows;
  const encoded = encoding[name] ?? {};
  const hasNumbers = encoded['type'] === 'quantitative';
  for (const one of hasNumbers ? [color] : [color, channel])
    if (one?.domain || one?.reference !== undefined)
      throw new UserError(
        `${one.field} is no axis of numbers, so it has no "domain" or "reference"\nTo order names, use "sort"; to choose some, filter the rows`,
      );
  if (!hasNumbers) return encoding;

  const { domain, isShare, zero } = channel;
  const isLog = channel.scale === 'log';
  const axis = { ...Object(encoded['axis']) };
  let scale = encoded['scale'];
  if (domain) scale = { type: isLog ? 'log' : 'linear', domain, zero: false, nice: false, padding: 0 };
  if (domain && isLog)
    axis.values =
      logTicks(domain).length >= 3 ? logTicks(domain) : [domain[0], (domain[0] + domain[1]) / 2, domain[1]];
  const length = `abs(span(range('${name}')))`;
  if (!isLog && !encoded['bin']) {
    const numbers = numbersOn(channel, values);
    const [first = 0] = numbers;
    const hasNoLength = numbers.every((one) => one === first) && (first === 0 || zero === false);
    if (hasNoLength && !domain) scale = { zero: false, domain: [first === 0 ? 0 : first - 1, first + 1] };
    // Vega takes the count as a hint. These are the least that give three ticks for any values
    const beginsAtZero = !domain && zero !== false && numbers.every((one) => one >= 0);
    axis.tickCount = { expr: `max(${beginsAtZero ? 4 : 5}, ceil(${length} / ${TICK_PX[name]}))` };
    if (!domain && new Set(numbers).size >= 3 && numbers.every(Number.isInteger) && !isShare)
      axis.tickMinStep ??= 1;
  }
  if (isShare) Object.assign(axis, { format: '%', labelExpr: PERCENT_LABEL });
  else if (name === 'x' && !isLog)
    axis.labelExpr = `${length} < ${SHORT_AXIS_PX} && abs(datum.value) >= 1000 && datum.value % 100 == 0 ? format(datum.value, '.12~s') : datum.label`;
  return { ...encoding, [name]: { ...encoded, scale, axis } };
}
