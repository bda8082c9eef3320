import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { packagePath } from '../../common/paths.js';
import { headingOf } from '../../format/measures.js';
import { markdownTable } from '../../format/tables/markdown.js';
import { type Amount, BOUND_SIGN, numberText, SECONDS } from '../../format/units.js';
import { withDataset } from '../../open/dataset.js';
import { meanOf } from '../../results/core/interval.js';
import { type Impact, impacts, isUnrecovered, outageS } from '../../results/derived/impacts.js';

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
      return [column, loss ? waitCell(waitsOf(loss, measure)) : ''];
    };
    return {
      fault: i === 0 ? label : '',
      metric: headingOf(measure),
      ...Object.fromEntries(columns.map(cell)),
    };
  });
}

/** One wait per trial. If a run ended before recovery or without a new leader, the time until then is a lower bound. */
function waitsOf({ runs, trials }: Impact, measure: (typeof WAIT_ROWS)[number]): Amount[] {
  const observedS = trials[0]!.duration_s! - trials[0]!.inject_at_s!;
  return runs.map((run) =>
    measure === 'disruption_s'
      ? { value: outageS(run), isBound: isUnrecovered(run) }
      : { value: run.failover_s ?? observedS, isBound: run.failover_s === null },
  );
}

/** Returns the mean and range of all trials: `5.2 s (3.7 to 7.3)`, `at least 6.6 s (3.8 to 10 or more)` or, if all are bounds, `at least 22 s`. */
function waitCell(waits: readonly Amount[]): string {
  const values = waits.map(({ value }) => value);
  const isBound = waits.some((wait) => wait.isBound);
  const text = (value: number, roundDown = isBound) =>
    numberText(SECONDS, { value, isBound: roundDown }).replace(`${BOUND_SIGN} `, '');
  const mean = `${isBound ? 'at least ' : ''}${text(meanOf(values))} s`;
  if (waits.every((wait) => wait.isBound)) return mean;
  return `${mean} (${text(Math.min(...values), false)} to ${text(Math.max(...values))}${isBound ? ' or more' : ''})`;
}

function clientLabel({ client_settings, dqlite_version }: Impact): string {
  const { policy, attempt_timeout_s } = JSON.parse(client_settings!);
  const variant = attempt_timeout_s ? 'short timeouts' : `dqlite ${dqlite_version!.split('-')[0]}`;
  return PROGRAM_BY_POLICY[policy] ?? `your own program, ${variant}`;
}
