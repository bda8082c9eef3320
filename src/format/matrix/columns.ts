import { groupBy } from '../../common/group.js';
import { meanOf } from '../../results/core/interval.js';
import { MissingData, type Queryable } from '../../results/core/query.js';
import { downtimeCurve, type Step } from '../../results/derived/downtime-curves.js';
import {
  hasOutage,
  type Impact,
  impacts,
  lostWrites,
  outageRank,
  worstFirst,
} from '../../results/derived/impacts.js';
import { losesLeaderOrPeer } from '../../results/derived/leader-losses.js';
import { comparableDurationS } from '../../results/derived/trials.js';
import type { ExcludedRun } from '../../results/performance/excluded-runs.js';
import { excludedTrials } from '../../results/performance/excluded-trials.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseKey, databaseLabel, isStack } from '../../vocabulary/databases.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { hasFlag } from '../../vocabulary/flags.js';
import { isSpecialCaseOf, lossPosition } from '../../vocabulary/node-losses.js';
import { FLAGGED, matrixOutage, type ShortOutage } from '../cells.js';
import { formatSystemFailures } from '../failed-runs.js';
import { lostInTrialsText } from '../impact.js';
import { faultAndRoleLabel, faultLabels, settingLabels, shortDatabaseLabels } from '../labels.js';
import { formatFaultVariant } from '../phrases.js';

/** One fault on one system. */
export interface Cell extends Impact {
  /** The labels of its row and of its column. */
  system: string;
  heading: string;
  /** The settings that the column stands for, if any. */
  setting: string;
  curve: Step[];
  /** Whether the load fell behind its schedule in a trial, which can add to a time. */
  isFlagged: boolean;
  excluded: ExcludedRun[];
  /** Such as `2 of 7 runs failed`, or empty. */
  failedRuns: string;
  /** `lost` is such as `509 lost in 2 of 10`, and empty if there is nothing to tell. */
  words: ShortOutage & { lost: string };
}

/** A fault is left out unless some system loses writes, or is down for longer than this on average. */
const MIN_OUTAGE_S = 1;

const SOFTWARE = ['database', 'database_label', 'debian_release'] as const;
const SETTINGS = ['client_settings', 'node_settings'] as const;
type Field = (typeof SOFTWARE | typeof SETTINGS)[number];
type Place = Omit<Cell, 'curve' | 'isFlagged' | 'excluded' | 'failedRuns' | 'words'>;

/**
 * Returns a column for each fault: the usual ones in their fixed order, and then the others, the worst first. To draw them, take
 * `downtimeMatrix` of `matrix.ts`, which arranges them in rows with their clients, and says why a place is empty.
 * @throws MissingData if there is nothing to compare
 */
export async function comparedColumns(data: Queryable): Promise<Cell[][]> {
  const all = (await impacts(data)).filter((one) => one.fault !== NO_FAULT && hasOutage(one));
  // open and closed loops have different measures, so they do not share a matrix
  const columns = [true, false]
    .map((isOpen) =>
      bestColumns(all.filter(({ arrivals }) => (arrivals === 'open') === isOpen)).filter(hurts),
    )
    .find(({ length }) => length > 0);
  if (!columns)
    throw new MissingData(
      `no fault that was measured with two databases, releases or settings, and cost over ${MIN_OUTAGE_S} s or a write`,
    );
  const place = (column: readonly Place[]) =>
    isUsual(column) ? lossPosition(column[0]!)! : Number.MAX_VALUE;
  const sorted = columns.toSorted((a, b) => place(a) - place(b));
  return Promise.all(sorted.map((column) => Promise.all(column.map((one) => cellOf(data, one)))));
}

async function cellOf(data: Queryable, one: Place): Promise<Cell> {
  const ids = new Set(one.trials.map(({ run_id }) => run_id));
  const isFlagged = (await allRuns(data)).some((run) => ids.has(run.run_id) && hasFlag(run, 'load_behind'));
  const outage = matrixOutage(one);
  const mean = `${outage.mean}${isFlagged ? FLAGGED : ''}`;
  const excluded = (await excludedTrials(data)).excludedFrom(one);
  const failedRuns = formatSystemFailures({ rows: one.trials, excluded });
  const remarks = failedRuns ? [...outage.remarks, failedRuns] : outage.remarks;
  const words = { ...outage, mean, remarks, lost: lostInTrialsText(one.runs) };
  return { ...one, isFlagged, excluded, failedRuns, words, curve: await downtimeCurve(data, one) };
}

/** The labels of the variants of a system begin with the same word: `MongoDB, w=1` and `MongoDB, majority`. */
export function familyOf(one: Impact): string {
  return databaseLabel(one).split(/[\s,]/)[0]!;
}

/**
 * Returns the labels of the rows that these cells stand in, in their order. The family with the shortest disruptions comes first. In a family,
 * the database with the shortest name does, because a variant adds to the name of the default: `etcd` and `etcd-keepalive`.
 */
export function comparedSystems(cells: readonly Cell[]): string[] {
  const meanS = (all: readonly Cell[]) => meanOf(all.map(outageRank));
  const mildestFirst = (a: readonly Cell[], b: readonly Cell[]) => meanS(a) - meanS(b);
  const nameLength = ([one]: readonly Cell[]) => one!.database?.length ?? 0;
  return [...groupBy(cells, familyOf).values()]
    .sort(mildestFirst)
    .flatMap((family) =>
      [...groupBy(family, ({ system }) => system).values()].sort(
        (a, b) => nameLength(a) - nameLength(b) || mildestFirst(a, b),
      ),
    )
    .map(([one]) => one!.system);
}

/** Whether a column is of the handover or of one of the five faults of `failover`. */
export function isUsual(column: readonly Place[]): boolean {
  return column.every(
    (one) => losesLeaderOrPeer(one) && !one.lifted && !one.setting && lossPosition(one) !== undefined,
  );
}

/**
 * A special case of a usual fault that at most half of its systems met gets no column. It stands in rows of its own, in the column of
 * the usual fault. Returns that column.
 */
export function hostOf<Column extends readonly Place[]>(column: Column, all: readonly Column[]) {
  const one = column[0]!;
  if (lossPosition(one) !== undefined || one.lifted) return undefined;
  return all.find(
    (other) =>
      isUsual(other) &&
      isSpecialCaseOf(one.fault, other[0]!.fault) &&
      other.some(
        ({ target_role, node_address }) =>
          target_role === one.target_role && node_address === one.node_address,
      ) &&
      other.length >= 2 * column.length,
  );
}

/** Who brings a stack, or compares databases, wants to see each loss of a node, also one that clients did not notice. */
function hurts(column: readonly Impact[]): boolean {
  const [worst] = column as [Impact];
  const isAskedFor =
    column.some(losesLeaderOrPeer) && (column.some(isStack) || new Set(column.map(databaseKey)).size > 1);
  return isAskedFor || lostWrites(worst) > 0 || outageRank(worst) > MIN_OUTAGE_S;
}

/** If several databases were each measured with the same settings, a setting gets columns, and the rows are only the databases. */
function bestColumns(all: readonly Impact[]): Place[][] {
  const withSettingsInRows = columnsOf(all, [...SOFTWARE, ...SETTINGS]);
  if (new Set(all.map(databaseKey)).size < 2) return withSettingsInRows;
  const withSettingsInColumns = columnsOf(all, SOFTWARE);
  const isComplete = withSettingsInColumns.flat().length >= withSettingsInRows.flat().length;
  const gaps = (columns: readonly Place[][]) =>
    columns.length * new Set(columns.flat().map(({ system }) => system)).size - columns.flat().length;
  // if each database has settings of its own, their columns would keep the databases apart
  const keepsApart = gaps(withSettingsInRows) < gaps(withSettingsInColumns);
  return isComplete && !keepsApart ? withSettingsInColumns : withSettingsInRows;
}

/**
 * Returns a column for each fault that was measured with several systems. The worst comes first, both of the columns and in each.
 * @param rowFields what tells the systems apart
 */
function columnsOf(all: readonly Impact[], rowFields: readonly Field[]): Place[][] {
  // labels name only what differs, so a field that is made equal in all is left out of them
  const without =
    (fields: readonly Field[]) =>
    (one: Impact): Impact => ({ ...one, ...Object.fromEntries(fields.map((name) => [name, all[0]![name]])) });
  // in a system without a leader, a node takes the role that the same scenario hit in the other systems
  const roleOf = (one: Impact) =>
    ((one.leaderless && all.find((other) => !other.leaderless && other.scenario === one.scenario)) || one)
      .target_role;
  const asFault = (one: Impact): Impact => ({ ...without(rowFields)(one), target_role: roleOf(one) });
  const asSystem = without(SETTINGS.filter((name) => !rowFields.includes(name)));
  const systemLabel = settingLabels(all.map(asSystem), ['workers', 'campaign'], true);
  const systemOf = (one: Impact) =>
    systemLabel(asSystem(one)) || (one.leaderless ? shortDatabaseLabels(all)(one) : '');
  const settingLabel = settingLabels(all.map(asFault), ['workers', 'campaign']);
  const faultKey = (one: Impact) =>
    [
      formatFaultVariant(one),
      roleOf(one),
      one.severity,
      one.workload,
      comparableDurationS(one),
      settingLabel(asFault(one)),
    ].join('\n');
  // if a system met the same fault in several scenarios or campaigns, its worst stands for them
  const ofFaults = [...groupBy(all.toSorted(worstFirst), faultKey).values()].map((same) =>
    [...groupBy(same, systemOf).values()].map(([worst]) => ({
      ...worst!,
      system: systemOf(worst!),
      setting: settingLabel(asFault(worst!)),
      heading: '',
    })),
  );
  // no other figure tells what the loss of a node costs a system without a leader
  const columns = ofFaults.filter(
    (column) => column.length > 1 || column[0]!.leaderless || hostOf(column, ofFaults),
  );
  const faults = columns.filter(hurts).map(([one]) => asFault(one!));
  const hasRoles = new Set(faults.map(({ target_role }) => target_role)).size > 1;
  const faultLabel = hasRoles ? faultLabels(faults, faultAndRoleLabel) : faultLabels(faults);
  return columns.map((column) => column.map((one) => ({ ...one, heading: faultLabel(asFault(column[0]!)) })));
}
