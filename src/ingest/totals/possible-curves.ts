// The points of a load curve are read as trials if their table has no column for the load.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { number } from '../../common/quantities.js';
import { NOT_KNOWN } from '../../dataset/schema.js';
import type { RunToIngest } from '../run.js';
import type { TotalsLocation } from './find.js';

/** A chosen limit on the highest throughput of a configuration's trials, over the lowest. */
const MAX_SPREAD = 3;

/** Names the first configuration without a load whose unnumbered trials differ widely. A run that served nothing is no point of a curve. */
export function possibleCurveNotes(
  runs: readonly RunToIngest[],
  locations: readonly TotalsLocation[],
): string[] {
  const unnumbered = new Set(locations.filter(({ run }) => run.isUnnumbered).map(({ name }) => name));
  const trials = runs
    .filter(({ row }) => unnumbered.has(row.run_id) && !row.workers && row.arrivals !== 'open')
    .flatMap(({ folder, row, totals = [] }) =>
      totals.flatMap(({ kind, throughput_per_s: rate }) =>
        rate ? { folder, name: nameOf(row), kind, rate } : [],
      ),
    );
  const configurations = groupBy(trials, ({ folder, name, kind }) => [folder, name, kind].join('\n'));
  const [first, ...others] = [...configurations.values()].flatMap((same) => {
    const rates = same.map(({ rate }) => rate);
    const [lowest, highest] = [Math.min(...rates), Math.max(...rates)];
    if (!same[0] || highest <= MAX_SPREAD * lowest) return [];
    return `the ${same.length} trials of “${same[0].name}” range from ${number(lowest)} to ${number(highest)} ${same[0].kind}s/s`;
  });
  if (!first) return [];
  const more = others.length > 0 ? ` (and ${counted(others.length, 'more such case')})` : '';
  return [
    `${first}${more}. They are averaged, but may be the points of a load curve. If so, name the load with --columns workers=NAME or rate=NAME. If not, number them in a column trial`,
  ];
}

function nameOf(row: RunToIngest['row']): string {
  const settings = Object.entries(JSON.parse(row.client_settings ?? '{}')).map((pair) => pair.join('='));
  const parts = [
    row.database !== NOT_KNOWN && row.database,
    row.debian_release,
    row.scenario.replace(`${row.fault}-${row.target_role}`, `${row.fault}, ${row.target_role}`),
    row.severity?.toString(),
    ...settings,
  ];
  return parts.filter(Boolean).join(', ');
}
