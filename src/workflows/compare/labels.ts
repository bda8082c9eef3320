import { groupBy } from '../../common/group.js';
import { faultAndRoleLabel, faultLabels } from '../../format/labels.js';
import { faultLabel, formatFaultVariant, formatLevel, joinWithCommas } from '../../format/phrases.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { namedRole } from '../../results/performance/names.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import type { CommonCondition } from './sides.js';

/** Programs look up the rows of comparison.csv by these names. */
export const storedFaultName = (configuration: Configuration): string =>
  joinWithCommas(formatFaultVariant(configuration), namedRole(configuration), formatLevel(configuration));

/** Returns a function that labels a row with its fault, and with the load, settings and sources in which it differs from the others. */
export function labeller(
  conditions: readonly CommonCondition[],
  nameOf: (configuration: Configuration) => string,
) {
  const withoutSource = ({ configuration }: CommonCondition) => ({ ...configuration, campaign: '' });
  // the outages beside slices have a load of their own, which is no news in every row
  const loads = groupBy(conditions, ({ configuration }) => configuration.workload === SLICED_WORKLOAD);
  const labels = new Map<string | undefined, string>();
  for (const group of loads.values()) {
    const labelOf = faultLabels(group.map(withoutSource), nameOf);
    for (const [label, tied] of groupBy(group, (condition) =>
      joinWithCommas(labelOf(withoutSource(condition)), condition.sources),
    ))
      for (const { points, configuration } of tied)
        labels.set(points[0]?.condition, joinWithCommas(label, tied.length > 1 && configuration.variant));
  }
  return <Row extends { condition: string | null }>(row: Row): Row => ({
    ...row,
    condition: row.condition && (labels.get(row.condition) ?? ''),
  });
}

export const nameWithRole = (configuration: Configuration): string =>
  faultAndRoleLabel(withoutAmount(configuration));
export const nameWithoutRole = (configuration: Configuration): string =>
  faultLabel(withoutAmount(configuration));

/** Half of a node's memory is another amount on each side. */
function withoutAmount(configuration: Configuration): Configuration {
  return configuration.severity_share == null ? configuration : { ...configuration, severity: null };
}
