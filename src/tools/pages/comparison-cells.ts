import { packagePath } from '../../common/paths.js';
import { arrangeGlance, type Glance, glanceOf } from '../../format/failover/glance.js';
import type { Cell } from '../../format/matrix/columns.js';
import { cellsOf, downtimeMatrix, isCell, type Matrix } from '../../format/matrix/matrix.js';
import { withDataset } from '../../open/dataset.js';
import type { Queryable } from '../../results/core/query.js';
import type { Impact } from '../../results/derived/impacts.js';
import { type Return, returnsByRun } from '../../results/derived/returns.js';
import { FAULTS, faultDescription } from '../../vocabulary/faults.js';

/** The cells of `data/shipped/failover` and `data/shipped/restarts`. Where both have a cell, that of `restarts` counts. */
export interface Comparison {
  /** The faults on the leader. */
  matrix: Matrix;
  onAllNodes: Cell[];
  returns: ReadonlyMap<string, Return>;
  /** The first picture. */
  glance: Glance;
  datasetOf(cell: Impact): 'failover' | 'restarts';
}

/** Its load fell behind in most runs that lost the leader, so only the page has its rows, with their flags. */
const NOT_AT_A_GLANCE = 'MongoDB';
/** What the example stacks have set on their servers, which a dataset does not record. */
const TUNED: Readonly<Record<string, string>> = { 'Valkey with Sentinel': 'tuned to 5 s' };

export async function readComparison(): Promise<Comparison> {
  const failover = await withDataset(packagePath('data/shipped/failover'), answersOf);
  const restarts = await withDataset(packagePath('data/shipped/restarts'), answersOf);
  const ofRestarts = new Set(cellsOf(restarts.matrix).flatMap(({ runs }) => runs));
  return {
    matrix: joinMatrices(failover.matrix, restarts.matrix),
    onAllNodes: cellsOf(restarts.matrix)
      .filter(({ fault }) => faultDescription(fault)?.hitsAll)
      .sort((a, b) => a.system.localeCompare(b.system, 'en')),
    returns: restarts.returns,
    glance: joinGlances(failover.glance, restarts.glance),
    datasetOf: ({ runs }) => (ofRestarts.has(runs[0]!) ? 'restarts' : 'failover'),
  };
}

async function answersOf(data: Queryable) {
  return {
    matrix: await downtimeMatrix(data),
    glance: await glanceOf(data),
    returns: await returnsByRun(data),
  };
}

function joinMatrices(base: Matrix, preferred: Matrix): Matrix {
  const others = cellsOf(preferred);
  const rows = base.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => {
      if (!isCell(cell)) return cell;
      const { database, scenario, system, heading } = cell;
      const other = others.find((one) => one.database === database && one.scenario === scenario);
      return other ? { ...other, system, heading } : cell;
    }),
  }));
  return { ...base, rows };
}

/** Leaves out the rolling restart, which is planned maintenance like the handover, so that the picture can be read on a phone. */
function joinGlances(base: Glance, preferred: Glance): Glance {
  const byPlace = new Map(
    [...base.cells, ...preferred.cells].map((one) => [`${one.system}\n${one.fault}`, one]),
  );
  const cells = [...byPlace.values()].filter(
    ({ system, fault }) => !system.startsWith(NOT_AT_A_GLANCE) && fault !== FAULTS['rolling-restart'].label,
  );
  const withTuning = cells.map((one) => ({
    ...one,
    setup: [TUNED[one.system], one.setup].filter(Boolean).join('; '),
  }));
  return arrangeGlance(withTuning, []);
}
