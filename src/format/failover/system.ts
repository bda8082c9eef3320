import type { Row } from '../../dataset/schema.js';
import { databaseLabel, isStack, setupLabel } from '../../vocabulary/databases.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';

type SystemRun = Pick<
  Row<'runs'>,
  | 'database'
  | 'database_label'
  | 'database_version'
  | 'debian_release'
  | 'client_version'
  | 'go_dqlite_version'
  | 'workload'
>;

/** Names the system of a run with its version: `etcd 3.5.16-4`. */
export function formatSystem(run: SystemRun): string {
  const hasVersion = !isStack(run) && run.database_version;
  return `${databaseLabel(run)}${hasVersion ? ` ${run.database_version}` : ''}`;
}

/** Names the client of a run: `go-dqlite 3.0.1` or `its Go client`. */
export function formatClient(run: SystemRun): string {
  const { database, client_version, go_dqlite_version } = run;
  if (client_version) return client_version;
  if (database === 'dqlite' && go_dqlite_version) return `go-dqlite ${go_dqlite_version}`;
  if (run.workload === OWN_WORKLOAD) return 'its own load';
  return isStack(run) ? 'its driver' : 'its Go client';
}

/** Names in a few words what a row of a picture was measured with. Of a stack's packages, that is only the first. */
export function formatSetup(run: SystemRun): string {
  const [firstPackage = ''] = formatClient(run).split(', ');
  return (!isStack(run) && setupLabel(run)) || firstPackage;
}
