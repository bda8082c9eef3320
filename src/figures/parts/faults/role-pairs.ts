// The bars of `leader-or-follower`: for each fault, one for the leader above one for a follower.

import { capitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { formatFailedRequests } from '../../../format/failed-runs.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { levelKey } from '../../../results/derived/configurations.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { roleOf } from '../../../results/performance/order.js';
import { formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { barTable } from '../bar-table.js';
import type { BarCell, BarRow } from '../bars/types.js';
import { relabel } from '../choices.js';
import type { Strip } from '../layout/layout.js';
import { exactly } from '../layout/scale-estimate.js';
import { amountText, THROUGHPUT } from '../statistic.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { barAxis } from './cells.js';
import { baselinesOf, type ChosenFaults, everyFault, type FaultItem } from './choice.js';
import { rowLabels } from './labels.js';
import { barsOrRemark } from './role-table.js';
import { faultRows } from './rows.js';

/** Equal for the same fault on both roles of a system. */
export function pairKey(fault: FaultItem): string {
  return [systemKey(fault), formatFaultVariant(fault), levelKey(fault)].join();
}

export function rolePairs(faults: ChosenFaults, width: number): Strip[] {
  const { choices } = faults;
  const all = everyFault(faults);
  const metrics = kindsIn(faults.means).map(
    (kind) => ({ statistic: THROUGHPUT, kind, isRelative: true }) as const,
  );
  const labelOf = rowLabels(faults);
  const ordered = faultRows(faults, labelOf).flatMap(({ items, isBaseline }) => (isBaseline ? [] : items));
  const pairs = bySystem(ordered).flatMap((ofSystem) => [...groupBy(ofSystem, pairKey).values()]);
  const rows = pairs.flatMap((pair): BarRow[] => {
    const [first] = pair;
    if (!first) return [];
    // a relative limit has another amount on each role
    const label =
      new Set(pair.map(labelOf)).size > 1
        ? labelOf(first).replace(/ \(.*?\)/, ' of normal use')
        : labelOf(first);
    const bars = ['leader', 'follower'].map((role) => {
      const row = {
        label: relabel(choices, capitalize(role)),
        items: pair.filter((item) => roleOf(item) === role),
      };
      return barsOrRemark(row, metrics, systemKey(first));
    });
    return [
      { label: joinWithCommas(bySystem(all).length > 1 && systemLabel(first, all, choices), label) },
      ...bars,
    ];
  });

  // no row has the baseline, but the axes must reach it
  const cells: BarCell[] = [...rows.flatMap((row) => row.cells ?? []), { text: '', bar: exactly(100) }];
  const columns = metrics.map((metric) => {
    const [baseline, other] = baselinesOf(faults.means).filter(({ kind }) => kind === metric.kind);
    const rate = !other && baseline?.means.throughput_per_s;
    const title = rate
      ? joinWithCommas(`100% = ${amountText(THROUGHPUT, rate.value)}`, formatFailedRequests(baseline))
      : '';
    return { title: `${capitalize(metric.kind)}s`, axis: { ...barAxis(cells, metric, choices), title } };
  });
  return barTable(columns, rows, width);
}
