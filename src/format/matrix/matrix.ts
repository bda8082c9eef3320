import { databasesOf } from '../../results/core/one-database.js';
import type { Queryable } from '../../results/core/query.js';
import { excludedTrials, type Unmeasured } from '../../results/performance/excluded-trials.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseKey, setupLabel } from '../../vocabulary/databases.js';
import { NO_LEADER } from '../../vocabulary/events.js';
import { isHandover } from '../../vocabulary/node-losses.js';
import { formatNoTrials } from '../failed-runs.js';
import { shortDatabaseLabels } from '../labels.js';
import { NOT_MEASURED } from '../measures.js';
import { formatUnmeasured } from '../unmeasured-faults.js';
import { type Cell, comparedColumns, comparedSystems, familyOf, hostOf, isUsual } from './columns.js';

/** A place without runs. `missing` says why, such as `no leader`. It is empty in the row of a special fault. */
export interface Gap {
  missing: string;
}

export interface MatrixRow {
  system: string;
  /** Empty if it is not known. */
  client: string;
  /** The variants of one system have the same family, and stand together. */
  family: string;
  leaderless: boolean;
  /** Set in a further row below that of its system, for a fault that only few systems have. It is the label of that fault. */
  specialFault?: string;
  /** One for each column. */
  cells: (Cell | Gap)[];
}

export interface MatrixColumn {
  heading: string;
  /** Whether it is the handover or one of the five faults of `failover`. These come first, in a fixed order; then the worst comes first. */
  isUsual: boolean;
}

/** Systems by faults. The figure `databases` and the page both draw it; `words.ts` has its heading, notes and caption. */
export interface Matrix {
  rows: MatrixRow[];
  columns: MatrixColumn[];
  /** The databases of the dataset that have no row. */
  absent: string[];
  /** A sentence on the faults without a usable run, which may have no column. Empty if there are none. */
  unmeasured: string;
}

export const isCell = (place: Cell | Gap): place is Cell => 'curve' in place;

export const cellsOf = ({ rows }: Pick<Matrix, 'rows'>): Cell[] =>
  rows.flatMap(({ cells }) => cells.filter(isCell));

/** Returns the whole matrix, however large. @throws MissingData if the dataset has nothing to compare */
export async function downtimeMatrix(data: Queryable): Promise<Matrix> {
  const faults = await comparedColumns(data);
  const special = faults.filter((column) => hostOf(column, faults));
  const columns = faults.filter((column) => !special.includes(column));
  const runs = new Map((await allRuns(data)).map((run) => [run.run_id, run]));
  const { unmeasured } = await excludedTrials(data);
  const rows = comparedSystems(columns.flat()).flatMap((system): MatrixRow[] => {
    const cells = faults.flat().filter((one) => one.system === system);
    const clients = cells.flatMap(({ trials }) => trials.map(({ run_id }) => setupLabel(runs.get(run_id)!)));
    const row = {
      system,
      client: [...new Set(clients)].filter(Boolean).join(' or '),
      family: familyOf(cells[0]!),
      leaderless: cells.some(({ leaderless }) => leaderless),
    };
    const cellIn = (column: Cell[]) => cells.find((one) => column.includes(one));
    const gapIn = (column: Cell[]) => ({ missing: whyMissing(cells, column, unmeasured) });
    const furtherRows = special.filter(cellIn).map((fault) => ({
      ...row,
      specialFault: fault[0]!.heading,
      cells: columns.map((column) => (column === hostOf(fault, faults) ? cellIn(fault)! : { missing: '' })),
    }));
    return [{ ...row, cells: columns.map((column) => cellIn(column) ?? gapIn(column)) }, ...furtherRows];
  });
  const drawn = new Set(faults.flat().map(databaseKey));
  const known = await databasesOf(data);
  const absent = known.filter((one) => !drawn.has(databaseKey(one))).map(shortDatabaseLabels(known));
  return {
    rows,
    columns: columns.map((column) => ({ heading: column[0]!.heading, isUsual: isUsual(column) })),
    absent: [...new Set(absent)],
    unmeasured: formatUnmeasured(unmeasured),
  };
}

function whyMissing(
  row: readonly Cell[],
  column: readonly Cell[],
  unmeasured: readonly Unmeasured[],
): string {
  const attempted = unmeasured.find(({ run }) => {
    const hasSoftware = (cell: Cell) =>
      databaseKey(cell) === databaseKey(run) && cell.debian_release === run.debian_release;
    const hasFault = (cell: Cell) => cell.scenario === run.scenario && cell.severity === run.severity;
    const hasSettings = (cell: Cell) =>
      cell.client_settings === run.client_settings && cell.node_settings === run.node_settings;
    const withSettings = column.some(({ setting }) => setting)
      ? column
      : row.filter(({ setting }) => !setting);
    return row.some(hasSoftware) && column.some(hasFault) && withSettings.some(hasSettings);
  });
  if (attempted) return formatNoTrials({ rows: [], excluded: attempted.excluded });
  const needsLeader = column.some(({ fault }) => isHandover(fault));
  return needsLeader && row.some(({ leaderless }) => leaderless) ? NO_LEADER : NOT_MEASURED;
}
