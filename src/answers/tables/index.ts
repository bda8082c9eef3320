import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { sumOf } from '../../results/core/interval.js';
import { MissingData } from '../../results/core/query.js';
import { repeats2022 } from '../../results/core/setting.js';
import { claims } from '../../results/derived/claims.js';
import { configurationKey } from '../../results/derived/configurations.js';
import { type Estimates, ratioEstimates } from '../../results/derived/estimates.js';
import { KINDS } from '../../results/derived/find-service-levels.js';
import { knownBugs } from '../../results/derived/known-bugs.js';
import { sweeps } from '../../results/derived/sweep.js';
import { countVerdicts, hasHistory, type RunCategory } from '../../results/derived/verdict-counts.js';
import { runWrites } from '../../results/derived/writes.js';
import { allRuns } from '../../results/runs/run.js';
import { NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { databaseLabels, faultLabels, settingLabels } from '../labels.js';
import {
  commaList,
  faultVariantWords,
  faultWords,
  severityWords,
  UNPAIRED_EXPLANATION,
  UNPAIRED_MARK,
} from '../words.js';
import { impactTable } from './impact.js';
import { settingTable } from './setting.js';
import type { Cell, FindingsTable } from './table.js';

const RATIO_NOTE = `Each ratio is estimated from all trials, and its 95 % interval is in brackets. “${UNPAIRED_MARK}” is ${UNPAIRED_EXPLANATION}.`;

/** The tables of dataset pages and reports, by name. */
export const FINDINGS_TABLES = {
  setting: settingTable,
  faults: {
    title: 'What each fault costs while it lasts',
    about: `Each value is a ratio: throughput or latency during the fault, divided by that in the same seconds of runs without a fault. “served” is the throughput, and “latency” is the 99th percentile. For example, 0.50 is half as much as without a fault. For open loops, throughput only counts the requests that succeeded within 1 s of being due. A latency cell says “failed” instead of a number if more than 1 in 100 requests never succeeded. In a row labelled “control”, the tool that injects the fault ran, but was set to have no effect. If a fault has such a row, each severity of the fault is compared with the control, not with runs without a fault. For faults that take the leader away, a separate table gives the disruption. ${RATIO_NOTE}`,
    rows: async (data) => {
      const all = (await ratioEstimates(data)).filter(({ fault }) => fault !== NO_FAULT);
      const labelOf = faultLabels(all);
      const kinds = KINDS.filter((kind) => all.some((one) => one.kind === kind));
      const sorted = all.toSorted(
        (a, b) =>
          (b.target_role ?? '').localeCompare(a.target_role ?? '', 'en') ||
          naturalOrder(faultWords(a.fault), faultWords(b.fault)) ||
          severityRank(a.fault, a.severity) - severityRank(b.fault, b.severity) ||
          naturalOrder(labelOf(a), labelOf(b)),
      );
      return [...groupBy(sorted, configurationKey).values()].map((same) => {
        return {
          fault: labelOf(same[0]!),
          'on the': same[0]!.target_role,
          trials: same[0]!.trials.length,
          ...Object.fromEntries(
            kinds.flatMap((kind) => {
              const ofKind = same.find((one) => one.kind === kind);
              return [
                [`${kind}s served`, ratioCell(ofKind, 'served')],
                [`${kind}s: latency`, ratioCell(ofKind, 'p99_ms')],
              ];
            }),
          ),
        };
      });
    },
  },
  recovery: impactTable, // pages have this name in their markers
  severities: {
    title: 'How hard a fault must be to hurt',
    about:
      'A request is late if it did not succeed within 1 s of being due. “for, s” is the length of the fault in seconds. The columns “reads late” and “writes late” have the share that was late during the fault. The last two columns have the share that was late between the lift and the end of the run.',
    rows: async (data) => {
      const all = await sweeps(data);
      const settingOf = settingLabels(all);
      const mixOf = ({ readShare }: (typeof all)[number]) =>
        Number.isNaN(readShare) ? '' : `${Math.round(100 * readShare)} % reads`;
      const hasSeveralMixes = new Set(all.map(mixOf)).size > 1;
      return all.flatMap((one) =>
        one.points.map(({ severity, trials, read, write, request }) => ({
          fault: commaList(
            faultWords(one.fault),
            severityWords({ ...one, severity }),
            hasSeveralMixes && mixOf(one),
            settingOf(one),
          ),
          'on the': one.target_role,
          'for, s': one.for_s,
          trials,
          'reads late': read?.during ?? null,
          'writes late': write?.during ?? null,
          'requests late': request?.during ?? null,
          'reads late after the lift': read?.after ?? null,
          'writes late after the lift': write?.after ?? null,
          'requests late after the lift': request?.after ?? null,
        })),
      );
    },
  },
  consistency: {
    title: 'Whether the answers to clients were consistent',
    about:
      'Each run is judged by the requests of its clients and the answers to them. Valid: the answers fit the consistency model that the scenario expects. Not tested: nothing was wrong, but no measurement shows that the fault took effect. Failed: the run could not be completed. `npm run check` judges the runs again, and shows the requests that make a run invalid.',
    rows: async (data) => {
      // Leave out failed runs that a rerun replaced. Keep runs that were replaced because other programs disturbed them: such a run is
      // complete, and may show an inconsistency.
      const runs = (await allRuns(data)).filter(
        (run) => hasHistory(run) && !(run.repeated && run.status === 'failed'),
      );
      const databaseOf = databaseLabels(runs);
      return [...groupBy(runs, (run) => commaList(faultVariantWords(run), databaseOf(run)))]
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
      'These bugs are known from dqlite’s documentation and issue trackers. “in dqlite” gives the affected versions, and a link to the bug. The campaign must find the bug in every affected release, and in no other. “found” says in how many runs the bug was recognised: by an error that a client got, by the kind of inconsistency, or by the last lines in the log of a node that crashed.',
    rows: async (data) => {
      const judged = await knownBugs(data);
      if (judged.length === 0) throw new MissingData('no run of a scenario that provokes a known bug');
      return judged.map(({ bug, counts, isAsExpected }) => ({
        bug: bug.about,
        'in dqlite': bug.source,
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
      'After each run, the rows in the cluster were counted. Fewer rows than acknowledged writes prove a loss. An equal number does not exclude a loss, because the row of an unacknowledged write can hide it. The column “refused” counts the writes that dqlite rejected because another write was in progress. This benchmark does not try them again.',
    rows: async (data) => {
      const faults = new Map((await allRuns(data)).map(({ run_id, fault }) => [run_id, fault]));
      const runs = (await runWrites(data)).filter(({ tried }) => tried > 0);
      return [...groupBy(runs, ({ run_id }) => faultWords(faults.get(run_id)!))]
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
  claims: {
    title: 'The claims of 2022',
    about: `We test each claim by one or more ratios, such as the throughput with a fault divided by the throughput without it. For each ratio, we chose a limit (“holds if”). A claim holds if the data show that all of its ratios meet their limits. It does not hold if the data show that one ratio misses its limit. Because many claims are tested at once, the tests are stricter than the printed intervals. A claim can therefore be undecided although its intervals meet the limits. The column “here” has our ratio. If we used another severity than the 2022 evaluation, the column “ratio” names it. ${RATIO_NOTE}`,
    rows: async (data) => {
      const judged = await claims(data);
      const runs = await allRuns(data);
      if (judged.every(({ verdict }) => verdict === 'not tested') || !runs.some(repeats2022)) return [];
      return judged.flatMap(({ claim, parts, verdict }) =>
        parts.map((part, i) => ({
          claim: i === 0 ? claim : '',
          // if we measured another severity than the 2022 evaluation did, ours is named too
          ratio: [part.words, ...part.substitutes.map(severityWords)].join('; here '),
          'in 2022': part.published.toFixed(2),
          'holds if': `${part.direction} ${part.bound.toFixed(2)}`,
          here: part.ours,
          verdict: i === 0 ? verdict : '',
        })),
      );
    },
  },
} as const satisfies Record<string, FindingsTable>;

function ratioCell(one: Estimates | undefined, measure: 'served' | 'p99_ms'): Cell {
  const ratio = one?.estimates[measure];
  return ratio === null ? 'failed' : (ratio ?? null);
}
