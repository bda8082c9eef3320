import { capitalize } from '../../common/capitalize.js';
import { isMissing } from '../../frames/values.js';
import { PERCENTILE_LABELS } from '../../vocabulary/percentiles.js';
import { displayName } from '../../vocabulary/severity-units.js';
import type { Columns } from '../data/rows.js';

/** The default titles of the main columns of a dataset. */
const TITLES = new Map<string, string>([
  ['throughput_per_s', 'Throughput (requests/s)'],
  ['failed_per_s', 'Failed requests/s'],
  ['mean_ms', 'Mean latency (ms)'],
  ...Object.entries(PERCENTILE_LABELS).map(
    ([column, label]) => [column, `${capitalize(label)} (ms)`] as const,
  ),
  ['fault_label', 'Fault'],
  ['target_role', 'Fault on'],
  ['setting', 'Configuration'],
  ['trial', 'Trial'],
  ['workers', 'Workers'],
  ['latency_ms', 'Latency (ms)'],
  ['database', 'Database'],
  ['second', 'Time (s)'],
  ['due_s', 'Time (s)'],
  ['served', 'Served (requests/s)'],
  ['disruption_s', 'Outage (s)'],
  ['longest_gap_s', 'Longest gap (s)'],
  ['failover_s', 'Failover time (s)'],
  ['lost_writes', 'Lost writes'],
]);

/** Undefined unless the field is `severity`, and the rows that have one share its unit. */
export function severityTitle(field: string | undefined, columns: Columns): string | undefined {
  if (field !== 'severity') return undefined;
  const units = new Set(columns.get('severity_unit')?.filter((_, row) => columns.get(field)?.[row]));
  const [unit] = units;
  return units.size === 1 && !isMissing(unit) ? `Severity (${displayName(String(unit))})` : undefined;
}

/** Undefined for other columns and aggregates. The figures draw means under these titles, so a mean is not named. */
export function columnTitle(field = '', aggregate = 'mean'): string | undefined {
  const title = TITLES.get(field);
  if (aggregate === 'median') return title && `${title}, median`;
  return aggregate === 'mean' ? title : undefined;
}
