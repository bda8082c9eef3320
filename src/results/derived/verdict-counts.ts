import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { databaseLabel, type OfDatabase, releaseLabels } from '../../vocabulary/databases.js';
import { EXPECTED_MODEL } from '../../vocabulary/models.js';
import { releaseRank } from '../../vocabulary/releases.js';
import { RUN_WORKLOAD_NAMES, SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { sumOf } from '../core/interval.js';
import { isOwnLoad } from '../core/run-filters.js';

type VerdictColumn = 'fault_confirmed' | 'consistency' | 'consistency_expected' | 'consistency_reason';
type GroupColumn = 'database' | 'debian_release' | 'scenario' | 'workload';
export type JudgedRun = Pick<Row<'runs'>, GroupColumn | VerdictColumn> & OfDatabase;
export type RunCategory = ReturnType<typeof categoryOf>;

/** Whether a run was meant to record a history: it has a verdict, or a consistency model was expected of it, even if the run failed. */
export function hasHistory(run: JudgedRun): boolean {
  // a dataset only has the totals of slices
  if (run.workload === SLICED_WORKLOAD) return false;
  return run.consistency !== null || (run.consistency_expected !== null && !isOwnLoad(run));
}

export function countVerdicts(runs: readonly JudgedRun[]) {
  const releaseOf = releaseLabels(runs);
  const groups = groupBy(runs.filter(hasHistory), (run) =>
    [run.database, releaseOf(run), run.scenario, run.workload].join('\n'),
  );
  const counts = [...groups.values()].map((same) => {
    const { scenario, workload } = same[0]!;
    const count = (category: RunCategory) => same.filter((run) => categoryOf(run) === category).length;
    const reasons = same.flatMap(({ consistency, consistency_reason: reason }) => {
      if (reason === null || consistency === 'valid') return [];
      return consistency === 'unknown' ? reason.replace(/, so .*/, '') : shortReason(reason);
    });
    return {
      release: releaseOf(same[0]!) ?? 'not recorded',
      scenario,
      workload,
      expected: [...new Set(same.map((run) => run.consistency_expected ?? EXPECTED_MODEL))].join(', '),
      runs: same.length,
      valid: count('valid'),
      invalid: count('invalid'),
      unknown: count('unknown'),
      untested: count('untested'),
      failed: count('failed'),
      why: [...new Set(reasons), ...toleratedLoss(same)],
    };
  });
  return counts.sort(
    (a, b) =>
      releaseRank(a.release) - releaseRank(b.release) ||
      a.release.localeCompare(b.release, 'en') ||
      a.scenario.localeCompare(b.scenario, 'en') ||
      RUN_WORKLOAD_NAMES.indexOf(a.workload) - RUN_WORKLOAD_NAMES.indexOf(b.workload),
  );
}

/** A valid run can have lost writes. Tells how many, and why that is no broken promise. Both are in the reason of its verdict. */
function toleratedLoss(runs: readonly JudgedRun[]): string[] {
  const losses = runs.flatMap(({ consistency, consistency_reason: reason }) => {
    const found = consistency === 'valid' && /^lost write: ([\d,]+) [^,;]*(, which)?/.exec(reason ?? '');
    return found ? [{ writes: Number(found[1]!.replaceAll(',', '')), isAllowed: Boolean(found[2]) }] : [];
  });
  if (losses.length === 0) return [];
  const lost = `${counted(sumOf(losses.map(({ writes }) => writes)), 'lost write')} in ${counted(losses.length, 'run')}`;
  return losses.every(({ isAllowed }) => isAllowed)
    ? [`${lost}, which the documentation of ${databaseLabel(runs[0]!)} allows`]
    : [`${lost}, which the scenario tolerates`];
}

function categoryOf({ consistency, fault_confirmed }: JudgedRun) {
  if (consistency === null) return 'failed';
  // an invalid history proves a bug in the database, even if the fault was not confirmed
  return fault_confirmed === false && consistency !== 'invalid' ? 'untested' : consistency;
}

/** Shortens `stale read of 3: …` to `stale read`. If the client received an error, its text is added. */
function shortReason(reason: string): string {
  const [, error] = /was told “([^:”]+)/.exec(reason) ?? [];
  return reason.split(/ of |:/)[0]! + (error ? ` (“${error}”)` : '');
}
