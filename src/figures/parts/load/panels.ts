// Turns means at several loads into panels of curves.

import { capitalize } from '../../../common/capitalize.js';
import { counted } from '../../../common/counted.js';
import { groupBy } from '../../../common/group.js';
import { number } from '../../../common/quantities.js';
import { formatFailedRequests } from '../../../format/failed-runs.js';
import { joinWithCommas, round } from '../../../format/phrases.js';
import { KINDS } from '../../../results/derived/find-service-levels.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { type Choices, relabel } from '../choices.js';
import type { CurvePanel, CurvePoint } from '../curve-panel.js';
import { chunks } from '../layout/layout.js';
import { drawnEstimate, exactly } from '../layout/scale-estimate.js';
import { scaleFor } from '../layout/ticks.js';
import { valueScale } from '../layout/value-axis.js';
import { axisNames, type DrawnStatistic, type THROUGHPUT } from '../statistic.js';
import { MAX_CURVES, styleNumbers } from '../styles.js';
import { kindsIn } from '../text/operation-types.js';

/** A system, a variant or a fault at each of its loads. */
export interface LoadSeries {
  label: string;
  points: readonly ConfigurationSummary[];
}

/** On a longer curve, only the first, second, fourth, eighth … and the last point get a label and error bars, which would bury it. */
const MAX_MARKED_POINTS = 8;

export const loadText = (mean: ConfigurationSummary): string =>
  mean.arrivals === 'open' ? `${number(loadOf(mean))}/s` : counted(loadOf(mean), 'worker');

export const loadTitle = (summary: ConfigurationSummary | undefined): string =>
  summary?.arrivals === 'open' ? 'Offered load (requests/s)' : 'Workers';

export const variantOf = ({ variant }: ConfigurationSummary): string =>
  variant?.replace(/(^|, )(campaign|machine)=[^,]*|^variant=/g, '').replace(/^, /, '') ?? '';

/** Curves with one label would share their style, and one line would join them. Their scenarios tell them apart, or else numbers. */
export function withDistinctLabels<Series extends LoadSeries>(all: readonly Series[]): Series[] {
  const byLabel = groupBy(all, ({ label }) => label);
  return all.map((series) => {
    const tied = byLabel.get(series.label) ?? [];
    if (tied.length === 1) return series;
    const scenarios = tied.map(({ points }) => points[0]?.scenario);
    const index = tied.indexOf(series);
    const detail = new Set(scenarios).size === tied.length ? scenarios[index] : `sweep ${index + 1}`;
    return { ...series, label: joinWithCommas(series.label, detail) };
  });
}

/** Returns a function that gives the number of a label's style. */
export function seriesNumbers(all: readonly LoadSeries[]): (label: string) => number {
  const byLabel = groupBy(all, ({ label }) => label);
  const labels = [...byLabel.keys()];
  const systems = [...byLabel.values()].map(([series]) => series?.points[0]?.systemNumber ?? 0);
  const numbers = styleNumbers(systems);
  return (label) => numbers[labels.indexOf(label)] ?? 0;
}

/** Says which points have error bars, if not all do. It follows the words `confidence intervals`. */
export function errorBarScope(panels: readonly CurvePanel[]): string {
  const curves = panels.flatMap((panel) => panel.curves);
  if (!curves.some(({ points }) => points.some((point) => point.hidesErrorBars))) return '';
  const areLabelled = panels.every((panel) => panel.curves.length === 1);
  return ` at the ${areLabelled ? 'labelled loads' : 'large markers'}; small dots: other loads`;
}

/**
 * A panel for each operation type. More curves than there are markers continue in another panel with the same axes.
 * @param elsewhere the means of other panels, whose y axis these share
 */
export function loadPanels(
  all: readonly LoadSeries[],
  x: 'load' | typeof THROUGHPUT,
  y: DrawnStatistic,
  choices: Choices,
  styleOf = seriesNumbers(all),
  elsewhere: readonly ConfigurationSummary[] = [],
): CurvePanel[] {
  const means = all
    .flatMap(({ points }) => points)
    .sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  // workers and rates do not share an axis
  const panelKey = ({ kind, arrivals }: ConfigurationSummary) =>
    `${kind} ${x === 'load' && arrivals === 'open'}`;
  return [...groupBy(means, panelKey)].flatMap(([key, [first]]) => {
    const curves = all
      .map(({ label, points }) => {
        const own = points.filter((mean) => panelKey(mean) === key);
        return { label, trials: trialPoints(own, x, y), points: curvePoints(own, x, y) };
      })
      .filter(({ points }) => points.length > 0);
    const points = curves.flatMap((curve) => [...curve.points, ...curve.trials]);
    if (!first || points.length === 0) return [];
    const shared = elsewhere.filter(({ kind }) => kind === first.kind);
    const yScale = valueScale(
      [...points, ...trialPoints(shared, x, y), ...curvePoints(shared, x, y)].map((point) => point.y),
      y,
      choices,
    );
    const axes = {
      x: {
        ...scaleFor(
          points.map((point) => point.x),
          false,
          choices.xRange,
        ),
        title: x === 'load' ? loadTitle(first) : relabel(choices, ...axisNames(x, first.kind)),
      },
      y: {
        ...yScale,
        title: joinWithCommas(relabel(choices, ...axisNames(y, first.kind)), yScale.isLog && 'log scale'),
      },
    };
    const highestLoad = Math.max(...points.map(({ load = 0 }) => load));
    return chunks(curves, MAX_CURVES).map((group) => ({
      ...axes,
      heading: kindsIn(means).length > 1 ? `${capitalize(first.kind)}s` : '',
      curves: group.map(({ label, points, trials }) => ({
        label,
        trials,
        style: styleOf(label),
        points: group.length > 1 ? withFewTexts(points, highestLoad) : points,
      })),
    }));
  });
}

/** Loads would crowd the names of several curves. The note gives their range, so only a curve that ends early names its last. */
function withFewTexts(points: readonly CurvePoint[], highestLoad: number): CurvePoint[] {
  const keepsText = (point: CurvePoint) => point === points.at(-1) && point.load !== highestLoad;
  return points.map((point) => (keepsText(point) ? point : { ...point, text: '' }));
}

function trialPoints(
  means: readonly ConfigurationSummary[],
  xName: 'load' | typeof THROUGHPUT,
  yName: DrawnStatistic,
): CurvePoint[] {
  return means
    .filter(({ isImprecise }) => isImprecise)
    .flatMap((mean) =>
      mean.rows.flatMap((row) => {
        const [x, y] = [xName === 'load' ? loadOf(mean) : row[xName], row[yName]];
        return x === null || y === null ? [] : { x: exactly(x), y: exactly(y) };
      }),
    );
}

function curvePoints(
  means: readonly ConfigurationSummary[],
  xName: 'load' | typeof THROUGHPUT,
  yName: DrawnStatistic,
): CurvePoint[] {
  // beside the dots of trials, a small marker would pass for one
  const hasErrorBars =
    means.some(({ rows }) => rows.length > 1) && !means.some(({ isImprecise }) => isImprecise);
  return means
    .toSorted((a, b) => loadOf(a) - loadOf(b))
    .flatMap((mean, i) => {
      const [x, y] = [
        xName === 'load' ? exactly(loadOf(mean)) : drawnEstimate(mean, xName),
        drawnEstimate(mean, yName),
      ];
      const isLast = i === means.length - 1;
      const isMarked = means.length <= MAX_MARKED_POINTS || isLast || Number.isInteger(Math.log2(i + 1));
      const hasText = isMarked && xName !== 'load' && loadOf(mean) > 0;
      const text = isLast ? loadText(mean) : number(loadOf(mean));
      return x && y
        ? {
            x,
            y,
            load: round(loadOf(mean)),
            text: hasText ? text : '',
            warning: formatFailedRequests(mean),
            hidesErrorBars: !isMarked && xName !== 'load' && hasErrorBars,
          }
        : [];
    });
}
