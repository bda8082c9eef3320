import { isOwnLoad } from '../../results/core/run-filters.js';
import { clientLabel, distinctLabels, isStack } from '../../vocabulary/databases.js';
import { RELEASES, releaseRank } from '../../vocabulary/releases.js';
import { RUNTIMES } from '../../vocabulary/runtimes.js';
import { isClientWorkload } from '../../vocabulary/workloads.js';
import { joinWithCommas } from '../phrases.js';
import { distinct, listValues, NOT_RECORDED, type Run } from './values.js';

const DEFAULT_NODE_COUNT = 3;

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
    Client: listValues(runs, clientOf),
  };
}

function systemOf(run: Run, label: string): string {
  const { database_version: version, debian_release: release } = run;
  if (isStack(run)) return `${label} (${version ?? `version ${NOT_RECORDED}`})`;
  const build = release && (releaseRank(release) < RELEASES.length ? `Debian ${release}` : release);
  return joinWithCommas(`${label} ${version ?? `(version ${NOT_RECORDED})`}`, build);
}

function nodesOf(run: Run): string {
  const defaultCount = run.source === 'measured' && !isStack(run) ? DEFAULT_NODE_COUNT : NOT_RECORDED;
  const { count = defaultCount, ...settings } = JSON.parse(run.node_settings ?? '{}');
  return joinWithCommas(count, ...Object.entries(settings).map(([name, value]) => `${name}: ${value}`));
}

function clientOf(run: Run): string | null {
  if (isOwnLoad(run) || isStack(run)) return run.client_version;
  if (!isClientWorkload(run.workload)) return 'dqlite-benchmark';
  const { policy } = JSON.parse(run.client_settings ?? '{}');
  return joinWithCommas(clientLabel(run), run.database === 'dqlite' && policy && `${policy} policy`);
}
