// The faults on all roles of several systems, as `overview` shows them: the systems are columns, and share their rows.

import { capitalize, uncapitalize } from '../../../common/capitalize.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { barTable, columnsThatFit, labelWidth } from '../bar-table.js';
import type { BarRow } from '../bars/types.js';
import type { Strip } from '../layout/layout.js';
import { type DrawnStatistic, formatStatistic } from '../statistic.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { ownLoadWords } from './caption.js';
import { barAxis, barRow } from './cells.js';
import { type ChosenFaults, everyFault } from './choice.js';
import { rowLabels } from './labels.js';
import { cellsWithStatistic, withGapsBeforeBaselines } from './role-table.js';
import { type FaultRow, faultRows } from './rows.js';

/** More columns of several statistics would be too narrow for their titles. */
const MAX_MIXED_COLUMNS = 4;

/** The statistics stand side by side if there is room, and otherwise get a table each. */
export function systemTable(
  faults: ChosenFaults,
  statistics: readonly DrawnStatistic[],
  width: number,
): Strip[] {
  const systems = bySystem(everyFault(faults)).map(([first]) => first);
  const isRelative = faults.means.some(({ baseline }) => baseline);
  const labelOf = rowLabels(faults);
  const kinds = kindsIn(faults.means);
  const [firstKind = 'request', secondKind] = kinds;

  const sections = kinds.map((kind) => {
    const means = faults.means.filter((summary) => summary.kind === kind);
    const rows = faultRows({ ...faults, means, outages: [] }, labelOf, true);
    const named = kind === 'request' && !secondKind ? rows : withSection(`${kind}s`, rows);
    return { kind, rows: withGapsBeforeBaselines(named) };
  });
  const outageRows = withSection(
    `all requests${ownLoadWords(faults.outages, faults.means)}`,
    faultRows({ ...faults, means: [] }, labelOf, true),
  );
  const labelPx = labelWidth(
    [...sections.flatMap(({ rows }) => rows), ...outageRows].map((row) => barRow(row, [])),
    width,
  );

  function tableOf(shown: readonly DrawnStatistic[], hasOutages: boolean): Strip[] {
    const columns = shown.flatMap((statistic) =>
      systems.map((first) => ({ statistic, isRelative, kind: firstKind, system: systemKey(first), first })),
    );
    const rows: BarRow[] = sections.flatMap(({ kind, rows: ofKind }) => {
      const contents = columns.map((column) => ({ ...column, kind }));
      return ofKind.map((row) => barRow(row, contents));
    });
    if (hasOutages) rows.push(...outageRows.map((row) => barRow(row, columns.slice(0, systems.length))));
    const headed = columns.map(({ statistic, first }) => {
      const metric = { statistic, isRelative, kind: secondKind ? 'request' : firstKind } as const;
      const axis = barAxis(cellsWithStatistic(rows, columns, statistic), metric, faults.choices);
      const system = systemLabel(first, systems, faults.choices);
      return { title: statistics.length > 1 ? `${system}: ${formatStatistic(statistic)}` : system, axis };
    });
    return barTable(headed, rows, width, labelPx);
  }

  if (systems.length * statistics.length <= Math.min(MAX_MIXED_COLUMNS, columnsThatFit(width, labelPx)))
    return tableOf(statistics, true);
  return statistics.flatMap((statistic, index) => tableOf([statistic], index === 0));
}

/** Begins the rows with the name of their section, and repeats it in each heading: `Reads: fault on the leader`. */
function withSection(name: string, rows: readonly FaultRow[]): FaultRow[] {
  const isHeading = ({ items }: FaultRow) => items.length === 0;
  const named = rows.map((row) =>
    isHeading(row) ? { ...row, label: `${capitalize(name)}: fault ${uncapitalize(row.label)}` } : row,
  );
  const [first] = rows;
  return first && !isHeading(first) ? [{ label: capitalize(name), items: [] }, ...named] : named;
}
