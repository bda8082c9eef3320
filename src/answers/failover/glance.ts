import { capitalize } from '../../common/capitalize.js';
import { meanOf, sumOf } from '../../results/core/interval.js';
import { MissingData, type Queryable } from '../../results/core/query.js';
import { isStated } from '../../results/core/setting.js';
import { hasOutage, type Impact, isNotBack } from '../../results/derived/impacts.js';
import { runsBySystem, type SystemRun, type SystemRuns } from '../../results/derived/system-runs.js';
import { faultDurationS, watchedS } from '../../results/derived/trials.js';
import { writeRates } from '../../results/derived/writes.js';
import { faultDescription, NO_EFFECT_SEEN } from '../../vocabulary/faults.js';
import { FLAGS, type Flag, hasFlag } from '../../vocabulary/flags.js';
import { FLAGGED, leadsWithNotBack, matrixOutage } from '../cell-words.js';
import { depthOf, disruptedRuns, NOT_BACK } from '../disruption-words.js';
import { totalWrites } from '../impact-words.js';
import { shortDatabaseLabels } from '../labels.js';
import { NOT_MEASURED } from '../measures.js';
import { meanOutage, sumReading } from '../readings.js';
import { numberText, SHORT_SECONDS, withUnit } from '../units.js';
import { LOSSES, type Loss, MEANINGS } from './losses.js';
import { faultRowsOf } from './rows.js';
import { setupWords, systemWords } from './system-words.js';

/** What may stand beside the number of a cell. */
export const MARKS = {
  '*': 'only some requests failed',
  '+': `${NOT_BACK} in some trials, which are left out`,
  '?': NO_EFFECT_SEEN,
} as const;

/** One fault on one system. */
export interface GlanceCell {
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
  /** `5.3 s` or `still down`. */
  text: string;
  /** The mean disruption of the trials that came back. Null if most did not. */
  seconds: number | null;
  /** For how long each trial that was not back went on after its fault. */
  waitedS: number[];
  marks: string;
  /** The flags that any of its trials has. */
  flags: Flag[];
  trials: number;
  /** The time in which the load makes as many writes as a trial lost, in the mean. */
  lostS: number;
  /** `14 s`, `all in fault`, `none`, `cannot tell` or `not measured`. */
  lost: string;
}

/** The first answer for each system, under the faults of `failover`. */
export interface Glance {
  /** The system that is back soonest after the first fault comes first. */
  systems: string[];
  faults: string[];
  cells: GlanceCell[];
  /** The systems that were left out, because they only vary the settings of another. */
  variants: string[];
}

export const NONE_LOST = 'none';
export const ALL_LOST = 'all in fault';
/** From this share of a time on, its lost writes only tell how long that time was. */
const MIN_WHOLE_SHARE = 0.9;
/** With more systems than this, only those with their usual settings have a row. */
const MAX_WITH_VARIANTS = 8;

/** @throws MissingData unless the dataset has faults of `failover`, each with one configuration for a system */
export async function glanceOf(data: Queryable): Promise<Glance> {
  const all = (await runsBySystem(data)).filter(({ runs }) => faultRowsOf(runs).size > 0);
  const labelOf = shortDatabaseLabels(all.map(({ runs }) => runs[0]!));
  // releases of one database only differ in their versions
  const label = ({ runs: [run] }: SystemRuns) =>
    all.filter(({ runs }) => labelOf(runs[0]!) === labelOf(run!)).length > 1
      ? systemWords(run!)
      : labelOf(run!);
  const nameOf = ({ runs }: SystemRuns) => runs[0]!.database;
  const variants = all.filter(
    (one) =>
      all.length > MAX_WITH_VARIANTS && all.some((usual) => nameOf(one)?.startsWith(`${nameOf(usual)}-`)),
  );
  const rates = await writeRates(data);
  const cells = all
    .filter((one) => !variants.includes(one))
    .flatMap((one) => cellsOf(one, label(one), rates));
  if (cells.length === 0) throw new MissingData('no run of a fault that `failover` makes');
  return arrangeGlance(cells, variants.map(label));
}

/** Puts cells in rows and columns, and marks those with a flag that not all of them have. */
export function arrangeGlance(all: readonly GlanceCell[], variants: string[]): Glance {
  const common = commonFlags(all);
  const cells = all.map((one) => {
    const isFlagged = one.flags.some((flag) => !common.includes(flag));
    return { ...one, marks: `${one.marks.replace(FLAGGED, '')}${isFlagged ? FLAGGED : ''}` };
  });
  const usual = Object.values(LOSSES).map(capitalize);
  const faults = [...new Set(cells.map(({ fault }) => fault))].sort(
    (a, b) => usual.indexOf(a) - usual.indexOf(b),
  );
  const firstS = (system: string) =>
    cells.find((one) => one.system === system && one.fault === faults[0])?.seconds ?? Number.MAX_VALUE;
  const systems = [...new Set(cells.map(({ system }) => system))].sort((a, b) => firstS(a) - firstS(b));
  return { systems, faults, cells, variants };
}

export const commonFlags = (cells: readonly GlanceCell[]): Flag[] =>
  (Object.keys(FLAGS) as Flag[]).filter((flag) => cells.every(({ flags }) => flags.includes(flag)));

/** Tells the lost writes of a system under its worst fault. It only has `none` if every fault shows that. */
export function lostOf({ cells }: Glance, system: string): Pick<GlanceCell, 'lost' | 'lostS'> {
  const own = cells.filter((one) => one.system === system);
  const [worst] = own.toSorted(
    (a, b) => b.lostS - a.lostS || Number(a.lost === NONE_LOST) - Number(b.lost === NONE_LOST),
  );
  return worst!;
}

function cellsOf(
  { runs, impacts }: SystemRuns,
  system: string,
  rates: ReadonlyMap<string, number>,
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
    const what = { system, setup: setupWords(own[0]!), fault: capitalize(fault), meaning, target, allDownS };
    return { ...what, ...outageOf(one, own), ...writesOf(one, rates) };
  });
}

function outageOf(one: Impact, runs: readonly SystemRun[]) {
  const notBack = one.runs.filter(isNotBack);
  const mean = leadsWithNotBack(one) ? undefined : meanOutage(one);
  const told = mean ? disruptedRuns(one.runs) : notBack;
  const { of, share } = depthOf(told);
  const marks = [
    told.length > 0 && (share || of !== 'requests') && '*',
    mean && notBack.length > 0 && '+',
    one.trials.some(isStated) && '?',
  ];
  return {
    text: matrixOutage(one).mean,
    seconds: mean?.value ?? null,
    waitedS: runs.filter(isNotBack).map(watchedS),
    marks: marks.filter(Boolean).join(''),
    flags: (Object.keys(FLAGS) as Flag[]).filter((flag) => runs.some((run) => hasFlag(run, flag))),
    trials: one.trials.length,
  };
}

function writesOf(one: Impact, rates: ReadonlyMap<string, number>): Pick<GlanceCell, 'lost' | 'lostS'> {
  const { runs, trials } = one;
  const { lost, verified, acknowledged } = totalWrites(runs);
  if (lost === 0) {
    if (acknowledged === 0) return { lost: NOT_MEASURED, lostS: 0 };
    return { lost: verified === acknowledged ? NONE_LOST : 'unclear', lostS: 0 };
  }
  const lostS = lost / sumOf(runs.map(({ run_id }) => rates.get(run_id) ?? 0));
  const hitsAll = faultDescription(one.fault)?.hitsAll;
  if (!hitsAll && lostS >= MIN_WHOLE_SHARE * meanOf(trials.map(watchedS))) return { lost: ALL_LOST, lostS };
  // a load that had begun earlier might have lost more
  const reachesStart = hitsAll && lostS >= MIN_WHOLE_SHARE * (one.inject_at_s ?? 0);
  const isBound = reachesStart || sumReading(runs, 'lost_writes').isBound;
  return { lost: withUnit(SHORT_SECONDS, numberText(SHORT_SECONDS, { value: lostS, isBound })), lostS };
}
