import { counted } from '../../common/counted.js';
import { textTable } from '../../common/table.js';
import type { Queryable } from '../../results/core/query.js';
import type { Impact } from '../../results/derived/impacts.js';
import { runsBySystem, type SystemRun, type SystemRuns } from '../../results/derived/system-runs.js';
import { EXPECTED_MODEL } from '../../vocabulary/models.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { timeCell } from '../cell-words.js';
import { meanDisruptionWords } from '../disruption-words.js';
import { lostOfAllText, totalWrites, unreadableText } from '../impact-words.js';
import { type Circumstances, headingOf, MEASURES, type MeasureName, NOT_MEASURED } from '../measures.js';
import { meanAndRangeText, meanReading } from '../readings.js';
import { countText } from '../units.js';
import { clientErrors } from './client-errors.js';
import { LOSS_NAMES, LOSSES } from './losses.js';
import { notesOn } from './notes.js';
import { clientWords, systemWords } from './system-words.js';

/** Returns a table for each system: what each loss of the leader cost its clients. */
export async function failoverTables(data: Queryable): Promise<string> {
  const tables: string[] = [];
  for (const system of await runsBySystem(data))
    tables.push(systemTable(system, await clientErrors(data, system.impacts)));
  return tables.join('\n');
}

function systemTable({ runs, impacts }: SystemRuns, errors: readonly string[]): string {
  // a run that failed may lack the versions
  const run = runs.find(({ status }) => status === 'complete') ?? runs[0]!;
  const hasLeader = run.target_role === 'leader';
  const hit = hasLeader ? 'the leader' : 'the first node';
  // only a stack's own load can be a closed loop
  const times = [run.arrivals === 'closed' ? 'longest_gap_s' : 'downtime_s', 'failover_s'] as const;
  const circumstances = { ...run, leaderless: !hasLeader };
  const isOwnLoad = run.workload === OWN_WORKLOAD;
  const hasTrials = runs.some(({ trial }) => trial > 1);
  const rows = LOSS_NAMES.filter((loss) => runs.some(({ scenario }) => scenario === loss)).map(
    (loss): Record<string, string | number> => {
      const impact = impacts.find(({ scenario }) => scenario === loss);
      return {
        [hit]: LOSSES[loss],
        [headingOf('disruption_s')]:
          (impact && meanDisruptionWords(impact, { withRange: true })) ?? NOT_MEASURED,
        ...Object.fromEntries(times.map((name) => [headingOf(name), timeText(impact, name, circumstances)])),
        [headingOf('lost_writes')]: lostCell(impact),
        ...(!isOwnLoad && { verified: verifiedCell(impact) }),
        ...(hasTrials && { trials: impact?.trials.length ?? 0 }),
      };
    },
  );
  const rate =
    run.offered_per_s === null ? '' : `${counted(Math.round(run.offered_per_s), 'request')} a second. `;
  const load = isOwnLoad && rate ? `It was asked for ${rate}` : rate;
  const lines = [
    `${systemWords(run)}, through ${clientWords(run)}`,
    isOwnLoad ? 'This load records no keys, so the system’s promises are not checked.' : promiseWords(run),
    `${load}${hasTrials ? 'Times are the mean of the trials that came back, with their range. Writes are of all trials.' : 'One run for each fault.'}`,
    '',
    textTable(Object.keys(rows[0]!), rows).trimEnd(),
  ];
  const failover = MEASURES.failover_s;
  const noFailover = hasLeader
    ? []
    : [`No ${failover.label}, because ${failover.missing(circumstances).why}.`];
  const notes = [...errors, ...noFailover, ...notesOn({ runs, impacts })];
  return `${[...lines, ...(notes.length > 0 ? ['', ...notes] : [])].join('\n')}\n`;
}

function promiseWords({ consistency_expected, may_lose_writes }: SystemRun): string {
  const model = consistency_expected ?? EXPECTED_MODEL;
  const reads = model === 'none' ? 'reads may be stale' : model;
  return `Its promise: ${reads}; acknowledged writes ${may_lose_writes ? 'may be lost' : 'stay'}.`;
}

function timeText(impact: Impact | undefined, name: MeasureName, run: Circumstances): string {
  return impact ? (timeCell(impact, name) ?? MEASURES[name].missing(run).text) : NOT_MEASURED;
}

function lostCell(impact: Impact | undefined): string {
  const { lost, verified } = totalWrites(impact?.runs ?? []);
  if (!impact || lost + verified === 0) return unreadableText(impact?.runs ?? []) || NOT_MEASURED;
  const mean = meanReading(impact, 'lost_writes');
  const spread = mean && mean.trials > 1 && lost > 0 ? `; a trial: ${meanAndRangeText(mean)}` : '';
  return `${lostOfAllText(impact.runs)}${spread}`;
}

function verifiedCell(impact: Impact | undefined): string {
  if (!impact) return '–';
  const { lost, verified, acknowledged } = totalWrites(impact.runs);
  return lost + verified === 0 ? `0 of ${countText(acknowledged)}` : countText(verified);
}
