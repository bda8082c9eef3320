// Groups the imported runs into configurations, and numbers their trials.

import { UserError } from '../common/errors.js';
import { groupBy } from '../common/group.js';
import { naturalOrder } from '../common/natural-order.js';
import type { RunToIngest } from './run.js';

/** A chosen limit. The time for summaries and figures grows with the square of this number. */
export const MAX_CONFIGURATIONS = 2000;

/** The largest INTEGER of DuckDB. */
const MAX_TRIAL = 2 ** 31 - 1;

function importedConfigurations(runs: readonly RunToIngest[]): RunToIngest[][] {
  const imported = runs.filter(({ row }) => row.source === 'imported');
  const byKey = groupBy(imported, ({ row }) =>
    [
      row.scenario,
      row.database,
      row.fault,
      row.target_role,
      row.severity,
      row.workers,
      row.client_settings,
      row.debian_release,
    ].join('\n'),
  );
  return [...byKey.values()];
}

/** @throws UserError if the imported runs have more configurations than summaries and figures can show */
export function requireFewConfigurations(runs: readonly RunToIngest[]): void {
  const firstRuns = importedConfigurations(runs).flatMap((trials) => trials.slice(0, 1));
  if (firstRuns.length <= MAX_CONFIGURATIONS) return;
  const [count, limit] = [firstRuns.length, MAX_CONFIGURATIONS].map((n) => n.toLocaleString('en-US'));
  throw new UserError(
    `${firstRuns[0]?.folder}: expected at most ${limit} configurations, received ${count}. They differ in ${varyingColumns(firstRuns)}\n` +
      'If a column is no parameter, add --columns ignore=NAME. Otherwise, choose some of the rows with --query',
  );
}

/** Returns `batch (500 values), fault (5 values)`, with the most values first. */
function varyingColumns(runs: readonly RunToIngest[]): string {
  const cells = runs.flatMap(({ row: { database, fault, target_role, severity, workers }, parameters }) =>
    Object.entries({ database, fault, target_role, severity, workers, ...parameters }),
  );
  const counts = [...groupBy(cells, ([name]) => name)].map(([name, ofColumn]) => ({
    name,
    count: new Set(ofColumn.map(([, value]) => value)).size,
  }));
  const varying = counts.filter(({ count }) => count > 1).sort((a, b) => b.count - a.count);
  return varying.map(({ name, count }) => `${name} (${count} values)`).join(', ') || 'their scenarios';
}

/** A run keeps its stated number, unless another trial has it too. The others get the lowest free numbers, in the order of their names. */
export function numberTrials(runs: readonly RunToIngest[]): void {
  for (const trials of importedConfigurations(runs)) {
    const taken = new Set<number>();
    const unnumbered: RunToIngest[] = [];
    for (const [number, same] of groupBy(trials, statedTrial)) {
      const [only, second] = same;
      if (number !== undefined && only && !second) {
        only.row.trial = number;
        taken.add(number);
      } else for (const run of same) unnumbered.push(run);
    }
    let next = 1;
    for (const { row } of unnumbered.sort((a, b) => naturalOrder(a.row.run_id, b.row.run_id))) {
      while (taken.has(next)) next++;
      row.trial = next++;
    }
  }
}

function statedTrial({ told }: RunToIngest): number | undefined {
  const trial = told?.trial ?? Number.NaN;
  return Number.isInteger(trial) && trial >= 0 && trial <= MAX_TRIAL ? trial : undefined;
}
