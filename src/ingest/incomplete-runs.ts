import { UserError } from '../common/errors.js';
import { NOT_KNOWN } from '../dataset/schema.js';
import type { RunToIngest } from './run.js';

/**
 * Marks runs with problems as partial, unless they failed.
 * @throws UserError if a run is partial and `allowsPartial` is false
 */
export function markIncomplete(runs: readonly RunToIngest[], allowsPartial = false): void {
  for (const run of runs) {
    if (run.problems.length === 0 || run.row.status === 'failed') continue;
    run.row.status = 'partial';
    run.row.status_reason = run.problems.join('; ');
  }
  const incomplete = runs.filter(({ row }) => row.status === 'partial');
  if (incomplete.length > 0 && !allowsPartial) throw incompleteRunsError(incomplete, runs.length);
}

function incompleteRunsError(incomplete: readonly RunToIngest[], runCount: number): UserError {
  const lines = incomplete.map(({ folder, problems }) => `  ${folder}: ${problems.join('; ')}`);
  if (incomplete.some(looksWriteOnly)) {
    lines.push(
      'By default, dqlite-benchmark only writes, and leaves no query files. For such runs, add a column workload with the value kvwrite to the file of --mapping',
    );
  }
  return new UserError(
    `${incomplete.length} of ${runCount} runs are incomplete:\n${lines.join('\n')}\n--partial also ingests these runs, and marks them as partial`,
  );
}

function looksWriteOnly({ row, benchmarkFiles }: RunToIngest): boolean {
  return row.workload === NOT_KNOWN && benchmarkFiles.every(({ op }) => op === 'exec');
}
