// The faults on all roles in one table of bars, as `overview` shows them.

import { capitalize, uncapitalize } from '../../../common/capitalize.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { barTable } from '../bar-table.js';
import type { BarCell, BarColumn, BarRow } from '../bars/types.js';
import { type Choices, relabel } from '../choices.js';
import type { Strip } from '../layout/layout.js';
import { axisNames, type DrawnStatistic, formatMetric } from '../statistic.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { type BarMetric, barAxis, barRow } from './cells.js';
import { type ChosenFaults, everyFault, filterFaults, isRemark } from './choice.js';
import { rowLabels } from './labels.js';
import { type FaultRow, faultRows } from './rows.js';

/** Draws a column for each statistic and operation type, and a section for each system. */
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

const BLANK_ROW: BarRow = { label: ' ' };

function rowsOf(faults: ChosenFaults, metrics: readonly BarMetric[]): BarRow[] {
  const labelOf = rowLabels(faults);
  const systems = bySystem(everyFault(faults)).map(([first]) => first);
  const rows: BarRow[] = [];
  for (const system of systems) {
    const key = systemKey(system);
    const name = systems.length > 1 ? systemLabel(system, systems, faults.choices) : '';
    const { means, outages } = filterFaults(faults, (item) => systemKey(item) === key);
    for (const row of faultRows({ ...faults, means, outages }, labelOf, true)) {
      // The gap shows that a baseline does not belong to the heading above it.
      if (row.isBaseline && rows.length > 0) rows.push(BLANK_ROW);
      rows.push(barsOrRemark(withSystemName(row, name), metrics, key));
    }
  }
  return rows;
}

/** Only baselines and headings name their system. */
function withSystemName(row: FaultRow, systemName: string): FaultRow {
  const startsSection = row.isBaseline || row.items.length === 0;
  if (!systemName || !startsSection) return row;
  return { ...row, label: `${systemName}: ${uncapitalize(row.label)}` };
}

export function barsOrRemark(row: FaultRow, metrics: readonly BarMetric[], system: string): BarRow {
  const [item] = row.items;
  if (item && isRemark(item)) return { label: row.label, cells: [], remark: item.text };
  const columns = metrics.map((metric) => ({ ...metric, system }));
  return barRow(row, columns);
}

function cellsWithStatistic(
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
  const defaultTitle = capitalize(formatMetric(statistic, kind)).replace('P99', 'p99');
  const aliases = [...axisNames(statistic, kind, true), ...axisNames(statistic, kind)];
  const title = relabel(choices, defaultTitle, ...aliases);

  const axis = barAxis(cells, metric, choices);
  if (!isRelative) return { title, axis };
  // The title of a relative axis would only repeat the column's.
  return { title, axis: { ...axis, title: axis.isLog ? 'log scale' : '' } };
}
