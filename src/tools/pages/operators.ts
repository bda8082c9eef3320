import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { packagePath } from '../../common/paths.js';
import { outageCell, timeCell } from '../../format/cells.js';
import { headingOf } from '../../format/measures.js';
import { NOT_RECOVERED } from '../../format/outage.js';
import { markdownTable } from '../../format/tables/markdown.js';
import { withDataset } from '../../open/dataset.js';
import { type Impact, impacts, isUnrecovered } from '../../results/derived/impacts.js';

/** Names of scenarios in `collect/scenarios/lost-leader/`, from the shortest wait to the longest. */
const LEADER_LOSSES = ['handed-over', 'stopped', 'killed', 'host-gone', 'cut-off', 'frozen'];
/** The real program that each retry policy of the client imitates. The table of waits uses the program's name as a column heading. */
const PROGRAM_BY_POLICY: Readonly<Record<string, string>> = { 'lxd-2022': 'LXD', 'kine-2025': 'MicroK8s' };
const WAIT_ROWS = ['disruption_s', 'failover_s'] as const;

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
      return waitRows(loadScenario(`lost-leader/${name}`).title, columns, losses);
    }),
  );
}

function waitRows(
  label: string,
  columns: readonly string[],
  losses: readonly Impact[],
): Record<string, string>[] {
  return WAIT_ROWS.map((measure, i) => {
    const cell = (column: string) => {
      const loss = losses.findLast((one) => clientLabel(one) === column);
      return [
        column,
        (loss && (measure === 'disruption_s' ? outageOrInconclusive(loss) : timeCell(loss, measure))) ?? '',
      ];
    };
    return {
      fault: i === 0 ? label : '',
      metric: headingOf(measure),
      ...Object.fromEntries(columns.map(cell)),
    };
  });
}

/** These runs are short. One that ended too soon to show recovery says nothing against it, so it is counted apart. */
function outageOrInconclusive(loss: Impact): string {
  const unrecovered = loss.runs.filter(isUnrecovered);
  const stillDown = unrecovered.filter(({ ending }) => ending === 'worse').length;
  const inconclusive = unrecovered.length - stillDown;
  if (inconclusive === 0) return outageCell(loss);
  const recovered = loss.runs.filter((run) => !isUnrecovered(run));
  const parts = [
    recovered.length > 0 && outageCell({ ...loss, runs: recovered }),
    stillDown > 0 && `${NOT_RECOVERED} in ${stillDown} of ${loss.runs.length}`,
    `inconclusive in ${inconclusive} of ${loss.runs.length}`,
  ];
  return parts.filter(Boolean).join(', ');
}

function clientLabel({ client_settings, dqlite_version }: Impact): string {
  const { policy, attempt_timeout_s } = JSON.parse(client_settings!);
  const variant = attempt_timeout_s ? 'short timeouts' : `dqlite ${dqlite_version!.split('-')[0]}`;
  return PROGRAM_BY_POLICY[policy] ?? `your own program, ${variant}`;
}
