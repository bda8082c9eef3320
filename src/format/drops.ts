import { number } from '../common/quantities.js';
import type { Dip } from '../results/outage/dips.js';
import { type Drop, isLatency } from '../results/outage/drops.js';

/** Returns `throughput 10% for 6 s`, or `latency 8× for 6 s`. */
export function formatDrop(drop: Drop, dip: Dip = drop): string {
  const more = dip === drop && drop.others.length > 0 ? `, and ${drop.others.length} more` : '';
  return `${drop.quantity} ${dropRatioText(drop, dip)} for ${dipLengthText(dip)}${more}`;
}

export function dropRatioText({ quantity, usual, level }: Drop, dip?: Dip): string {
  const ratio = (dip?.level ?? level) / usual;
  return isLatency(quantity)
    ? `${Number((1 / ratio).toPrecision(2))}×`
    : `${Number((100 * ratio).toPrecision(2))}%`;
}

export const dipLengthText = ({ seconds, lastsToEnd }: Dip): string =>
  `${lastsToEnd ? 'the last ' : ''}${number(seconds)} s`;
