import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { CALIBRATION_SCENARIO } from '../../vocabulary/workloads.js';
import { type Estimate, meanOf, sumOf } from '../core/interval.js';
import { cached, MissingData, type Queryable } from '../core/query.js';
import { campaignAdvice, keepOneDatabase, NOT_REPLACED, repeats2022 } from '../core/setting.js';
import { loadCurveKey, lowestLoad } from './baseline.js';
import { absoluteEstimates, type Estimates, ratioEstimates, ratioToItself } from './estimates.js';

export interface LoadPoint extends Estimates {
  /** The load as a label: a number of workers (`8`), a rate (`439/s`), or a share of the highest throughput (`60%`). */
  load: string;
  /** The load as a number: requests per second, or workers. */
  offered: number;
  /** Successful requests per second, including those that took longer than 1 s. */
  throughput: Estimate;
  /** The estimates, divided by the estimates at the lowest load. */
  relative: Estimates['estimates'];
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

const offeredPerS = ({ trials }: Estimates) => meanOf(trials.map(({ offered_per_s }) => offered_per_s!));
const hasKnownLoad = (one: Estimates) =>
  (one.arrivals === 'open' ? one.trials[0]!.offered_per_s : one.workers) !== null;
const rateLabel = (one: Estimates) => `${Math.round(offeredPerS(one))}/s`;

/**
 * Throughput and latency without a fault, by the number of workers or by the rate of an open loop. If a database has several curves, the
 * curve with the workload of 2022 is preferred. If there is none, the curve with the most loads is taken.
 * @throws MissingData if there are fewer than two loads
 */
export const loadCurve = cached(async (data): Promise<LoadCurve> => {
  const withoutFault = (await absoluteEstimates(data)).filter(
    (one) => one.fault === NO_FAULT && hasKnownLoad(one),
  );
  const countLoads = (one: readonly Estimates[]) => new Set(one.map(loadLabel)).size;
  const curves = [...groupBy(withoutFault, loadCurveKey).values()].filter((one) => countLoads(one) >= 2);
  const rank = (one: readonly Estimates[]) => countLoads(one) + (repeats2022(one[0]!) ? 1000 : 0);
  const [first] = keepOneDatabase(curves.sort((a, b) => rank(b) - rank(a)).map(([one]) => one!));
  if (!first)
    throw new MissingData(
      `fewer than two loads without a fault${await campaignAdvice(data, 'add the scenario capacity to the campaign')}`,
    );
  const best = curves.find(([one]) => one === first)!;
  const keptUp = (same: readonly Estimates[]) =>
    sumOf(same.map(({ estimates }) => estimates.answered?.value ?? 0)) >= MIN_SHARE * offeredPerS(same[0]!);
  const served_all = first.arrivals === 'open' && [...groupBy(best, loadLabel).values()].every(keptUp);
  const loadRatios = await ratioEstimates(data);
  const points = best.flatMap((one): LoadPoint[] => {
    const { answered: throughput } = one.estimates;
    if (!throughput?.value) return [];
    const ratio = loadRatios.find(({ trials, kind }) => trials === one.trials && kind === one.kind);
    const unity = lowestLoad(one, best)!.trials === one.trials ? ratioToItself(one) : null;
    const relative = ratio?.estimates ?? { answered: unity, mean_ms: unity };
    const rows = [...one.rows, ...(ratio?.rows ?? [])];
    const load = served_all ? rateLabel(one) : loadLabel(one);
    const offered = one.trials[0]!.offered_per_s ?? one.workers!;
    return [{ ...one, throughput, relative, rows, load, offered }];
  });
  points.sort((a, b) => a.kind.localeCompare(b.kind) || a.offered - b.offered);
  return { served_all, capacity_unsure: await capacityDoubt(data, first), points };
});

/**
 * The loads of a curve are shares of a measured capacity. Returns why that measurement is uncertain, or null. If several calibration runs
 * give a reason, it is taken from the run in which other programs used the most CPU.
 */
async function capacityDoubt(data: Queryable, point: Estimates): Promise<string | null> {
  const doubts = await data.query<Row<'runs'>>(
    `FROM runs WHERE scenario = '${CALIBRATION_SCENARIO}' AND status = 'complete' AND ${NOT_REPLACED} AND status_reason IS NOT NULL
     ORDER BY other_cpu_fraction DESC, run_id`,
  );
  const columns = ['campaign', 'database', 'debian_release', 'workload', 'workers'] as const;
  return doubts.find((one) => columns.every((name) => one[name] === point[name]))?.status_reason ?? null;
}

function loadLabel(one: Estimates): string {
  if (one.arrivals !== 'open') return String(one.workers);
  const { rate } = JSON.parse(one.client_settings ?? '{}');
  return typeof rate === 'string' ? rate : rateLabel(one);
}
