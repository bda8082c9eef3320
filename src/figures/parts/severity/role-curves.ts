// Which faults on one role are drawn as curves against their severity or a parameter, and which stay bars.

import { uncapitalize } from '../../../common/capitalize.js';
import { formatFault, joinWithCommas } from '../../../format/phrases.js';
import { formatRatio, ratioUnitOf } from '../../../format/ratio.js';
import { isOwnLoad } from '../../../results/core/run-filters.js';
import { isZeroLevel } from '../../../results/derived/baseline.js';
import { bySystem } from '../../../results/derived/systems.js';
import { roleOf } from '../../../results/performance/order.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { CONTROL_FAULT } from '../../../vocabulary/faults.js';
import { asksForBars, labelFor, type Names, relabel } from '../choices.js';
import { everyFault, type FaultPlot, withBaselines } from '../faults/choice.js';
import { finalLabeller } from '../faults/labels.js';
import { faultCurves } from '../faults/peak-curves.js';
import { faultStrips } from '../faults/plot.js';
import type { Strip } from '../layout/layout.js';
import { warningLines } from '../layout/warning-lines.js';
import { type LevelRow, levelGrid } from '../levels/grid.js';
import { parameterRows, parameterSweep, sweepNames, variantOrder } from '../load/parameter-rows.js';
import { levelNames, systemLabel } from '../text/names.js';
import { severityTitle } from './axis.js';
import { type SeverityPlot, severityRows, showsRatios, withSeverityCurve } from './rows.js';

export interface RolePlot extends FaultPlot, SeverityPlot {
  /** Set for a plot of the levels of this fault. */
  levelsOf?: string;
  /** The same fault on the leader if the plot is of a follower, and the other way round. */
  counterparts?: readonly ConfigurationSummary[];
}

export interface RoleCurves {
  /** What the x axis shows. */
  against: string;
  isRelative: boolean;
  means: readonly ConfigurationSummary[];
  rows: LevelRow[];
  /** Further texts that the option `labels` can replace. */
  names: Names[];
}

/** A plot of all faults keeps its bars, which carry their numbers, unless the severities of one system need more than this. */
const MAX_SEVERITY_BARS = 12;

export function roleStrips(plot: RolePlot, width: number): Strip[] {
  const curves = roleCurves(plot);
  const bars = remainingBars(plot, curves);
  const grid = curves ? levelGrid(curves.rows, width) : [];
  if (!bars) return grid;
  const onLoadCurves = faultCurves(bars).flatMap(({ points }) => points);
  return [...grid, ...faultStrips(bars, width), ...warningLines(onLoadCurves, width)];
}

/** The picture, its heading, its numbers and both captions each ask for the curves. */
const curvesByPlot = new WeakMap<RolePlot, RoleCurves | undefined>();

export function roleCurves(plot: RolePlot): RoleCurves | undefined {
  return curvesByPlot.getOrInsertComputed(plot, findCurves);
}

function findCurves(plot: RolePlot): RoleCurves | undefined {
  const { choices, means, levelsOf } = plot;
  const refersToBars = asksForBars(choices) || choices.xRange || labelFor(choices, means.flatMap(levelNames));
  if (refersToBars || (!levelsOf && faultCurves(plot).length > 0)) return undefined;
  return severityCurves(plot) ?? parameterCurves(plot);
}

function severityCurves(plot: RolePlot): RoleCurves | undefined {
  const own = withSeverityCurve(plot.means);
  const maxBars = plot.levelsOf ? 0 : MAX_SEVERITY_BARS;
  const withEffect = own.filter((summary) => !isZeroLevel(summary));
  if (bySystem(withEffect).every(({ length }) => length <= maxBars)) return undefined;
  const means = [...own, ...withSeverityCurve(plot.counterparts ?? [])];
  const drawn = { ...plot, means };
  const [title = '', ...otherTitles] = new Set(means.map((summary) => severityTitle(summary, plot.choices)));
  const against = otherTitles.length > 0 ? 'severity' : uncapitalize(title);
  return { against, isRelative: showsRatios(drawn), means, rows: severityRows(drawn), names: [] };
}

function parameterCurves(plot: RolePlot): RoleCurves | undefined {
  const { choices, statistic } = plot;
  const labelOf = finalLabeller(plot);
  const sweep =
    parameterSweep(plot.means, choices) && parameterSweep(withBaselines(plot.means), choices, labelOf);
  if (!sweep) return undefined;
  return {
    against: relabel(choices, sweep.title),
    isRelative: false,
    means: plot.means.filter((summary) => sweep.points.some((point) => point.mean === summary)),
    rows: parameterRows(sweep, [statistic], choices),
    names: sweepNames(sweep),
  };
}

/** Undefined if only the control is left, which the caption then reports. */
function remainingBars(plot: RolePlot, curves: RoleCurves | undefined): FaultPlot | undefined {
  const remaining = plot.means.filter((summary) => !curves?.means.includes(summary));
  const kinds = remaining.filter((summary) => roleOf(summary) !== 'control').map(({ kind }) => kind);
  const means = curves ? remaining.filter(({ kind }) => kinds.includes(kind)) : remaining;
  const choices = plot.levelsOf && curves?.isRelative ? { ...plot.choices, shares: true } : plot.choices;
  const bars = { ...plot, choices, means: means.every(isOwnLoad) ? means.sort(variantOrder) : means };
  const isOnlyControl = everyFault(bars).every((fault) => roleOf(fault) === 'control');
  return curves && isOnlyControl ? undefined : bars;
}

/** The control has no severity, and so no point on a curve. */
export function controlSentence({ means, statistic, choices }: SeverityPlot): string {
  const hasSystems = bySystem(means).length > 1;
  const results = means.flatMap((summary) => {
    const ratio = summary.ratios[statistic];
    if (roleOf(summary) !== 'control' || !ratio) return [];
    const amount = formatRatio(ratio, ratioUnitOf(statistic));
    return joinWithCommas(hasSystems && systemLabel(summary, means, choices), `${summary.kind}s ${amount}`);
  });
  const name = relabel(choices, formatFault(CONTROL_FAULT), CONTROL_FAULT);
  return results.length > 0 ? `${name}: ${results.join('; ')}.` : '';
}
