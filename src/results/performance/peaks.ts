// Compares a fault with its baseline by the peaks of their load curves, where their loads differ.

import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import { sumOf } from '../core/interval.js';
import { cached } from '../core/query.js';
import { loadCurveKey } from '../derived/baseline.js';
import { formsCurve, groupByCurve, loadOf } from './load-curve.js';
import { baselineOnSameMachine } from './machine-baseline.js';
import { hasOutage } from './notes.js';
import type { RatioEstimate } from './ratio.js';
import { type ConfigurationSummary, configurationSummaries, ratioOf } from './summaries.js';

type Curve = ConfigurationSummary[];

export interface PeakComparison {
  /** From the lowest load. Comparisons with the same baseline share the array `baselinePoints`. */
  points: Curve;
  baselinePoints: Curve;
  /** The point with the highest throughput. */
  peak: ConfigurationSummary;
  baselinePeak: ConfigurationSummary;
  ratio: RatioEstimate;
  /** The curves, of these two, that could have served more than their highest load. */
  unsaturated: Curve[];
}

/** An open loop whose throughput is at least this fraction of the offered load keeps up with it. */
const MIN_SERVED_FRACTION = 0.95;

/** A closed loop is saturated if its throughput grows more slowly than this power of its workers: by 7% for twice as many. */
const MAX_SATURATED_EXPONENT = 0.1;

/** Has an entry for each curve under a fault that shares at most one load with its baseline. Others are compared load by load. */
export const peakComparisons = cached(async (data): Promise<PeakComparison[]> => {
  const all = await configurationSummaries(data);
  const usable = all.filter(
    (point) => point.means.throughput_per_s && loadOf(point) > 0 && !hasOutage(point),
  );
  const curves = groupByCurve(usable.toSorted((a, b) => loadOf(a) - loadOf(b))).filter(formsCurve);

  return curves.flatMap((points): PeakComparison | [] => {
    const peak = peakOf(points);
    if (peak.fault === NO_FAULT || peak.fault === CONTROL_FAULT) return [];
    if (points.filter((point) => baselineOnSameMachine(point, all)).length > 1) return [];
    const baselinePoints = baselineCurve(peak, curves);
    if (!baselinePoints) return [];

    const baselinePeak = peakOf(baselinePoints);
    const ratio = ratioOf(peak, baselinePeak, 'throughput_per_s');
    if (!ratio) return [];
    const peakLoad = Math.max(loadOf(peak), loadOf(baselinePeak));
    const unsaturated = [points, baselinePoints].filter((curve) => isUnsaturated(curve, peakLoad, all));
    return { points, baselinePoints, peak, baselinePeak, ratio, unsaturated };
  });
});

function throughputOf({ means }: ConfigurationSummary): number {
  return means.throughput_per_s?.value ?? 0;
}

function peakOf(curve: Curve): ConfigurationSummary {
  return curve.reduce((peak, point) => (throughputOf(point) > throughputOf(peak) ? point : peak));
}

/** Like the baseline of a single load, it comes from the same machine, and preferably from the same session. */
function baselineCurve(fault: ConfigurationSummary, curves: readonly Curve[]): Curve | undefined {
  const isBaseline = (point: ConfigurationSummary): boolean =>
    point.fault === NO_FAULT &&
    point.kind === fault.kind &&
    point.machine === fault.machine &&
    loadCurveKey(point) === loadCurveKey(fault);
  const candidates = curves.filter((curve) => curve.every(isBaseline));
  return candidates.find(([first]) => first?.session === fault.session) ?? candidates[0];
}

/** A closed loop that was taken to the load of both peaks can be compared there, even if it still grows. */
function isUnsaturated(curve: Curve, peakLoad: number, all: readonly ConfigurationSummary[]): boolean {
  const [previous, last] = curve.slice(-2);
  if (!previous || !last) return true;
  if (last.arrivals !== 'open') {
    const growth = throughputOf(last) / throughputOf(previous);
    return loadOf(last) < peakLoad && growth > (loadOf(last) / loadOf(previous)) ** MAX_SATURATED_EXPONENT;
  }
  // the offered load is that of all operation types together
  const operationTypes = all.filter(({ setting }) => setting === last.setting);
  return sumOf(operationTypes.map(throughputOf)) >= MIN_SERVED_FRACTION * loadOf(last);
}
