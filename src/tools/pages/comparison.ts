import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { packagePath } from '../../common/paths.js';
import { FLAGGED, outageCell, timeCell } from '../../format/cells.js';
import { backByItselfText } from '../../format/failover/returns.js';
import { lostOfAllText, totalWrites } from '../../format/impact.js';
import type { Cell } from '../../format/matrix/columns.js';
import { cellsOf, isCell } from '../../format/matrix/matrix.js';
import { headingOf } from '../../format/measures.js';
import { markdownTable } from '../../format/tables/markdown.js';
import { withDataset } from '../../open/dataset.js';
import { sumOf } from '../../results/core/interval.js';
import { type Impact, impacts, lostWrites } from '../../results/derived/impacts.js';
import { type LivingLeader, livingLeaders } from '../../results/derived/living-leaders.js';
import { DATABASES, databaseLabel, type OfDatabase } from '../../vocabulary/databases.js';
import { formatFault } from '../../vocabulary/fault-labels.js';
import type { Comparison } from './comparison-cells.js';

const OF_RESTARTS = '‡';

/** Returns the tables of `data/DATABASES.md`, by the names of their markers. */
export async function comparisonTables(comparison: Comparison): Promise<Record<string, string>> {
  const other = await withDataset(packagePath('data/shipped/databases'), async (data) => ({
    'short-timeouts': shortTimeoutsTable(await impacts(data)),
    'living-leader': slowLeaderTable(await livingLeaders(data)),
  }));
  return {
    outages: outagesTable(comparison),
    restarts: restartsTable(comparison),
    losses: lossesTable(comparison),
    ...other,
  };
}

function failoverText(impact: Impact | undefined): string {
  return (impact && timeCell(impact, 'failover_s')) ?? '';
}

/** Has the rows and columns of the figure `databases`, but no row that would be empty. */
function outagesTable({ matrix, datasetOf }: Comparison): string {
  const { rows, columns } = matrix;
  const markedText = (one: Cell) =>
    withMarks(outageCell(one), one.isFlagged && FLAGGED, datasetOf(one) === 'restarts' && OF_RESTARTS);
  return markdownTable(
    rows.flatMap(({ system, specialFault, cells }) => {
      const texts = cells.map((one) => (isCell(one) ? markedText(one) : ''));
      const byFault = Object.fromEntries(columns.map(({ heading }, i) => [heading, texts[i]!]));
      const label = specialFault ? `${system}: ${specialFault}` : system;
      return texts.some(Boolean) ? { system: label, ...byFault } : [];
    }),
  );
}

function withMarks(text: string, ...marks: (string | false)[]): string {
  return text && [text, ...marks].filter(Boolean).join(' ');
}

function restartsTable({ onAllNodes, returns }: Comparison): string {
  const cuts = onAllNodes.filter(({ fault }) => fault === 'power-cut');
  const disruption = (one: Cell) => ({
    [formatFault(one.fault)]: withMarks(outageCell(one), one.isFlagged && FLAGGED),
  });
  const rows = cuts.map((cut) => ({
    system: databaseLabel(cut),
    ...disruption(cut),
    'lost writes': lostOfAllText(cut.runs),
    'all servers up': backByItselfText(cut, returns),
    ...disruption(onAllNodes.find((one) => one !== cut && one.database === cut.database)!),
  }));
  return markdownTable(rows.sort((a, b) => a.system.localeCompare(b.system, 'en')));
}

function lossesTable({ matrix, onAllNodes, datasetOf }: Comparison): string {
  const labelled = onAllNodes.map((one) => ({
    ...one,
    system: databaseLabel(one),
    heading: formatFault(one.fault),
  }));
  const losing = [...cellsOf(matrix), ...labelled].filter((one) => lostWrites(one) > 0);
  return markdownTable(
    losing.map((one) => {
      const { system, heading, runs } = one;
      const { losingRuns } = totalWrites(runs);
      return {
        system,
        fault: heading,
        'runs that lost writes': `${losingRuns} of ${runs.length}`,
        [headingOf('lost_writes')]: lostOfAllText(runs),
        'most in a run': Math.max(...runs.map(({ lost_writes }) => lost_writes ?? 0)),
        dataset: datasetOf(one),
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
    { metric: headingOf('disruption_s'), ...byDatabase(short, ([one]) => outageCell(one!)) },
    { metric: headingOf('failover_s'), ...byDatabase(short, ([one]) => failoverText(one)) },
  ]);
}

const SLOW_LEADER_ROWS = {
  'leader replaced': (runs: LivingLeader[]) =>
    `${runs.filter(({ replaced }) => replaced).length} of ${runs.length}`,
  // a percentile of latency would only repeat the length of the fault where writes queue until it ends
  'writes that succeed within 1 s': (runs: LivingLeader[]) =>
    `${Math.round((100 * sumOf(runs.map((run) => run.writes_in_time))) / sumOf(runs.map((run) => run.writes)))} %`,
};

function slowLeaderTable(all: readonly LivingLeader[]): string {
  return markdownTable(
    ['cpu-starved', 'slow-disk'].flatMap((name) =>
      Object.entries(SLOW_LEADER_ROWS).map(([seen, textOf], i) => ({
        fault: i === 0 ? loadScenario(`databases/${name}`).title : '',
        metric: seen,
        ...byDatabase(
          all.filter(({ scenario }) => scenario === name),
          textOf,
        ),
      })),
    ),
  );
}
