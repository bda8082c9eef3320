import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { type Estimate, sumOf } from '../../results/core/interval.js';
import { MissingData } from '../../results/core/query.js';
import { knownBugs } from '../../results/derived/known-bugs.js';
import { sweeps } from '../../results/derived/sweep.js';
import { countVerdicts, hasHistory, type RunCategory } from '../../results/derived/verdict-counts.js';
import { runWrites } from '../../results/derived/writes.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseLabels, settingLabels } from '../labels.js';
import { formatFault, formatFaultVariant, joinWithCommas, percent, severityWords } from '../phrases.js';
import { claimsTable } from './claims.js';
import { impactTable } from './impact.js';
import { meansTable, ratiosTable } from './performance.js';
import { seriesTable } from './series.js';
import { setupTable } from './setup.js';
import { statedOutagesTable } from './stated-outages.js';
import type { FindingsTable } from './table.js';

/** The tables of dataset pages and reports, by name. */
export const FINDINGS_TABLES = {
  setting: setupTable,
  faults: ratiosTable,
  performance: meansTable,
  recovery: impactTable, // pages have this name in their markers
  series: seriesTable,
  'stated-outages': statedOutagesTable,
  severities: {
    title: 'Late requests by fault severity',
    about:
      'A request is late if it did not succeed within 1 s of its scheduled time. “reads late” and “writes late” are the fractions that were late during the fault. “afterwards” is from the end of the fault to the end of the run.',
    rows: async (data) => {
      const all = await sweeps(data);
      const settingOf = settingLabels(all);
      const mixOf = ({ readShare }: (typeof all)[number]) =>
        Number.isNaN(readShare) ? '' : `${Math.round(100 * readShare)} % reads`;
      const hasSeveralMixes = new Set(all.map(mixOf)).size > 1;
      return all.flatMap((one) =>
        one.points.map(({ severity, trials, read, write, request }) => ({
          fault: joinWithCommas(
            formatFault(one.fault),
            severityWords({ ...one, severity }),
            hasSeveralMixes && mixOf(one),
            settingOf(one),
          ),
          target: one.target_role,
          'duration, s': one.for_s,
          trials,
          'reads late': lateCell(read?.during),
          'writes late': lateCell(write?.during),
          'requests late': lateCell(request?.during),
          'reads late afterwards': lateCell(read?.after),
          'writes late afterwards': lateCell(write?.after),
          'requests late afterwards': lateCell(request?.after),
        })),
      );
    },
  },
  consistency: {
    title: 'Consistency',
    about:
      'Each run is judged by the requests of its clients and their responses. Valid: the responses fit the consistency model that the scenario expects. Not tested: nothing was wrong, but no measurement shows that the fault took effect. Failed: the run could not be completed. `npm run check` judges the runs again, and shows the requests that make a run invalid.',
    rows: async (data) => {
      // Leave out failed runs that a rerun replaced. Keep runs that were replaced because other programs disturbed them: such a run is
      // complete, and may show an inconsistency.
      const runs = (await allRuns(data)).filter(
        (run) => hasHistory(run) && !(run.repeated && run.status === 'failed'),
      );
      const databaseOf = databaseLabels(runs);
      return [...groupBy(runs, (run) => joinWithCommas(formatFaultVariant(run), databaseOf(run)))]
        .toSorted(([a], [b]) => naturalOrder(a, b))
        .map(([fault, same]) => {
          const counts = countVerdicts(same);
          const sum = (category: RunCategory) => sumOf(counts.map((one) => one[category]));
          return {
            fault,
            valid: sum('valid'),
            invalid: sum('invalid'),
            unknown: sum('unknown'),
            'not tested': sum('untested'),
            failed: sum('failed'),
            'what was wrong': [...new Set(counts.flatMap(({ why }) => why))].join('; ') || null,
          };
        });
    },
  },
  'known-bugs': {
    title: 'Known bugs of dqlite',
    about:
      'These bugs are known from dqlite’s documentation and issue trackers. The campaign must find the bug in every affected release, and in no other. “found” says in how many runs the bug was recognised: by an error that a client got, by the kind of inconsistency, or by the last lines in the log of a node that crashed.',
    rows: async (data) => {
      const judged = await knownBugs(data);
      if (judged.length === 0) throw new MissingData('no run of a scenario that provokes a known bug');
      return judged.map(({ bug, counts, isAsExpected }) => ({
        bug: bug.about,
        'affected versions': bug.source,
        scenario: `\`${bug.scenario}\``,
        expected: bug.releases.join(', '),
        found: counts.map(({ release, withBug, total }) => `${release} ${withBug} of ${total}`).join(', '),
        'as expected': isAsExpected ? 'yes' : 'no',
      }));
    },
  },
  writes: {
    title: 'Writes of the 2022 benchmark',
    about:
      'After each run, the rows in the cluster were counted. Fewer rows than acknowledged writes prove a loss. An equal number does not exclude a loss, because the row of an unacknowledged write can hide it. The column “refused” counts the writes that dqlite rejected because another write was in progress. The benchmark then continues with another key.',
    rows: async (data) => {
      const faults = new Map((await allRuns(data)).map((run) => [run.run_id, formatFaultVariant(run)]));
      const runs = (await runWrites(data)).filter(({ tried }) => tried > 0);
      return [...groupBy(runs, ({ run_id }) => faults.get(run_id)!)]
        .toSorted(([a], [b]) => naturalOrder(a, b))
        .map(([fault, same]) => {
          const runsWithCount = same.filter(({ rows_found }) => rows_found !== null);
          return {
            fault,
            runs: same.length,
            acknowledged: sumOf(same.map((run) => run.acknowledged)),
            refused: sumOf(same.map((run) => run.locked)),
            'runs with missing rows':
              runsWithCount.length > 0 ? runsWithCount.filter(({ lost }) => lost > 0).length : null,
          };
        });
    },
  },
  claims: claimsTable,
} as const satisfies Record<string, FindingsTable>;

/** A fraction of the requests, which is no ratio to a baseline: only none is 0 %, and only all are 100 %. */
function lateCell(late?: Estimate | null): string | null {
  if (!late) return null;
  if (late.low === null || late.high === null) return percent(late.value);
  return `${percent(late.value)} (${percent(late.low).replace(' %', '')} to ${percent(late.high)})`;
}
