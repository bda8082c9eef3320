import { counted } from '../../common/counted.js';
import { splitTable } from '../../common/split-table.js';
import type { Queryable } from '../../results/core/query.js';
import { isStated } from '../../results/core/run-filters.js';
import type { Impact } from '../../results/derived/impacts.js';
import { type Return, returnsByRun } from '../../results/derived/returns.js';
import { runsBySystem, type SystemRun, type SystemRuns } from '../../results/derived/system-runs.js';
import { isStack } from '../../vocabulary/databases.js';
import { NO_EFFECT_SEEN } from '../../vocabulary/faults.js';
import { EXPECTED_MODEL } from '../../vocabulary/models.js';
import { ALL_NODES } from '../../vocabulary/node-losses.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { CANNOT_TELL } from '../caveats.js';
import { timeCell } from '../cells.js';
import { lostOfAllText, totalWrites, unreadableText } from '../impact.js';
import { type Circumstances, headingOf, MEASURES, type MeasureName, NOT_MEASURED } from '../measures.js';
import { formatMeanOutage } from '../outage.js';
import { meanAndRangeText, meanReading } from '../readings.js';
import { returnCell } from '../recovery.js';
import { countText } from '../units.js';
import { clientErrors } from './client-errors.js';
import { disagreementNotes } from './disagreements.js';
import { LEADER_LOSSES } from './losses.js';
import { notesOn } from './notes.js';
import { backByItselfText, restartNotes } from './returns.js';
import { faultRowsOf } from './rows.js';
import { formatClient, formatSystem } from './system.js';

/** Returns the tables of each system: what each loss of the leader cost its clients, and each fault on all nodes. */
export async function failoverTables(data: Queryable): Promise<string> {
  const tables: string[] = [];
  const returns = await returnsByRun(data);
  for (const system of await runsBySystem(data))
    tables.push(
      systemTables(system, returns, [
        ...(await clientErrors(data, system)),
        ...(await disagreementNotes(data, system)),
      ]),
    );
  return tables.join('\n');
}

type Cells = Record<string, string | number>;

function systemTables(
  { runs, impacts }: SystemRuns,
  returns: ReadonlyMap<string, Return>,
  errors: readonly string[],
): string {
  // a run that failed may lack the versions
  const run = runs.find(({ status }) => status === 'complete') ?? runs[0]!;
  // a fault on all nodes counts as one on the leader, even without a leader
  const hasLeader = runs.every(({ target_role }) => target_role === 'leader');
  const circumstances = {
    ...run,
    target_role: hasLeader ? run.target_role : 'node',
    leaderless: !hasLeader,
  } as const;
  const isOwnLoad = run.workload === OWN_WORKLOAD;
  const hasKeys = !isOwnLoad || runs.some(({ lost_writes }) => lost_writes !== null);
  const isAttached = run.runtime === 'attached';
  const labels = faultRowsOf(runs);
  const hasTrials = runs.some(({ trial }) => trial > 1);
  const hasReturns = runs.some(({ return_ending }) => return_ending !== null);
  const timeCells = (impact: Impact | undefined, name: MeasureName) => ({
    [headingOf(name)]: timeText(impact, name, circumstances),
  });
  const tableOf = (
    hit: string,
    losses: readonly string[],
    ownCells: (loss: string, impact?: Impact) => Cells,
  ) => {
    const rows = losses
      .filter((loss) => labels.has(loss))
      .map((loss): Cells => {
        const impact = impacts.find(({ scenario }) => scenario === loss);
        return {
          [hit]: labels.get(loss) + statedWords(impact),
          [headingOf('disruption_s')]:
            (impact && formatMeanOutage(impact, { withRange: true })) ?? NOT_MEASURED,
          // only a stack's own load can be a closed loop
          ...timeCells(impact, run.arrivals === 'closed' ? 'longest_gap_s' : 'downtime_s'),
          ...ownCells(loss, impact),
          [headingOf('lost_writes')]: lostCell(impact, losses === ALL_NODES),
          ...(hasKeys && { verified: verifiedCell(impact) }),
          ...(hasTrials && { trials: impact?.trials.length ?? 0 }),
          ...(hasReturns && losses !== ALL_NODES && { return: returnCell(impact?.runs ?? []) }),
        };
      });
    return rows.length === 0 ? [] : ['', splitTable(Object.keys(rows[0]!), rows).trimEnd()];
  };
  const failoverCell = (_: string, impact?: Impact) => timeCells(impact, 'failover_s');
  const backCell = (loss: string, impact?: Impact) => {
    if (loss === 'rolling-restart') return '–';
    return impact ? backByItselfText(impact, returns) : NOT_MEASURED;
  };
  const rate =
    run.offered_per_s === null ? '' : `${counted(Math.round(run.offered_per_s), 'request')} per second. `;
  const load = isOwnLoad && rate ? `It was asked for ${rate}` : rate;
  const lines = [
    `${formatSystem(run)}, through ${formatClient(run)}`,
    hasKeys
      ? promiseWords(run, runs)
      : 'This load records no keys, so the system’s promises are not checked.',
    `${load}${hasTrials ? 'Times are the mean and range of the trials that recovered. Writes are totals over all trials.' : 'One run for each fault.'}`,
    ...(isAttached
      ? tableOf('fault', [...labels.keys()], failoverCell)
      : [
          ...tableOf(hasLeader ? 'leader fault' : 'node fault', LEADER_LOSSES, failoverCell),
          ...tableOf('all nodes', ALL_NODES, (loss, impact) => ({
            'recovered by itself': backCell(loss, impact),
          })),
        ]),
  ];
  const failover = MEASURES.failover_s;
  const noFailover = hasLeader
    ? []
    : [`No ${failover.label}, because ${failover.missing(circumstances).why}.`];
  const notes = [...errors, ...noFailover, ...restartNotes(impacts, returns), ...notesOn({ runs, impacts })];
  return `${[...lines, ...(notes.length > 0 ? ['', ...notes] : [])].join('\n')}\n`;
}

/** Tells in how many trials of a stack's own fault nothing confirmed it. */
function statedWords(impact: Impact | undefined): string {
  const { length } = impact?.trials.filter(isStated) ?? [];
  if (length === 0) return '';
  return ` (${NO_EFFECT_SEEN}${length < impact!.trials.length ? ` in ${length} of ${impact!.trials.length} trials` : ''})`;
}

function promiseWords(
  { consistency_expected, client_settings }: SystemRun,
  runs: readonly SystemRun[],
): string {
  const model = consistency_expected ?? EXPECTED_MODEL;
  const { mix } = JSON.parse(client_settings ?? '{}');
  const origin =
    isStack(runs[0]!) && model === EXPECTED_MODEL ? ' (the default; a stack’s “promises” changes it)' : '';
  const reads =
    mix?.write && !mix.read ? '' : `${model === 'none' ? 'reads may be stale' : model}${origin}; `;
  const allowing = runs.filter(({ may_lose_writes }) => may_lose_writes);
  const labels = [...faultRowsOf(allowing).values()];
  const exceptions = labels.length > 0 ? `, except in: ${labels.join(', ')}` : '';
  return `Guarantees: ${reads}acknowledged writes ${allowing.length === runs.length ? 'may be lost' : `stay${exceptions}`}.`;
}

function timeText(impact: Impact | undefined, name: MeasureName, run: Circumstances): string {
  return impact ? (timeCell(impact, name) ?? MEASURES[name].missing(run).text) : NOT_MEASURED;
}

function lostCell(impact: Impact | undefined, hitsAll: boolean): string {
  const { lost, verified } = totalWrites(impact?.runs ?? []);
  const unreadable = unreadableText(impact?.runs ?? []);
  // the writes of a system that is still down may well be on its disks
  if (!impact || lost + verified === 0)
    return (unreadable && hitsAll ? CANNOT_TELL : unreadable) || NOT_MEASURED;
  const mean = meanReading(impact, 'lost_writes');
  const spread = mean && mean.trials > 1 && lost > 0 ? `; per trial: ${meanAndRangeText(mean)}` : '';
  return `${lostOfAllText(impact.runs)}${spread}`;
}

function verifiedCell(impact: Impact | undefined): string {
  if (!impact) return '–';
  const { lost, verified, acknowledged } = totalWrites(impact.runs);
  return lost + verified === 0 ? `0 of ${countText(acknowledged)}` : countText(verified);
}
