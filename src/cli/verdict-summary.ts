import { counted } from '../common/counted.js';
import { textTable } from '../common/table.js';
import type { CheckedRun } from '../consistency/check-dataset.js';
import { countVerdicts } from '../results/derived/verdict-counts.js';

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
  const table = rows.length === 0 ? '' : `\n${textTable(Object.keys(rows[0]!) as 'why'[], rows)}`;
  const invalidRuns = checkedRuns.filter(({ verdict }) => verdict === 'invalid');
  if (invalidRuns.length === 0) return table;
  const lines = invalidRuns.map(({ run_id, model, expected }) => `  ${run_id}: ${model}, not ${expected}\n`);
  const verb = invalidRuns.length === 1 ? 'is' : 'are';
  return `${table}\n${invalidRuns.length} of ${counted(checkedRuns.length, 'run')} ${verb} less consistent than expected:\n${lines.join('')}`;
}
