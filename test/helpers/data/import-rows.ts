// Writes what an import made of a table as lines of text, for the cases in test/import/table-cases.yml.

import type { RunToIngest } from '../../../src/ingest/run.js';

const rounded = (value: unknown) => (typeof value === 'number' ? Number(value.toPrecision(5)) : value);

function pairsOf(fields: object): string {
  const isStated = (value: unknown) => value !== null && value !== undefined && value !== 'unknown';
  return Object.entries(fields)
    .filter(([, value]) => isStated(value))
    .map(([name, value]) => `${name}=${rounded(value)}`)
    .join(' ');
}

/** Writes 5,5,5 as 5×3. */
function listOf(values: ArrayLike<number>): string {
  const texts = Array.from(values, rounded);
  return new Set(texts).size === 1 ? `${texts[0]}×${texts.length}` : texts.join();
}

export function linesOfRun({ row, totals = [], series, outage, log }: RunToIngest): string {
  const { database, scenario, fault, target_role, severity, severity_unit, workers, offered_per_s } = row;
  const description = pairsOf({
    database,
    scenario: scenario === 'baseline' ? null : scenario,
    ...(fault !== 'none' && { fault, target_role, severity, severity_unit }),
    workers,
    offered_per_s,
    settings: row.client_settings,
    failed: row.status === 'failed' || null,
    log: log ? true : null,
  });
  const intervals = (series?.kinds ?? []).map(({ kind, ...columns }) => {
    const lists = Object.entries(columns).map(([name, values]) => [name, listOf(values)]);
    return `${kind} ${pairsOf(Object.fromEntries(lists))}`;
  });
  const results = totals.map(({ kind, note, ...numbers }) => `${kind} ${pairsOf(numbers)}`);
  return [`${row.run_id} ${description}`.trim(), ...results, ...intervals, outage && pairsOf(outage)]
    .filter(Boolean)
    .join(' | ');
}
