// The styles of the bars of outages, and their legend.

import { type OutageSummary, UNTIL_LIFTED } from '../../../format/outage-summary.js';
import { BAR_COLOURS } from '../faults/cells.js';
import type { LegendEntry } from '../layout/legend.js';
import { barSeries } from './trial-cell.js';

const ROLE_NAMES = { leader: 'leader', follower: 'follower', node: 'other target' };
const PARTIAL_OPACITY = 0.3;
const OUTLINE = { stroke: '$ink', strokeWidth: 0.9, strokeDash: [2.5, 1.5] };

export const lastsUntilLifted = ({ warnings }: OutageSummary): boolean => warnings.includes(UNTIL_LIFTED);

export function outageBar(outage: OutageSummary): LegendEntry {
  return lastsUntilLifted(outage) ? outlined(fillOf(outage)) : fillOf(outage);
}

export function outageLegend(outages: readonly OutageSummary[]): LegendEntry[] {
  const drawn = outages.filter(({ seconds }) => seconds);
  const hasRoles = new Set(drawn.map(({ role }) => role)).size > 1;
  const fills = drawn.map((outage) => fillOf(outage, hasRoles ? ` (${ROLE_NAMES[outage.role]})` : ''));
  const entries = [...new Map(fills.map((fill) => [fill.label, fill])).values()];
  entries.sort((a, b) => a.label.localeCompare(b.label, 'en'));
  if (drawn.some(lastsUntilLifted))
    entries.push(outlined(barSeries('Until the fault was removed', '$paper')));
  return entries;
}

function fillOf({ role, isPartial }: OutageSummary, suffix = ''): LegendEntry {
  const colour = BAR_COLOURS[role];
  const { label, style } = barSeries(`${isPartial ? 'Partial' : 'Full'} outage${suffix}`, colour, colour);
  return { label, style: { ...style, fillOpacity: isPartial ? PARTIAL_OPACITY : 1 } };
}

function outlined({ label, style }: LegendEntry): LegendEntry {
  return { label, style: { ...style, ...OUTLINE } };
}
