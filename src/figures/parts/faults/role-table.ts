// The faults on all roles in one table of bars, as `overview` shows them.

import { capitalize } from '../../../common/capitalize.js';
import { systemKey } from '../../../results/derived/systems.js';
import { barTable } from '../bar-table.js';
import type { BarCell, BarColumn, BarRow } from '../bars/types.js';
import { type Choices, relabel } from '../choices.js';
import type { Strip } from '../layout/layout.js';
import { axisNames, type DrawnStatistic, formatMetric } from '../statistic.js';
import { kindsIn } from '../text/operation-types.js';
import { type BarMetric, barAxis, barRow } from './cells.js';
import { type ChosenFaults, everyFault, isRemark } from './choice.js';
import { rowLabels } from './labels.js';
import { type FaultRow, faultRows } from './rows.js';

/** Draws the faults of one system, with a column for each statistic and operation type. */
export function roleTable(
  faults: ChosenFaults,
  statistics: readonly DrawnStatistic[],
  width: number,
): Strip[] {
  const isRelative = faults.means.some(({ baseline }) => baseline);
  const kinds = kindsIn(faults.means);
  const metrics = statistics.flatMap((statistic) => kinds.map((kind) => ({ statistic, kind, isRelative })));
  const rows = rowsOf(faults, metrics);
  const columns = metrics.map((metric) => {
    // The columns of one statistic get the same scale.
    const cells = cellsWithStatistic(rows, metrics, metric.statistic);
    return columnOf(metric, cells, faults.choices);
  });
  return barTable(columns, rows, width);
}

function rowsOf(faults: ChosenFaults, metrics: readonly BarMetric[]): BarRow[] {
  const [system = ''] = everyFault(faults).map(systemKey);
  const rows = withGapsBeforeBaselines(faultRows(faults, rowLabels(faults), true));
  return rows.map((row) => barsOrRemark(row, metrics, system));
}

/** The gap shows that a baseline belongs to the bars below it, and not to those above. */
export function withGapsBeforeBaselines(rows: readonly FaultRow[]): FaultRow[] {
  return rows.flatMap((row, index) =>
    row.isBaseline && rows[index - 1]?.items.length ? [{ label: ' ', items: [] }, row] : row,
  );
}

export function barsOrRemark(row: FaultRow, metrics: readonly BarMetric[], system: string): BarRow {
  const [item] = row.items;
  if (item && isRemark(item)) return { label: row.label, cells: [], remark: item.text };
  const columns = metrics.map((metric) => ({ ...metric, system }));
  return barRow(row, columns);
}

export function cellsWithStatistic(
  rows: readonly BarRow[],
  metrics: readonly BarMetric[],
  statistic: DrawnStatistic,
): BarCell[] {
  return rows.flatMap(({ cells = [] }) =>
    cells.filter((_, index) => metrics[index]?.statistic === statistic),
  );
}

function columnOf(metric: BarMetric, cells: readonly BarCell[], choices: Choices): BarColumn {
  const { statistic, kind, isRelative } = metric;
  const defaultTitle = capitalize(formatMetric(statistic, kind));
  const title = relabel(choices, defaultTitle, ...axisNames(statistic, kind, isRelative));

  const axis = barAxis(cells, metric, choices);
  if (!isRelative) return { title, axis };
  // The title of a relative axis would only repeat the column's.
  return { title, axis: { ...axis, title: axis.isLog ? 'log scale' : '' } };
}
