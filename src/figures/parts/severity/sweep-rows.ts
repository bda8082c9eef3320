// Turns sweeps into curves of the requests that were served within 1 s.

import { groupBy } from '../../../common/group.js';
import { settingLabels } from '../../../format/labels.js';
import { capitalize, joinWithCommas, number, onRole } from '../../../format/phrases.js';
import { type Configuration, configurationKey } from '../../../results/derived/configurations.js';
import { KINDS, type Kind } from '../../../results/derived/find-service-levels.js';
import type { Sweep } from '../../../results/derived/sweep.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { scaleEstimate } from '../layout/scale-estimate.js';
import type { Interval } from '../layout/ticks.js';
import { PERCENT_TICKS } from '../layout/value-axis.js';
import type { LevelPanel, LevelRow } from '../levels/grid.js';
import type { LevelPoint } from '../levels/panel.js';
import { warningsOf } from '../levels/warnings.js';
import { isWorseIfLower, severityLevel, severityTitle } from './axis.js';

export interface SweepPlot {
  sweeps: readonly Sweep[];
  /** Every level that was attempted, also those without a result. */
  means: readonly ConfigurationSummary[];
  /** The runs in which another node became the leader. */
  failovers: readonly string[];
}

/** Equal for all severities of a sweep. */
export const sweepKey = (configuration: Configuration): string =>
  configurationKey({ ...configuration, severity: null, faults: null });

/** A row for each operation type, a panel for each fault and configuration, and a curve for each role and duration. */
export function sweepRows(plot: SweepPlot): LevelRow[] {
  const headingOf = headings(plot.sweeps);
  return KINDS.flatMap((kind) => {
    const ofKind = plot.sweeps.filter(({ points }) => points.some((point) => point[kind]));
    const groups = groupBy(ofKind, (sweep) => `${severityTitle(sweep)}\n${headingOf(sweep)}`);
    const panels = [...groups.values()].flatMap((group): LevelPanel | [] => {
      const [first] = group;
      if (!first) return [];
      const points = group.flatMap((sweep) => curveOf(sweep, kind, plot));
      const values = points.map(({ level }) => level);
      const levels = { title: severityTitle(first), values, isReversed: isWorseIfLower(first) };
      return { heading: headingOf(first), levels, points };
    });
    const title = `${capitalize(kind)}s served within 1 s`;
    const y = { title, domain: [0, 105] as const, isLog: false, ticks: PERCENT_TICKS };
    return panels.length > 0 ? { y, panels } : [];
  });
}

function headings(all: readonly Sweep[]): (sweep: Sweep) => string {
  const settingLabel = settingLabels(all);
  const mixOf = ({ readShare }: Sweep) =>
    Number.isNaN(readShare) ? '' : `${Math.round(100 * readShare)}% reads`;
  const mixesDiffer = new Set(all.map(mixOf)).size > 1;
  return (sweep) => joinWithCommas(mixesDiffer && mixOf(sweep), settingLabel(sweep));
}

function curveOf(sweep: Sweep, kind: Kind, { sweeps, means, failovers }: SweepPlot): LevelPoint[] {
  const durationsDiffer = sweeps.some(({ for_s }) => for_s !== sweep.for_s);
  const label = joinWithCommas(
    capitalize(onRole(sweep.target_role)),
    durationsDiffer && `for ${number(sweep.for_s)} s`,
  );
  const attempted = means.filter((mean) => mean.kind === kind && sweepKey(mean) === sweepKey(sweep));
  const severities = new Set([...sweep.points, ...attempted].map(({ severity }) => severity));
  return [...severities].map((severity) => {
    const lost = sweep.points.find((point) => point.severity === severity)?.[kind]?.during;
    const warnings = attempted
      .filter((mean) => mean.severity === severity)
      .flatMap((mean) => warningsOf(mean, failovers));
    return {
      label,
      role: sweep.target_role,
      systemNumber: attempted[0]?.systemNumber ?? 0,
      level: severityLevel({ ...sweep, severity }) ?? 0,
      y: lost ? scaleEstimate(complement(lost), 100) : null,
      warnings: [...new Set(warnings)],
    };
  });
}

function complement({ value, low, high }: Interval): Interval {
  return { value: 1 - value, low: high === null ? null : 1 - high, high: low === null ? null : 1 - low };
}
