import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { UserError } from '../common/errors.js';
import { FORMER_RESULTS } from '../compat/former-results.js';
import type { DataPackage } from '../dataset/datapackage.js';
import { TABLES } from '../dataset/schema.js';
import { ESTIMATES } from '../results/derived/estimates.js';
import { RESULTS } from '../results/index.js';
import { type CsvRow, keepOnly, type Resource, readRows, replaceResources } from './edit-copy.js';

// Release 0.2.0 refuses a package with a column or a value that it does not know.

const NEWER_RUN_COLUMNS = [
  'store_leader',
  'may_lose_writes',
  'load_lag_ms',
  'database_label',
  'client_version',
  'return_at_s',
];
const NEWER_METRICS = ['processes_ended', 'synced_bytes', 'nodes_restarted'];
const DATABASES = ['', 'dqlite', 'cowsql', 'etcd', 'postgres', 'postgres-sync'];

/** For columns that have got more values since, whether 0.2.0 knows a value. */
const IS_KNOWN: Readonly<Record<string, Record<string, (value: string) => boolean>>> = {
  [TABLES.runs.file]: {
    workload: (value) => value !== 'own',
    database: (value) => DATABASES.includes(value),
    target_role: (value) => value !== 'node',
    workers: (value) => value !== '',
  },
  [TABLES.evidence.file]: { metric: (value) => !NEWER_METRICS.includes(value) },
};

/** Changes what `copyForSharing` made, so that 0.2.0 accepts it. @throws UserError if 0.2.0 has no words for one of its runs */
export async function convertForRelease02(copy: string, { resources }: DataPackage): Promise<DataPackage> {
  for (const { path } of resources) if (IS_KNOWN[path]) requireKnown(path, await readRows(join(copy, path)));
  // 0.2.0 computes these itself, and would compare the stored ones with its own
  const hasCurrentResults = resources.some(({ name }) => name === RESULTS.service_levels.name);
  const leftOut: string[] = [ESTIMATES.name, ...(hasCurrentResults ? Object.keys(FORMER_RESULTS) : [])];
  const kept: Resource[] = [];
  for (const resource of resources) {
    if (leftOut.includes(resource.name)) await rm(join(copy, resource.path));
    else kept.push(resource.path === TABLES.runs.file ? await dropNewerColumns(copy, resource) : resource);
  }
  return replaceResources(copy, kept);
}

function requireKnown(file: string, rows: readonly CsvRow[]): void {
  for (const [column, isKnown] of Object.entries(IS_KNOWN[file]!)) {
    const row = rows.find((one) => column in one && !isKnown(one[column]!));
    if (row)
      throw new UserError(
        `0.2.0 cannot read the run ${row['run_id']}: its ${column} in ${file} is ${row[column] || 'missing'}\nLeave out such runs with "npm run dataset -- subset", or pack without --for, and ask the receiver to upgrade`,
      );
  }
}

async function dropNewerColumns(copy: string, resource: Resource): Promise<Resource> {
  const isKept = (name: string) => !NEWER_RUN_COLUMNS.includes(name);
  const schema = resource.schema && {
    ...resource.schema,
    fields: resource.schema.fields.filter(({ name }) => isKept(name)),
  };
  return { ...(await keepOnly(copy, resource, { column: isKept })), schema };
}
