import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { outageCell, timeCell } from '../../answers/cell-words.js';
import { lostOfAllText, totalWrites } from '../../answers/impact-words.js';
import { downtimeMatrix, isCell, type Matrix } from '../../answers/matrix/matrix.js';
import { headingOf } from '../../answers/measures.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../compat/open.js';
import { markdownTable } from '../../pages/readme/markdown.js';
import { sumOf } from '../../results/core/interval.js';
import { type Impact, impacts, lostWrites } from '../../results/derived/impacts.js';
import { type LivingLeader, livingLeaders } from '../../results/derived/living-leaders.js';
import { DATABASES, type OfDatabase } from '../../vocabulary/databases.js';

/** Returns the tables of `docs/comparison.md`, by the names of their markers. */
export async function comparisonTables(): Promise<Record<string, string>> {
  const matrix = await withDataset(packagePath('data/shipped/failover'), downtimeMatrix);
  const other = await withDataset(packagePath('data/shipped/databases'), async (data) => ({
    'short-timeouts': shortTimeoutsTable(await impacts(data)),
    'living-leader': slowLeaderTable(await livingLeaders(data)),
  }));
  return {
    disruptions: timesTable(matrix, outageCell),
    downtimes: timesTable(matrix, (one) => timeText(one, 'downtime_s')),
    failovers: timesTable(matrix, (one) => timeText(one, 'failover_s')),
    losses: lossesTable(matrix),
    ...other,
  };
}

type Time = 'downtime_s' | 'failover_s';

function timeText(one: Impact | undefined, time: Time): string {
  return (one && timeCell(one, time)) ?? '';
}

/** Has the rows and columns of the figure `databases`, but no row that would be empty. */
function timesTable({ rows, columns }: Matrix, textOf: (one: Impact) => string): string {
  return markdownTable(
    rows.flatMap(({ system, specialFault, cells }) => {
      const texts = cells.map((one) => (isCell(one) ? textOf(one) : ''));
      const byFault = Object.fromEntries(columns.map(({ heading }, i) => [heading, texts[i]!]));
      const label = specialFault ? `${system}: ${specialFault}` : system;
      return texts.some(Boolean) ? { system: label, ...byFault } : [];
    }),
  );
}

function lossesTable({ rows }: Matrix): string {
  const losing = rows.flatMap(({ cells }) => cells.filter(isCell)).filter((one) => lostWrites(one) > 0);
  return markdownTable(
    losing.map(({ system, heading, runs }) => {
      const { losingRuns } = totalWrites(runs);
      return {
        system,
        fault: heading,
        'runs that lost writes': `${losingRuns} of ${runs.length}`,
        [headingOf('lost_writes')]: lostOfAllText(runs),
        'most in a run': Math.max(...runs.map(({ lost_writes }) => lost_writes ?? 0)),
      };
    }),
  );
}

/** Returns a cell for each built-in database that has runs, by its label. */
function byDatabase<Run extends OfDatabase>(runs: readonly Run[], textOf: (runs: Run[]) => string) {
  return Object.fromEntries(
    Object.entries(DATABASES).flatMap(([name, { label }]) => {
      const own = runs.filter(({ database }) => database === name);
      return own.length > 0 ? [[label, textOf(own)]] : [];
    }),
  );
}

function shortTimeoutsTable(all: readonly Impact[]): string {
  const short = all.filter(({ node_settings }) => JSON.parse(node_settings ?? '{}').timeouts === 'short');
  return markdownTable([
    { what: headingOf('disruption_s'), ...byDatabase(short, ([one]) => outageCell(one!)) },
    { what: headingOf('failover_s'), ...byDatabase(short, ([one]) => timeText(one, 'failover_s')) },
  ]);
}

const SLOW_LEADER_ROWS = {
  'another node leads': (runs: LivingLeader[]) =>
    `${runs.filter(({ replaced }) => replaced).length} of ${runs.length}`,
  // a percentile of latency would only repeat the length of the fault where writes queue until it ends
  'writes that succeed within 1 s': (runs: LivingLeader[]) =>
    `${Math.round((100 * sumOf(runs.map((run) => run.writes_in_time))) / sumOf(runs.map((run) => run.writes)))} %`,
};

function slowLeaderTable(all: readonly LivingLeader[]): string {
  return markdownTable(
    ['cpu-starved', 'slow-disk'].flatMap((name) =>
      Object.entries(SLOW_LEADER_ROWS).map(([seen, textOf], i) => ({
        'what happens': i === 0 ? loadScenario(`databases/${name}`).title : '',
        'what is seen': seen,
        ...byDatabase(
          all.filter(({ scenario }) => scenario === name),
          textOf,
        ),
      })),
    ),
  );
}
