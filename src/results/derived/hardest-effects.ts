import { groupBy } from '../../common/group.js';
import { releaseOf } from '../../vocabulary/databases.js';
import { faultDescription, severityRank } from '../../vocabulary/faults.js';
import { sumOf } from '../core/interval.js';
import { keepOneDatabase, repeats2022, SETTING_COLUMNS } from '../core/setting.js';
import { isControl } from './baseline.js';
import type { Configuration } from './configurations.js';
import type { Effect } from './effects.js';
import { estimatesCsv, type Measure } from './estimates.js';
import type { LeaderOutage } from './impacts.js';
import { causesLeaderLoss } from './leader-losses.js';
import { matchesFaultAndRole, matchesPublished, type PublishedValue } from './published.js';

/** A fault at one severity on one role. If the fault took the leader away, `loss` has the outage, and `effects` is empty. */
export interface FaultRow {
  configuration: Configuration;
  effects: readonly Effect[];
  loss: LeaderOutage | null;
  /** What the 2022 evaluation published for this fault, possibly at another severity. */
  published: PublishedValue | null;
}

/**
 * Returns one row for each kind of fault on a role, all from one database. The faults of the 2022 evaluation come first, in their
 * published order. Next come the other faults, with the worst effect first. Faults that took the leader away form a separate, last group.
 *
 * A row shows the severity that was used in 2022 if possible, and otherwise the hardest. If a fault was measured with several
 * workloads or other settings, the row uses the settings that have the most trials in the dataset.
 */
export function hardestEffects(
  effects: readonly Effect[],
  losses: readonly LeaderOutage[],
  role: 'leader' | 'follower',
  published: readonly PublishedValue[],
): FaultRow[] {
  const measurements = keepOneDatabase<Effect | LeaderOutage>([
    ...effects,
    ...losses.filter(causesLeaderLoss),
  ]);
  // group by configuration. Its estimates for reads and for writes refer to the same `trials` array, so that array serves as the key
  const all = [...groupBy(measurements, ({ trials }) => trials).values()].map((same): FaultRow => {
    const [configuration] = same as [Effect | LeaderOutage];
    const loss = 'recovered' in configuration ? configuration : null;
    return { configuration, effects: loss ? [] : (same as Effect[]), loss, published: null };
  });
  const trialCounter = (keyOf: (row: FaultRow) => unknown) => {
    const groups = groupBy(all, keyOf);
    return (row: FaultRow) =>
      sumOf(groups.get(keyOf(row))!.map(({ configuration }) => configuration.trials.length));
  };
  const settingTrials = trialCounter(({ configuration }) =>
    [...SETTING_COLUMNS, 'workers' as const].map((name) => configuration[name]).join('\n'),
  );
  const releaseTrials = trialCounter(({ configuration }) => releaseOf(configuration));
  const rankOf = ({ configuration: { fault, severity } }: FaultRow) => severityRank(fault, severity);
  const roleRows = all.filter(({ configuration: one }) => one.target_role === role && !isControl(one));
  // some faults count as another kind if they were lifted: a lifted crash is a “Crash and restart”
  const faultKindOf = ({ configuration: { fault, lifted } }: FaultRow) =>
    (lifted && faultDescription(fault)?.liftedLabel) || fault;
  const rows = [...groupBy(roleRows, faultKindOf).values()].map((same): FaultRow => {
    const rowsLike2022 = same.filter(({ configuration }) => repeats2022(configuration));
    const findPublished = (matches: typeof matchesPublished) =>
      published.find((value) => rowsLike2022.some(({ configuration }) => matches(configuration, value)));
    const exactValue = findPublished(matchesPublished);
    const exactRow = rowsLike2022
      .toSorted((a, b) => settingTrials(b) - settingTrials(a))
      .find(({ configuration }) => exactValue && matchesPublished(configuration, exactValue));
    const value = exactValue ?? findPublished(matchesFaultAndRole) ?? null;
    const [fallbackRow] = (value ? rowsLike2022 : same).toSorted(
      (a, b) =>
        settingTrials(b) - settingTrials(a) || releaseTrials(b) - releaseTrials(a) || rankOf(b) - rankOf(a),
    );
    return { ...(exactRow ?? fallbackRow!), published: value };
  });
  const position = ({ published: value }: FaultRow) => (value ? published.indexOf(value) : published.length);
  const mildness = ({ effects, loss }: FaultRow) =>
    loss ? Number.MAX_VALUE : Math.min(...effects.map(({ estimates }) => estimates.served?.value ?? 0));
  return rows.sort((a, b) => position(a) - position(b) || mildness(a) - mildness(b));
}

export function effectsCsv(rows: readonly FaultRow[], ...measures: Measure[]): Record<string, string> {
  const effects = rows.flatMap((row) => row.effects);
  const losses = rows.flatMap(({ loss }) => loss ?? []);
  // faults share the rows of their baseline
  const unique = [
    ...new Map(effects.flatMap((one) => one.rows).map((row) => [JSON.stringify(row), row])).values(),
  ];
  return estimatesCsv(
    [{ rows: unique }, ...losses],
    ...measures,
    'disruption_s',
    'downtime_s',
    'longest_gap_s',
    'lost_writes',
  );
}
