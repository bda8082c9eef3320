import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { packagePath } from '../../common/paths.js';
import { meanAndRangeText } from '../../figures/parts/impact-words.js';
import { markdownTable } from '../../readme/markdown.js';
import { sumOf } from '../../results/core/interval.js';
import { withDataset } from '../../results/core/open.js';
import { type Impact, impacts } from '../../results/derived/impacts.js';
import { type LivingLeader, livingLeaders } from '../../results/derived/living-leaders.js';
import { DATABASES, databaseLabel } from '../../vocabulary/databases.js';

/** Names of scenarios in `collect/scenarios/lost-leader/`, from the shortest wait to the longest. Most also exist in `databases/`. */
const LEADER_LOSSES = ['handed-over', 'stopped', 'killed', 'host-gone', 'cut-off', 'frozen'];
/** The real program that each retry policy of the client imitates. The table of waits uses the program's name as a column heading. */
const PROGRAM_BY_POLICY: Readonly<Record<string, string>> = { 'lxd-2022': 'LXD', 'kine-2025': 'MicroK8s' };
const WAIT_ROWS = { downtime: 'downtime_s', 'failover time': 'failover_s' } as const;

/** Returns a table of how long clients of dqlite waited. If a scenario NAME also has runs as NAME-long, those are used instead. */
export async function waitsTable(): Promise<string> {
  const datasets = ['settings', 'leader-lost', 'silent-loss'].map((name) =>
    withDataset(packagePath('data', name), impacts),
  );
  const all = (await Promise.all(datasets)).flat();
  return markdownTable(
    LEADER_LOSSES.flatMap((name) => {
      const losses = [name, `${name}-long`].flatMap((one) => all.filter(({ scenario }) => scenario === one));
      const columns = [...new Set(losses.map(clientLabel))].sort();
      return waitRows(loadScenario(`lost-leader/${name}`).title, columns, losses, clientLabel);
    }),
  );
}

/** Returns a table of how long clients of each database waited. In the last rows, time-outs are as short as possible. */
export async function databasesTable(): Promise<string> {
  const all = await withDataset(packagePath('data/shipped/databases'), impacts);
  const columns = databasesIn(all).map(([, { label }]) => label);
  const timeoutsOf = ({ node_settings }: Impact) => JSON.parse(node_settings ?? '{}').timeouts ?? 'default';
  const scenarioRows = (name: string, timeouts: 'default' | 'short') => {
    const losses = all.filter((one) => one.scenario === name && timeoutsOf(one) === timeouts);
    if (losses.length === 0) return [];
    const { title } = loadScenario(`databases/${name}`);
    const label = timeouts === 'short' ? `${title}, and time-outs are as short as possible` : title;
    return waitRows(label, columns, losses, databaseLabel);
  };
  const defaultRows = LEADER_LOSSES.flatMap((name) => scenarioRows(name, 'default'));
  return markdownTable([...defaultRows, ...scenarioRows('killed', 'short')]);
}

function databasesIn(runs: readonly { database: string | null }[]) {
  return Object.entries(DATABASES).filter(([name]) => runs.some(({ database }) => database === name));
}

function waitRows(
  label: string,
  columns: readonly string[],
  losses: readonly Impact[],
  columnOf: (one: Impact) => string,
): Record<string, string>[] {
  return Object.entries(WAIT_ROWS).map(([what, measure], i) => {
    const cell = (column: string) => {
      const loss = losses.findLast((one) => columnOf(one) === column);
      const estimate = loss?.estimates[measure];
      return [column, estimate ? meanAndRangeText(estimate) : ''];
    };
    return { 'what happens': i === 0 ? label : '', what, ...Object.fromEntries(columns.map(cell)) };
  });
}

function clientLabel({ client_settings, dqlite_version }: Impact): string {
  const { policy, attempt_timeout_s } = JSON.parse(client_settings!);
  const variant = attempt_timeout_s ? 'short time-outs' : `dqlite ${dqlite_version!.split('-')[0]}`;
  return PROGRAM_BY_POLICY[policy] ?? `your own program, ${variant}`;
}

const SLOW_LEADER_ROWS = {
  'another node leads': (runs: LivingLeader[]) =>
    `${runs.filter(({ replaced }) => replaced).length} of ${runs.length}`,
  // a percentile of latency would only repeat the length of the fault where writes queue until it ends
  'writes that succeed within 1 s': (runs: LivingLeader[]) =>
    `${Math.round((100 * sumOf(runs.map((run) => run.writes_in_time))) / sumOf(runs.map((run) => run.writes)))} %`,
};

/** The scenarios of the table `living-leader` in `docs/comparison.md`. In them, the leader keeps running. */
const SLOW_LEADER_SCENARIOS = ['cpu-starved', 'slow-disk'];

/** Returns a table of what clients of each database notice while its leader is slow. */
export async function slowLeaderTable(): Promise<string> {
  const all = await withDataset(packagePath('data/shipped/databases'), livingLeaders);
  return markdownTable(
    SLOW_LEADER_SCENARIOS.flatMap((name) =>
      Object.entries(SLOW_LEADER_ROWS).map(([rowLabel, formatCell], i) => ({
        'what happens': i === 0 ? loadScenario(`databases/${name}`).title : '',
        'what is seen': rowLabel,
        ...Object.fromEntries(
          databasesIn(all).map(([database, { label }]) => {
            const runs = all.filter((run) => run.scenario === name && run.database === database);
            return [label, runs.length === 0 ? null : formatCell(runs)];
          }),
        ),
      })),
    ),
  );
}
