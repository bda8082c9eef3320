import { groupBy } from '../../common/group.js';
import { NOT_KNOWN, type Row } from '../../dataset/schema.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { NO_FAULT, UNAVAILABILITY_FAULTS } from '../../vocabulary/faults.js';
import { cached, MissingData, type Queryable } from '../core/query.js';
import { mainSetup, USABLE } from '../core/run-filters.js';
import { isZeroLevel } from '../derived/baseline.js';
import { outageS, type RunImpact, worstRunFirst } from '../derived/impacts.js';
import { STORED_HEAT } from '../latency-heat.js';
import { allRuns } from './run.js';

interface Candidate
  extends RunImpact,
    Pick<
      Row<'runs'>,
      'scenario' | 'fault' | 'severity' | 'target_role' | 'database' | 'database_label' | 'arrivals'
    > {
  /** The settings of the run, as one string. Two runs are a pair only if their settings are equal. */
  setting: string;
  /** Whether the dataset has the requests of the run, and not only counts. */
  has_requests: boolean;
  /** Whether it has the requests or their heat map. */
  can_draw: boolean;
}

/** The runs that stand for a dataset, in `every-request`, the report and the explorer. */
export interface Examples {
  /** The run with the worst outcome, of any database. */
  worst: Row<'runs'>;
  /** The run to show first: `worst`, unless it cannot be drawn, or a run that is nearly as bad gives a better picture. Then tell the outcome of both. */
  main: Row<'runs'>;
  /** The runs to show side by side: up to three, or the worst of each database if there are several. `main` is the last. */
  runs: Row<'runs'>[];
}

const MAX_RUNS = 3;
/** A run may be shown in place of the worst if its outage is at least this share of the worst run's. */
const MIN_OUTAGE_SHARE = 0.5;

/** @throws MissingData if no run can be shown over time */
export const exampleRuns = cached(async (data): Promise<Examples> => {
  const all = await candidates(data);
  const eventful = all.filter((one) => (one.fault !== NO_FAULT && !isZeroLevel(one)) || one.lost_writes);
  const drawable = eventful.filter(({ can_draw }) => can_draw);
  const ranked =
    drawable.length > 0
      ? drawable.toSorted(worstRunFirst)
      : all.filter(({ can_draw }) => can_draw).slice(0, 1);
  if (ranked.length === 0) throw new MissingData('no usable run with the times of its requests');
  const worst = ranked[0]!;
  const main = mainOf(ranked);
  const databases = groupBy(drawable, databaseKey);
  databases.delete(databaseKey(main));
  const others =
    databases.size > 0
      ? [...databases.values()]
          .map((same) => mainOf(same.toSorted(worstRunFirst)))
          .sort((a, b) => worstRunFirst(b, a))
      : companions(main, bestToDraw(drawable));
  const rows = await allRuns(data);
  const rowOf = (one: Candidate) => rows.find(({ run_id }) => run_id === one.run_id)!;
  const [worstOfAll = worst] = eventful.toSorted(worstRunFirst);
  return { worst: rowOf(worstOfAll), main: rowOf(main), runs: [...others, main].map(rowOf) };
});

/** Picks the first of `ranked`, which is the worst, or one that is nearly as bad and gives a better picture. */
function mainOf(ranked: readonly Candidate[]): Candidate {
  const worst = ranked[0]!;
  const isNearlyAsBad = (one: Candidate) =>
    worst.lost_writes ? one.lost_writes : outageS(one) >= MIN_OUTAGE_SHARE * outageS(worst);
  return bestToDraw(ranked.filter(isNearlyAsBad))[0]!;
}

/** Finds the usable runs, and any other run that lost writes. The campaign and release of `mainSetup` come first, then early trials. */
async function candidates(data: Queryable): Promise<Candidate[]> {
  const { campaign, debian_release } = await mainSetup(data);
  return data.query<Candidate>(
    `SELECT impact.*, scenario, fault, severity, target_role, database, database_label, arrivals,
       concat_ws(' ', campaign, debian_release, workers, client_settings, node_settings, inject_at_s, lift_at_s) AS setting,
       run_id IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts) AS has_requests,
       run_id IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts UNION SELECT run_id FROM ${STORED_HEAT}) AS can_draw
     FROM runs JOIN impact USING (run_id)
     WHERE ${USABLE} OR lost_writes > 0
     ORDER BY campaign = $campaign DESC, debian_release = $debian_release DESC, trial, run_id`,
    { campaign, debian_release },
  );
}

/** Keeps the runs whose requests are stored, and of those the open loops, if there are any. A closed loop sends nothing while it waits. */
function bestToDraw(runs: readonly Candidate[]): readonly Candidate[] {
  const prefer = (some: readonly Candidate[], isBetter: (one: Candidate) => boolean) =>
    some.some(isBetter) ? some.filter(isBetter) : some;
  const stored = prefer(runs, ({ has_requests }) => has_requests);
  return prefer(stored, ({ arrivals }) => arrivals === 'open');
}

/**
 * Picks the runs to show beside `main`: the worst fault that only slows a node, once on a follower and once on the leader. If the dataset
 * lacks such a pair, other faults take its place. Each is a first trial, so that nobody can pick the best-looking run.
 */
function companions(main: Candidate, runs: readonly Candidate[]): Candidate[] {
  const firstOfEach = (some: readonly Candidate[], keyOf: (one: Candidate) => unknown[]) =>
    [...groupBy(some, (one) => keyOf(one).join('\n')).values()].map(([first]) => first!);
  const ranked = firstOfEach(runs, (one) => [
    one.scenario,
    one.fault,
    one.severity,
    one.target_role,
    one.setting,
  ]).sort(worstRunFirst);
  const leaders = ranked.filter(({ target_role }) => target_role === 'leader');
  const followers = ranked.filter(({ target_role }) => target_role === 'follower');
  const [pair = []] = leaders.flatMap((one) => {
    const other = followers.find(
      ({ fault, severity, setting }) =>
        fault === one.fault && severity === one.severity && setting === one.setting,
    );
    return other && !UNAVAILABILITY_FAULTS.some((kind) => kind === one.fault) ? [[other, one]] : [];
  });
  const [leaderLoss = []] = UNAVAILABILITY_FAULTS.flatMap(
    (kind) => leaders.find(({ fault }) => fault === kind) ?? [],
  );
  const isLoss = UNAVAILABILITY_FAULTS.some((kind) => kind === main.fault);
  const next = isLoss ? [...followers.slice(0, 1), leaderLoss] : [leaderLoss, ...followers.slice(0, 1)];
  const byPreference = [main, pair, next.flat(), leaders, followers, ranked].flat();
  // with faults on several nodes, or unknown ones, only the scenario tells which nodes were hit, and when
  return firstOfEach(byPreference, (one) => [
    one.fault,
    one.target_role,
    (one.target_role === 'several' || one.fault === NOT_KNOWN) && one.scenario,
  ])
    .slice(1, MAX_RUNS)
    .sort((a, b) => a.target_role.localeCompare(b.target_role, 'en') || worstRunFirst(b, a));
}
