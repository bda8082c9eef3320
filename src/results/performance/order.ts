// The order of faults in the figures, and in the rows of `performance`.

import { naturalOrder, numericOrder } from '../../common/natural-order.js';
import { formatFaultVariant } from '../../vocabulary/fault-labels.js';
import { CONTROL_FAULT, faultDescription, NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import type { Configuration } from '../derived/configurations.js';
import { levelDirection, type MeasuredLevel } from './levels.js';

/** `node` stands for any other target, and for an unknown one. */
export const ROLES = ['leader', 'follower', 'node'] as const;
export type Role = (typeof ROLES)[number];

export function roleOf(configuration: Pick<Configuration, 'fault' | 'target_role'>): Role | 'control' {
  if (configuration.fault === CONTROL_FAULT) return 'control';
  const role = configuration.target_role;
  return role === 'leader' || role === 'follower' ? role : 'node';
}

/** Orders faults by name, with crashes last. Mild levels come first. */
export function compareFaults(a: Configuration, b: Configuration, levels: readonly MeasuredLevel[]): number {
  return (
    Number(makesNodeUnavailable(a)) - Number(makesNodeUnavailable(b)) ||
    naturalOrder(formatFaultVariant(a), formatFaultVariant(b)) ||
    levelRank(a, levels) - levelRank(b, levels)
  );
}

/** In a table of runs, the columns that describe a fault are part of its scenario, as in `loss_pct 5`. */
export function compareDetails(a: Configuration, b: Configuration): number {
  return a.source === 'imported' && b.source === 'imported' && a.fault !== NO_FAULT
    ? numericOrder(a.scenario, b.scenario)
    : 0;
}

function makesNodeUnavailable({ fault }: Configuration): boolean {
  return Boolean(faultDescription(fault)?.unavailable);
}

/** Higher is more severe. For a user's own fault, the measurements show which direction that is. */
function levelRank(item: Configuration, levels: readonly MeasuredLevel[]): number {
  if (faultDescription(item.fault)) return severityRank(item.fault, item.severity_share ?? item.severity);
  return (item.severity ?? 0) * levelDirection(levels.filter(({ fault }) => fault === item.fault));
}
