import { groupBy } from '../../common/group.js';
import { meanOf } from '../../results/core/interval.js';
import { downtimeCurve, type Step } from '../../results/derived/downtime-curves.js';
import { type Impact, impacts, lostWrites, outageOf, worstFirst } from '../../results/derived/impacts.js';
import { losesLeaderOrPeer } from '../../results/derived/leader-losses.js';
import { comparableDurationS } from '../../results/derived/trials.js';
import { databaseKey, isStack } from '../../vocabulary/databases.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { MissingData, type Queryable } from './figure.js';
import { faultLabels, settingLabels, shortDatabaseLabels } from './labels.js';
import { faultVariantWords } from './words.js';

/** One fault on one system. */
export interface Cell extends Impact {
  /** The labels of its row and of its column. */
  system: string;
  heading: string;
  /** The settings that the column stands for, if any. */
  setting: string;
  curve: Step[];
}

/** A fault is left out unless some system loses writes, or is down for longer than this on average. */
const MIN_OUTAGE_S = 1;

const SOFTWARE = ['database', 'database_label', 'debian_release'] as const;
const SETTINGS = ['client_settings', 'node_settings'] as const;
type Field = (typeof SOFTWARE | typeof SETTINGS)[number];
type Place = Omit<Cell, 'curve'>;

/**
 * Returns the cells of the figure `databases` and of the page's matrix: a column for each fault, the worst first.
 * @throws MissingData if there is nothing to compare
 */
export async function comparedColumns(data: Queryable): Promise<Cell[][]> {
  const all = (await impacts(data)).filter((one) => one.fault !== NO_FAULT && outageOf(one));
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
  const withCurve = async (one: Place): Promise<Cell> => ({ ...one, curve: await downtimeCurve(data, one) });
  return Promise.all(columns.map((column) => Promise.all(column.map(withCurve))));
}

/** Returns the labels of the rows that these cells stand in, in their order. */
export function comparedSystems(cells: readonly Cell[]): string[] {
  return [...groupBy(cells, ({ system }) => system).values()].sort(mildestFirst).map(([one]) => one!.system);
}

/** Who brings a stack wants to see each loss of a node, also one that clients did not notice. */
function hurts(column: readonly Impact[]): boolean {
  const [worst] = column as [Impact];
  const isAskedFor = column.some((one) => isStack(one) && losesLeaderOrPeer(one));
  return isAskedFor || lostWrites(worst) > 0 || outageOf(worst)!.value > MIN_OUTAGE_S;
}

export function mildestFirst(a: readonly Impact[], b: readonly Impact[]): number {
  const meanOutage = (all: readonly Impact[]) => meanOf(all.map((one) => outageOf(one)!.value));
  return meanOutage(a) - meanOutage(b);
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
  const keepsApart = gaps(withSettingsInRows) === 0 && gaps(withSettingsInColumns) > 0;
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
      faultVariantWords(one),
      roleOf(one),
      one.severity,
      one.workload,
      comparableDurationS(one),
      settingLabel(asFault(one)),
    ].join('\n');
  // if a system met the same fault in several scenarios or campaigns, its worst stands for them
  const columns = [...groupBy(all.toSorted(worstFirst), faultKey).values()]
    .map((same) => [...groupBy(same, systemOf).values()].map(([worst]) => worst!))
    // no other figure tells what the loss of a node costs a system without a leader
    .filter((column) => column.length > 1 || column[0]!.leaderless);
  const faults = columns.filter(hurts).map(([one]) => asFault(one!));
  const faultLabel = faultLabels(faults, new Set(faults.map(({ target_role }) => target_role)).size > 1);
  return columns.map((column) =>
    column.map((one) => ({
      ...one,
      system: systemOf(one),
      setting: settingLabel(asFault(one)),
      heading: faultLabel(asFault(column[0]!)),
    })),
  );
}
