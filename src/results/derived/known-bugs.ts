import { KNOWN_BUGS } from '../../vocabulary/known-bugs.js';
import { RELEASES } from '../../vocabulary/releases.js';
import { cached } from '../core/query.js';

/**
 * Counts, for each known bug and release, the runs of the bug's scenario and those in which the bug occurred. A run whose fault was not
 * confirmed counts only if the bug occurred. Bugs without any runs are left out.
 *
 * `isAsExpected`: every release has runs, and the bug occurred in all runs of the affected releases and in no other run.
 */
export const knownBugs = cached(async (data) => {
  const runs = await data.query<{ scenario: string; release: string; had_fault: boolean; messages: string }>(`
    SELECT scenario, debian_release AS release, fault_confirmed IS NOT false AS had_fault, concat_ws(chr(10), consistency_reason,
      (SELECT string_agg(DISTINCT error, chr(10)) FROM attempts WHERE attempts.run_id = runs.run_id),
      (SELECT string_agg(detail, chr(10)) FROM events WHERE events.run_id = runs.run_id AND event = 'node_exited')) AS messages
    FROM runs WHERE status = 'complete' AND coalesce(database, 'dqlite') = 'dqlite' AND run_id IN (SELECT run_id FROM attempts)`);
  return KNOWN_BUGS.flatMap((bug) => {
    const hasBug = ({ messages }: { messages: string }) => messages.includes(bug.symptom);
    const bugRuns = runs.filter((run) => run.scenario === bug.scenario && (run.had_fault || hasBug(run)));
    if (bugRuns.length === 0) return [];
    const counts = RELEASES.map((release) => {
      const releaseRuns = bugRuns.filter((run) => run.release === release);
      return { release, total: releaseRuns.length, withBug: releaseRuns.filter(hasBug).length };
    });
    const isAsExpected = counts.every(
      ({ release, total, withBug }) => total > 0 && withBug === (bug.releases.includes(release) ? total : 0),
    );
    return [{ bug, counts, isAsExpected }];
  });
});
