// The labels, styles and legend of latency distributions.

import { groupBy } from '../../../common/group.js';
import { formatRowWarnings } from '../../../format/failed-runs.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import { type Distribution, hasCurve } from '../../../results/performance/latency-distributions.js';
import { roleOf } from '../../../results/performance/order.js';
import { NO_FAULT } from '../../../vocabulary/faults.js';
import { type Choices, relabel } from '../choices.js';
import { rowLabels } from '../faults/labels.js';
import type { LegendEntry } from '../layout/legend.js';
import { faultLineStyle } from '../styles.js';
import { NO_FAULT_NAMES, systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import type { CdfLine, LineStyle } from './cdf-panel.js';
import { type DistributionPlot, faultLevelKey } from './choice.js';

const BASELINE_STYLE: LineStyle = { color: '$ink', strokeDash: [] };

/** Returns a function that makes the line of a distribution. A level of a fault has the same style in every panel. */
export function lineMaker(plot: DistributionPlot): (distribution: Distribution) => CdfLine {
  const labelOf = rowLabels(plot);
  // the label of a relative limit has its amount, which differs between roles
  const keyOf = (fault: Distribution) =>
    fault.severity_share == null ? labelOf(fault) : faultLevelKey(fault);
  const keys = [...new Set(plot.means.filter(hasCurve).map(keyOf))];
  return (distribution) => {
    if (distribution.fault === NO_FAULT)
      return { distribution, label: relabel(plot.choices, ...NO_FAULT_NAMES), style: BASELINE_STYLE };
    const style = faultLineStyle(keys.indexOf(keyOf(distribution)));
    return { distribution, label: labelOf(distribution), style };
  };
}

/** An entry also has the warnings about its lines. */
export function legendEntries(lines: readonly CdfLine[], choices: Choices): LegendEntry[] {
  return [...groupBy(lines, ({ label }) => label)].map(([label, same]) => {
    const warnings = warningsAbout(
      same.map(({ distribution }) => distribution),
      choices,
    );
    return { label: warnings ? `${label} (${warnings})` : label, style: { ...same[0]?.style } };
  });
}

function warningsAbout(all: readonly Distribution[], choices: Choices): string {
  const hasRoles = new Set(all.map(roleOf)).size > 1;
  const panelOf = (distribution: Distribution) =>
    [
      bySystem(all).length > 1 && systemLabel(distribution, all, choices),
      hasRoles && roleOf(distribution),
      kindsIn(all).length > 1 && `${distribution.kind}s`,
    ]
      .filter(Boolean)
      .join(' ');
  return [...groupBy(all.filter(warningOf), warningOf)]
    .map(([warning, affected]) =>
      affected.length === all.length
        ? warning
        : `${joinWithCommas(...new Set(affected.map(panelOf)))}: ${warning}`,
    )
    .join('; ');
}

function warningOf(distribution: Distribution): string {
  return joinWithCommas(formatRowWarnings(distribution), !hasCurve(distribution) && 'no curve');
}
