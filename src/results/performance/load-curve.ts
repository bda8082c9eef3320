import { groupBy } from '../../common/group.js';
import { formatFaultVariant } from '../../vocabulary/fault-labels.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from '../core/query.js';
import { isOwnLoad, repeats2022 } from '../core/run-filters.js';
import { loadCurveKey } from '../derived/baseline.js';
import { type Configuration, levelKey } from '../derived/configurations.js';
import { bySystem, systemKey } from '../derived/systems.js';
import { type ConfigurationSummary, measuredSummaries } from './summaries.js';

/** Workers, or the requests per second of an open loop. 0 if that is not known. */
export const loadOf = ({ arrivals, offered_per_s, workers }: Configuration): number =>
  (arrivals === 'open' ? offered_per_s : workers) ?? 0;

const loadKey = (mean: ConfigurationSummary) => mean.rate ?? Math.round(loadOf(mean));
const countLoads = (all: readonly ConfigurationSummary[]) => new Set(all.map(loadKey)).size;

/**
 * The means without a fault, by load: a curve for each system, which may have a single load. Of several, that with the workload of 2022
 * is taken, or else that with the most loads, and then the workload that most systems have. A user's own study keeps all of its curves.
 */
export const loadCurves = cached(async (data): Promise<ConfigurationSummary[][]> => {
  const healthy = (await measuredSummaries(data)).filter(({ fault }) => fault === NO_FAULT);
  const rank = (curve: readonly ConfigurationSummary[]) =>
    countLoads(curve) + (countLoads(curve) > 1 && curve.some(repeats2022) ? 1000 : 0);
  const systemsSharing = ([first]: readonly ConfigurationSummary[]) =>
    bySystem(healthy.filter(({ workload }) => workload === first?.workload)).length;
  const curves = bySystem(healthy).flatMap((system) => {
    const candidates = [
      ...groupBy(system, (mean) => (loadOf(mean) > 0 ? loadCurveKey(mean) : mean.setting)).values(),
    ];
    if (system.every(isOwnLoad)) return candidates;
    return candidates.sort((a, b) => rank(b) - rank(a) || systemsSharing(b) - systemsSharing(a)).slice(0, 1);
  });
  return curves.map(oneForEachLoad);
});

/** Of several configurations with the same load, takes that of the session with the most loads. Reads come first, from the lowest load. */
function oneForEachLoad(all: readonly ConfigurationSummary[]): ConfigurationSummary[] {
  const loadsBeside = ({ session }: ConfigurationSummary) =>
    countLoads(all.filter((mean) => mean.session === session));
  const ranked = all.toSorted((a, b) => loadsBeside(b) - loadsBeside(a) || b.trials.length - a.trials.length);
  return [...groupBy(ranked, (mean) => `${mean.kind} ${loadKey(mean)}`).values()]
    .flatMap((same) => same.slice(0, 1))
    .sort((a, b) => a.kind.localeCompare(b.kind) || loadOf(a) - loadOf(b));
}

/** Groups the summaries that differ only in their load. */
export function groupByCurve(
  summaries: readonly ConfigurationSummary[],
  splitsKinds = true,
): ConfigurationSummary[][] {
  const groups = groupBy(summaries, (summary) =>
    [
      systemKey(summary),
      summary.session,
      loadCurveKey(summary),
      formatFaultVariant(summary),
      summary.target_role,
      levelKey(summary),
      splitsKinds && summary.kind,
    ].join(),
  );
  return [...groups.values()];
}

export function formsCurve(points: readonly ConfigurationSummary[]): boolean {
  const loads = new Set(points.map(loadOf));
  return points.length > 1 && loads.size === points.length;
}
