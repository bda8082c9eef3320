import { capitalize } from '../../common/capitalize.js';
import { MissingData, type Queryable } from '../../results/core/query.js';
import { isStated } from '../../results/core/run-filters.js';
import { hasOutage } from '../../results/derived/impacts.js';
import { runsBySystem, type SystemRun, type SystemRuns } from '../../results/derived/system-runs.js';
import { faultDurationS } from '../../results/derived/trials.js';
import { type ExcludedTrials, excludedTrials } from '../../results/performance/excluded-trials.js';
import { faultDescription } from '../../vocabulary/faults.js';
import { FLAGS, type Flag, hasFlag } from '../../vocabulary/flags.js';
import { formatNoTrials, formatSystemFailures } from '../failed-runs.js';
import { shortDatabaseLabels } from '../labels.js';
import { type OutageSummary, summarizeOutage } from '../outage-summary.js';
import { LOSSES, type Loss, MEANINGS } from './losses.js';
import { faultRowsOf } from './rows.js';
import { formatSetup, formatSystem } from './system.js';

/** One fault on one system. */
export interface GlanceCell extends OutageSummary {
  system: string;
  /** The client of the system, and what else decides its times. */
  setup: string;
  fault: string;
  /** What the fault does, if its name does not tell. */
  meaning: string | undefined;
  /** The role of the node that the fault hit, or `all`. */
  target: string;
  /** For how long the fault itself kept all nodes down, which is a part of the disruption. */
  allDownS: number | null;
  leaderless: boolean;
  /** The flags that any of its trials has. */
  flags: Flag[];
}

/** A fault of which a system has runs, but no usable one. */
interface GlanceGap {
  system: string;
  fault: string;
  /** Such as `3 runs failed`. */
  reason: string;
}

/** The first answer for each system, under the faults of `failover`. */
export interface Glance {
  /** The system that is back soonest after the first fault comes first. */
  systems: string[];
  faults: string[];
  cells: GlanceCell[];
  gaps: GlanceGap[];
  /** The systems that were left out, because they only vary the settings of another. */
  variants: string[];
}

/** With more systems than this, only those with their usual settings have a row. */
const MAX_WITH_VARIANTS = 8;

/** @throws MissingData unless the dataset has faults of `failover`, each with one configuration for a system */
export async function glanceOf(data: Queryable): Promise<Glance> {
  const all = (await runsBySystem(data)).filter(({ runs }) => faultRowsOf(runs).size > 0);
  const firstRuns = all.map(({ runs }) => firstRun(runs));
  const labelOf = shortDatabaseLabels(firstRuns);
  const label = ({ runs }: SystemRuns) => {
    const run = firstRun(runs);
    // releases of one database only differ in their versions
    const isAmbiguous = firstRuns.filter((other) => labelOf(other) === labelOf(run)).length > 1;
    return isAmbiguous ? formatSystem(run) : labelOf(run);
  };
  const nameOf = ({ runs }: SystemRuns) => firstRun(runs).database;
  const variants = all.filter(
    (one) =>
      all.length > MAX_WITH_VARIANTS && all.some((usual) => nameOf(one)?.startsWith(`${nameOf(usual)}-`)),
  );
  const excluded = await excludedTrials(data);
  const drawn = all.filter((system) => !variants.includes(system));
  const cells = drawn.flatMap((system) => cellsOf(system, label(system), excluded));
  const gaps = drawn.flatMap((system) => gapsOf(system, label(system), excluded));
  if (cells.length === 0) throw new MissingData('no run of a fault that `failover` makes');
  return arrangeGlance(cells, variants.map(label), gaps);
}

/** Puts cells in rows and columns. */
export function arrangeGlance(cells: GlanceCell[], variants: string[], gaps: GlanceGap[] = []): Glance {
  const places = [...cells, ...gaps];
  const usual = Object.values(LOSSES).map(capitalize);
  const faults = [...new Set(places.map(({ fault }) => fault))].sort(
    (a, b) => usual.indexOf(a) - usual.indexOf(b),
  );
  const firstFault = faults.find((fault) => cells.some((cell) => cell.fault === fault));
  const recovered = cells.filter(({ fault, isBound }) => fault === firstFault && !isBound);
  const firstS = (system: string) =>
    recovered.find((cell) => cell.system === system)?.seconds ?? Number.MAX_VALUE;
  const systems = [...new Set(places.map(({ system }) => system))].sort((a, b) => firstS(a) - firstS(b));
  return { systems, faults, cells, gaps, variants };
}

export const commonFlags = (cells: readonly GlanceCell[]): Flag[] =>
  (Object.keys(FLAGS) as Flag[]).filter((flag) => cells.every(({ flags }) => flags.includes(flag)));

export function losingSystems({ systems, cells }: Glance): string[] {
  return systems.filter((system) => cells.some((cell) => cell.system === system && cell.lostWrites > 0));
}

function cellsOf(
  { runs, impacts }: SystemRuns,
  system: string,
  { excludedFrom }: ExcludedTrials,
): GlanceCell[] {
  return [...faultRowsOf(runs)].flatMap(([scenario, fault]) => {
    const [one, other] = impacts.filter((each) => each.scenario === scenario && hasOutage(each));
    if (other) throw new MissingData('a fault of `failover` was measured with several loads or settings');
    if (!one) return [];
    const own = runs.filter(({ run_id }) => one.trials.some((trial) => trial.run_id === run_id));
    const target = faultDescription(one.fault)?.hitsAll ? 'all' : one.target_role;
    const allDownS = target === 'all' ? faultDurationS(one) : null;
    // the owner of a cluster names its faults, and may mean something else by them
    const meaning = one.runtime === 'attached' ? undefined : MEANINGS[scenario as Loss];
    const setup = formatSetup(firstRun(own));
    const what = { system, setup, fault: capitalize(fault), meaning, target, allDownS };
    const flags = (Object.keys(FLAGS) as Flag[]).filter((flag) => own.some((run) => hasFlag(run, flag)));
    const outage = summarizeOutage(one, [
      formatSystemFailures({ rows: one.trials, excluded: excludedFrom(one) }),
      one.trials.some(isStated) && 'fault not confirmed',
    ]);
    return { ...what, ...outage, leaderless: one.leaderless, flags };
  });
}

function gapsOf({ runs }: SystemRuns, system: string, { unmeasured }: ExcludedTrials): GlanceGap[] {
  const faultByScenario = faultRowsOf(runs);
  return unmeasured.flatMap(({ run, excluded }) => {
    const fault = faultByScenario.get(run.scenario);
    if (!fault || !runs.some(({ run_id }) => run_id === run.run_id)) return [];
    return { system, fault: capitalize(fault), reason: formatNoTrials({ rows: [], excluded }) };
  });
}

/** Systems and configurations are groups of runs, so each has at least one. */
function firstRun([run]: readonly SystemRun[]): SystemRun {
  if (!run) throw new Error('expected at least one run');
  return run;
}
