import { counted } from '../common/counted.js';
import { splitTable } from '../common/split-table.js';
import type { CheckedRun } from '../consistency/check-dataset.js';
import { countVerdicts } from '../results/derived/verdict-counts.js';
import { isAtLeastAsStrong } from '../vocabulary/models.js';
import { totalWrites, unreadableText } from './impact.js';
import { MEASURES, type MeasureName } from './measures.js';
import { joinWithCommas } from './phrases.js';
import { bareText, sumReading } from './readings.js';
import { countText } from './units.js';

/** The release, the scenario and the workload identify a row. */
const KEY_COLUMNS = 3;

export function verdictSummary(checkedRuns: readonly CheckedRun[]): string {
  const runRows = checkedRuns.flatMap(({ runRow, verdict, expected, reason }) =>
    runRow === null
      ? []
      : [{ ...runRow, consistency: verdict, consistency_expected: expected, consistency_reason: reason }],
  );
  // leave out the column `failed`, which is always 0 here: it counts runs without a verdict
  const rows = countVerdicts(runRows).map(({ failed: _, why, ...one }) => ({
    ...one,
    why: why.join('; ') || null,
  }));
  const table =
    rows.length === 0 ? '' : `\n${splitTable(Object.keys(rows[0] ?? {}), rows, { keyCount: KEY_COLUMNS })}`;
  const summary = `${table}${describeWrites(checkedRuns)}`;
  const invalidRuns = checkedRuns.filter(({ verdict }) => verdict === 'invalid');
  if (invalidRuns.length === 0) return summary;
  const lines = invalidRuns.map(
    ({ run_id, model, expected }) =>
      `  ${run_id}: ${isAtLeastAsStrong(model, expected) ? MEASURES.lost_writes.label : `${model}, not ${expected}`}\n`,
  );
  const verb = invalidRuns.length === 1 ? 'is' : 'are';
  return `${summary}\n${invalidRuns.length} of ${counted(checkedRuns.length, 'run')} ${verb} less consistent than expected:\n${lines.join('')}`;
}

/** “0 lost” only means something beside the number of writes that were verified, and is not said if any could not be read. */
function describeWrites(checkedRuns: readonly CheckedRun[]): string {
  const runs = checkedRuns.map(({ writes }) => writes);
  const { acknowledged, losingRuns } = totalWrites(runs);
  if (acknowledged === 0) return '';
  const sum = (name: MeasureName) => bareText(sumReading(runs, name));
  const inRuns = losingRuns > 0 ? ` (in ${counted(losingRuns, 'run')})` : '';
  const unreadable = unreadableText(runs);
  const unchecked = sumReading(runs, 'unverified_writes').value - sumReading(runs, 'unreadable_writes').value;
  const counts = joinWithCommas(
    (losingRuns > 0 || !unreadable) && `${sum('lost_writes')} lost${inRuns}`,
    unreadable,
    `${sum('verified_writes')} verified`,
    `${countText(unchecked)} that no later read could check`,
  );
  const causes = new Set(
    checkedRuns.flatMap(({ reason }) => /\bunreadable: (.*)/.exec(reason ?? '')?.[1] ?? []),
  );
  const lines = [
    `Of ${counted(acknowledged, 'acknowledged write')}: ${counts}`,
    ...[...causes].map((cause) => `Unreadable, because ${cause}`),
  ];
  return `\n${lines.join('\n')}\n`;
}
