import { counted } from '../../common/counted.js';
import { isOwnLoad } from '../../results/core/run-filters.js';
import { clientLabel, distinctLabels, isStack } from '../../vocabulary/databases.js';
import { disksOfRun } from '../../vocabulary/disks.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import { RELEASES, releaseRank } from '../../vocabulary/releases.js';
import { RUNTIMES } from '../../vocabulary/runtimes.js';
import { isClientWorkload } from '../../vocabulary/workloads.js';
import { withVersion } from '../labels.js';
import { joinWithCommas } from '../phrases.js';
import { distinct, listAll, listValues, NOT_RECORDED, type Run } from './values.js';

const DEFAULT_NODE_COUNT = 3;
const DEFAULT_VOTER_COUNT = 3;

export function describeSystems(runs: readonly Run[]): Record<string, string> {
  const labelOf = distinctLabels(runs);
  const withGoDqlite = runs.filter((run) => run.go_dqlite_version && !isStack(run));
  return {
    Database: distinct(runs.map((run) => systemOf(run, labelOf(run)))).join('; ') || NOT_RECORDED,
    ...(withGoDqlite.length > 0 && { 'go-dqlite': listValues(withGoDqlite, (run) => run.go_dqlite_version) }),
    Nodes: listValues(runs, nodesOf),
    'Nodes ran in': listValues(runs, ({ runtime }) =>
      runtime === 'unknown' ? null : RUNTIMES[runtime].label,
    ),
    ...(runs.some(disksOfRun) && { Disks: listValues(runs, disksOfRun) }),
    Client: listValues(runs, clientOf),
  };
}

/** Returns `We measured dqlite 1.18.1-1 (Debian trixie) on 3 nodes in containers, with the client go-dqlite 2.0.0.` */
export function systemSentence(runs: readonly Run[]): string {
  const labelOf = distinctLabels(runs);
  const named = runs.filter((run) => run.database !== NOT_KNOWN || run.database_label);
  const systems = distinct(
    named.map((run) =>
      systemOf(run, labelOf(run))
        .replace(/, (Debian \w+)$/, ' ($1)')
        .replace(') (Debian', ', Debian'),
    ),
  );
  const sizes = distinct(runs.map(sizeOf));
  const runtimes = distinct(
    runs.flatMap(({ runtime }) => (runtime === 'unknown' ? [] : RUNTIMES[runtime].label)),
  );
  const clients = distinct(runs.flatMap((run) => clientOf(run)?.replace(/, (.*)/, ' ($1)') || []));
  const subject = `We measured ${listAll(systems) || 'a system whose name was not recorded'}`;
  const size = sizes.length > 0 && sizes.every(Boolean) ? ` on ${sizes.join(' or ')}` : '';
  const place = runtimes.length > 0 ? ` in ${runtimes.join(' or ')}` : '';
  const client =
    clients.length > 0 ? `, with the client${clients.length > 1 ? 's' : ''} ${listAll(clients)}` : '';
  const disks = distinct(runs.flatMap((run) => disksOfRun(run) ?? []));
  const diskClause = disks.length > 0 ? ` (disks: ${disks.join('; or ')})` : '';
  return `${subject}${size}${place}${client}${diskClause}.`;
}

/** Returns `5 nodes (voters: 5)`. Empty if the number is unknown. */
export function sizeOf(run: Run): string {
  const [count, ...settings] = nodesOf(run).split(', ');
  if (count === NOT_RECORDED) return '';
  return counted(Number(count), 'node') + (settings.length > 0 ? ` (${settings.join(', ')})` : '');
}

function systemOf(run: Run, label: string): string {
  const { database_version: version, debian_release: release } = run;
  if (isStack(run)) return `${label} (${version ?? `version ${NOT_RECORDED}`})`;
  const build = release && (releaseRank(release) < RELEASES.length ? `Debian ${release}` : release);
  return joinWithCommas(withVersion(label, version ?? `(version ${NOT_RECORDED})`), build);
}

function nodesOf(run: Run): string {
  const defaultCount = run.source === 'measured' && !isStack(run) ? DEFAULT_NODE_COUNT : NOT_RECORDED;
  const { count = defaultCount, flush_ms: _, ...settings } = JSON.parse(run.node_settings ?? '{}');
  // the further nodes of dqlite are standbys, unless the run chose more voters
  const hasStandbys =
    run.source === 'measured' &&
    ['dqlite', 'cowsql'].includes(run.database ?? 'dqlite') &&
    count > DEFAULT_VOTER_COUNT;
  if (hasStandbys) settings.voters ??= Math.min(DEFAULT_VOTER_COUNT, count - (settings.newcomers ?? 0));
  return joinWithCommas(count, ...Object.entries(settings).map(([name, value]) => `${name}: ${value}`));
}

function clientOf(run: Run): string | null {
  if (isOwnLoad(run) || isStack(run)) return run.client_version;
  if (!isClientWorkload(run.workload)) return 'dqlite-benchmark';
  const { policy } = JSON.parse(run.client_settings ?? '{}');
  return joinWithCommas(clientLabel(run), run.database === 'dqlite' && policy && `${policy} policy`);
}
