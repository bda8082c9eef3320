import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { CALIBRATION_SCENARIO } from '../../vocabulary/workloads.js';
import { meanOf, sumOf } from '../core/interval.js';
import { cached, MissingData, type Queryable } from '../core/query.js';
import { campaignAdvice, isOwnLoad, NOT_REPLACED, repeats2022 } from '../core/setting.js';
import { loadCurveKey } from '../derived/baseline.js';
import { bySystem } from '../derived/systems.js';
import { type Mean, performanceMeans } from './means.js';

export interface LoadPoint extends Mean {
  /** The load as a label: a number of workers (`8`), a rate (`439/s`), or a share of the highest throughput (`60%`). */
  load: string;
  /** The load as a number: requests per second, or workers. */
  offered: number;
}

export interface LoadCurve {
  /** Whether the cluster kept up with every rate. If so, its capacity was underestimated, and loads get labels like `439/s`, not `60%`. */
  served_all: boolean;
  /** Why the measured capacity is uncertain, such as `the capacity is only known to ± 20 %`; null if it is certain. */
  capacity_unsure: string | null;
  /** Points of reads come before points of writes. Within each kind, the lowest load comes first. */
  points: LoadPoint[];
}

/** A cluster that answers a smaller share of the offered load is overloaded. */
const MIN_SHARE = 0.95;

const offeredPerS = ({ trials }: Mean) => meanOf(trials.map(({ offered_per_s }) => offered_per_s!));
const hasKnownLoad = (one: Mean) =>
  (one.arrivals === 'open' ? one.trials[0]!.offered_per_s : one.workers) !== null;
const rateLabel = (one: Mean) => `${Math.round(offeredPerS(one))}/s`;

const countLoads = (all: readonly Mean[]) => new Set(all.map(loadLabel)).size;

/**
 * Throughput and latency without a fault, by the number of workers or by the rate of an open loop: a curve for each system. Of several,
 * that with the workload of 2022 is taken, or else that with the most loads. A user's own study keeps all of its curves.
 * @throws MissingData if no system has two loads
 */
export const loadCurves = cached(async (data): Promise<[LoadCurve, ...LoadCurve[]]> => {
  const all = (await performanceMeans(data)).filter((one) => one.fault === NO_FAULT && hasKnownLoad(one));
  const rank = (curve: readonly Mean[]) => countLoads(curve) + (curve.some(repeats2022) ? 1000 : 0);
  const chosen = bySystem(all).flatMap((system) => {
    const curves = [...groupBy(system, loadCurveKey).values()].filter((one) => countLoads(one) >= 2);
    if (system.every(isOwnLoad)) return curves;
    return curves.sort((a, b) => rank(b) - rank(a)).slice(0, 1);
  });
  const [first, ...others] = await Promise.all(chosen.map((one) => curveOf(data, oneForEachLoad(one))));
  if (first) return [first, ...others];
  const advice = await campaignAdvice(data, 'add the scenario capacity to the campaign');
  throw new MissingData(`fewer than two loads without a fault${advice}`);
});

/** Of several settings with the same load, takes that of the session with the most loads. */
function oneForEachLoad(all: readonly Mean[]): Mean[] {
  const loadsBeside = ({ sitting }: Mean) => countLoads(all.filter((one) => one.sitting === sitting));
  const ranked = all.toSorted((a, b) => loadsBeside(b) - loadsBeside(a) || b.trials.length - a.trials.length);
  return [...groupBy(ranked, (one) => `${one.kind} ${loadLabel(one)}`).values()].flatMap((same) =>
    same.slice(0, 1),
  );
}

async function curveOf(data: Queryable, all: readonly Mean[]): Promise<LoadCurve> {
  const first = all[0]!;
  const keptUp = (same: readonly Mean[]) =>
    sumOf(same.map(({ means }) => means.throughput_per_s?.value ?? 0)) >= MIN_SHARE * offeredPerS(same[0]!);
  const served_all = first.arrivals === 'open' && [...groupBy(all, loadLabel).values()].every(keptUp);
  const points = all.map(
    (one): LoadPoint => ({
      ...one,
      load: served_all ? rateLabel(one) : loadLabel(one),
      offered: one.offered_per_s ?? one.workers ?? 0,
    }),
  );
  points.sort((a, b) => a.kind.localeCompare(b.kind) || a.offered - b.offered);
  return { served_all, capacity_unsure: await capacityDoubt(data, first), points };
}

/**
 * The loads of a curve are shares of a measured capacity. Returns why that measurement is uncertain, or null. If several calibration runs
 * give a reason, it is taken from the run in which other programs used the most CPU.
 */
async function capacityDoubt(data: Queryable, point: Mean): Promise<string | null> {
  const doubts = await data.query<Row<'runs'>>(
    `FROM runs WHERE scenario = '${CALIBRATION_SCENARIO}' AND status = 'complete' AND ${NOT_REPLACED} AND status_reason IS NOT NULL
     ORDER BY other_cpu_fraction DESC, run_id`,
  );
  const columns = ['campaign', 'database', 'debian_release', 'workload', 'workers'] as const;
  return doubts.find((one) => columns.every((name) => one[name] === point[name]))?.status_reason ?? null;
}

function loadLabel(one: Mean): string {
  if (one.arrivals !== 'open') return String(one.workers);
  const { rate } = JSON.parse(one.client_settings ?? '{}');
  return typeof rate === 'string' ? rate : rateLabel(one);
}
